package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.service.hub.SimulatedShop;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiServer;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Opens links in a browser. Bodies are JSON with single quotes. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageCustomerIT extends ApiTest {
  private static final String FIGURES = keyed("/figures");
  private static final String ENTRIES = keyed("Entries");
  private static final String STATEMENT = keyed("2020-01/1");
  private static final String JANUARY = "&period=2020-01";

  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "till" + System.nanoTime();
  private final String view = "/views/" + name;
  private final String berlin = "berlin-" + name;
  private final String paris = "paris-" + name;

  @BeforeEach
  void defineTheView() {
    String definition =
        """
        {'streams':['%s.*'],'time':'/at','period':'month','fields':{'item':'/item'},
         'values':{'net_amount':{'sum':'/net','unit':'EUR','decimals':2}}}
        """;
    send("PUT", view, definition.formatted(name)).is(201);
  }

  @AfterEach
  void deleteWhatWasDefined() {
    List.of(
            view + "/thresholds/budget",
            view + "?confirm=true",
            "/sites/" + berlin,
            "/sites/" + paris,
            "/users/" + name)
        .forEach(path -> api.call("DELETE", path, null));
  }

  @Test
  void aCustomerVerifiesAMonthDownToTwoShopsKeys() {
    sellInTwoShopsAndClose();

    page.browser().get(link("'keys':['acme']").getString("url"));
    page.see(FIGURES, "1,207.51 EUR");
    page.seeMatch(STATEMENT, "January 2020.*Final\\s+1,207.51\\s.*");
    page.press(STATEMENT, "Verify");
    page.see(".receipt", "Verified with the issuer’s keys");

    String policy = api.get(view + "/policy").is(200).text();
    page.click(".receipt summary");
    page.click("[name=requireSites]");
    trust(policy);
    page.see(".receipt", "Verified with your trusted keys");
    page.see(".receipt", "Adding up its 3 entries again gives the same totals.");
    page.seeMatch(
        ".receipt",
        ".*2 entries signed by site " + berlin + "\\s+1 entry signed by site " + paris + ".*");

    trust(policy.replace(berlin, "\0").replace(paris, berlin).replace("\0", paris));
    page.see(".receipt", "Verification failed");

    trust("");
    page.browser()
        .get(
            issue("'keys':['acme'],'shows':'fields','fields':['item'],'customerName':'Acme Ltd'")
                .getString("url"));
    page.see("For Acme Ltd");
    page.seeMatch(ENTRIES, ".*Grinder.*1,200.00.*");
    page.press(STATEMENT, "Verify");
    page.seeMatch(
        ".receipt",
        ".*Verified with the issuer’s keys.*signed totals alone.*To confirm them.*1207.505.*");
    page.press("Close");

    page.browser().get(issue("'keys':['acme']").getString("url"));
    page.seeMatch("main", "(?!.*(Grinder|Verify)).*1,207.51 EUR.*January 2020.*Final.*");
  }

  @Test
  @Tag(Tier.FULL)
  void aManagerSeesOneShopAndGetsNoFileThatShowsAnother() throws IOException {
    sellInTwoShopsAndClose();

    page.browser().get(link("'sites':['" + paris + "']").getString("url") + JANUARY);
    page.see(FIGURES, "82.00 EUR");
    page.seeMatch(ENTRIES, ".*Cake\\s+bolt.*Tea\\s+acme.*");
    assertFalse(page.text("body").contains(berlin));
    page.click(STATEMENT + " a");
    page.seeMatch(keyed("Lines"), ".*acme\\s+5.00.*bolt\\s+77.00.*");
    assertEquals(List.of(), page.accessibilityViolations());
    page.press("tbody tr:first-child", "Verify");
    page.see(".receipt", "Not checked");
    page.press("Close");
    page.press("tbody tr:last-child", "Verify");
    page.see(".receipt", "Adding up its 1 entry again");
  }

  @Test
  @Tag(Tier.FULL)
  void aCustomerSearchesDownloadsAndPrints(@TempDir Path downloads) throws IOException {
    sellOnline("acme", sale(5, "Tea", "30"));
    sellOnline("acme", sale(6, "Coffee", "45.004"));
    sellOnline("bolt", sale(6, "Cake", "77"));
    // A new threshold does not apply to a period that has ended.
    sellOnline("acme", "{\"at\":\"" + Instant.now() + "\",\"net\":40}");
    send("PUT", view + "/thresholds/budget", "{'value':'net_amount','at':'100'}").is(201);
    close(List.of());

    page.browser().get(link("'keys':['acme']").getString("url"));
    page.seeMatch(".usages", ".*Budget\\s+40% used.*40.00 of 100.00 EUR.*");
    page.click("#period [value='2020-01']");
    page.seeMatch(FIGURES, "Net amount\\s+75.00 EUR");
    page.find("figure canvas");
    page.seeMatch(keyed("Breakdown") + " tbody", "Coffee\\s+45.00\\s+Tea\\s+30.00\\s*");
    assertFalse(page.text(keyed("Breakdown")).contains("By site"));
    page.find("[name=words]").sendKeys("COF\n");
    page.seeMatch(ENTRIES + " tbody", "\\s*6 Jan 2020, 10:00\\s+Coffee\\s+45.00\\s*");
    assertEquals(List.of(), page.accessibilityViolations());

    page.browser()
        .executeCdpCommand(
            "Page.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", downloads.toString()));
    page.press(STATEMENT, "CSV");
    Path file = downloads.resolve(name + "-2020-01-1.csv");
    eventually("the file", () -> file.toFile().length(), length -> length > 0);
    String csv = Files.readString(file);
    assertTrue(csv.matches("(?s)(?!.*bolt).*acme.*75[.,]004.*"), csv);

    page.emulatePhone();
    eventually("a narrow page", page::fitsPhone, fits -> fits);
    page.browser().executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
    page.seeMatch("main", "(?!.*(Verify|Search|Print)).*acme.*75.00 EUR.*Statements.*");
  }

  @Test
  @Tag(Tier.FULL)
  void staffCreateALinkThatLeavesTheirLoginAloneAndEndsWhenRevoked() {
    sellOnline("acme", sale(5, "Tea", "30"));
    sellOnline("bolt", sale(6, "Cake", "77"));
    sellOnline("cord", sale(6, "Cake", "1000"));
    page.logIn(server);
    page.browser().get(server.url() + "/parley/#views?view=" + name);
    page.press("Create link");
    page.press("dialog", "Create");
    page.see("dialog", "Enter a key or a site.");
    page.find("[name=sellerName]").sendKeys("Northwind");
    page.find("[name=customerName]").sendKeys("Acme Ltd");
    page.find("[name=title]").sendKeys("Your orders");
    page.find("[name=keys]").sendKeys("acme\nbolt\nacne\n\t");
    page.see(".link-preview", "no entry with the key \"acne\"");
    page.browser().switchTo().frame(page.find("iframe"));
    page.seeMatch(
        "body", "(?!.*Entries)Northwind.*Your orders.*For Acme Ltd.*January 2020.*107.00 EUR.*");
    page.browser().switchTo().defaultContent();
    page.press("dialog", "Create");
    String url = page.text(keyed("/link"));
    String id = page.text("dialog .hint code");

    page.browser().get(url + JANUARY);
    page.see(FIGURES, "107.00 EUR");
    page.click("#key [value=bolt]");
    page.see(FIGURES, "77.00 EUR");
    assertFalse(String.valueOf(page.browser().getCurrentUrl()).contains("token"));
    page.browser().navigate().refresh();
    page.see(FIGURES, "77.00 EUR");

    api.call("DELETE", "/tokens/" + id, null).is(204);
    page.browser().navigate().refresh();
    page.see("This link is no longer valid");
    page.browser().get(server.url() + "/parley/");
    page.see("Uptime");
  }

  @Test
  @Tag(Tier.FULL)
  void anExpiredLinkSaysSo() {
    JsonObject link =
        send("POST", "/tokens", "{'views':['" + name + "'],'keys':['acme'],'expiresIn':'1s'}")
            .is(201)
            .json();
    String bearer = "Bearer " + link.getString("token");
    eventually("the expiry", () -> api.get(view, Admin.HEADER, bearer).is(401));
    page.browser().get(link.getString("url"));
    page.see("This link has expired");
  }

  @Test
  @Tag(Tier.FULL)
  void onlyAnAllowedOriginFramesThePageAndNoneTheStaffsPage(@TempDir Path empty)
      throws IOException {
    sellOnline("acme", sale(5, "Tea", "30"));
    String url = link("'keys':['acme']").getString("url") + JANUARY;
    try (StubNode allowed = new StubNode(empty, ApiServer.embeddingPort());
        StubNode other = new StubNode(empty)) {
      assertTrue(frames(allowed, url));
      page.see(FIGURES, "30.00 EUR");
      assertFalse(frames(other, url));
      assertFalse(frames(allowed, server.url() + "/parley/"));
    }
  }

  @Test
  @Tag(Tier.FULL)
  void aRestrictedReaderLandsOnTheirViewWithAShortMenu() {
    sellOnline("acme", sale(5, "Tea", "30"));
    String user = "{'password':'%s','roles':['parley-reader'],'rights':{'readStreams':['%s.web']}}";
    send("PUT", "/users/" + name, user.formatted(Admin.password(), name)).is(201);
    page.logIn(server, name, Admin.password());
    page.see(FIGURES, "30.00 EUR");
    page.seeMatch("nav", "Data\\s+Streams\\s+Views\\s+Access\\s+Tokens\\s*");
  }

  @Test
  @Tag(Tier.FULL)
  void aValidFileDoesNotVouchForOtherFiguresOnThePage() {
    sellOnline("acme", sale(5, "Tea", "30"));
    close(List.of());
    String inflating =
        """
        const real = window.fetch;
        window.fetch = async (url, options) => {
          const response = await real(url, options);
          return String(url).includes('/periods?')
            ? new Response((await response.text()).replace('"30"', '"31"')) : response;
        };
        """;
    page.browser()
        .executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", inflating));
    page.browser().get(link("'keys':['acme']").getString("url"));
    page.see(STATEMENT, "31.00");
    page.press(STATEMENT, "Verify");
    page.seeMatch(".receipt", ".*Verification failed.*differs from the one that this page shows.*");
  }

  /** Whether the browser shows the URL in a frame of the application. It stays in that frame. */
  private boolean frames(StubNode application, String url) {
    application.responses.put(
        "portal.html", "<!DOCTYPE html><iframe width=900 height=900 src='" + url + "'></iframe>");
    page.browser().get("http://localhost:" + application.port() + "/portal.html");
    page.browser().switchTo().frame(0);
    return "http:".equals(page.browser().executeScript("return location.protocol"));
  }

  private void trust(String policy) {
    page.press("Trusted keys");
    page.browser()
        .executeScript("arguments[0].value = arguments[1]", page.find("[name=trust]"), policy);
    page.press("Save");
  }

  private void sellInTwoShopsAndClose() {
    SimulatedShop first = open(berlin);
    SimulatedShop second = open(paris);
    first.sell(name + "." + berlin, "acme", sale(5, "Grinder", "1200"));
    first.sell(name + "." + berlin, "acme", sale(6, "Tea", "2.505"));
    second.sell(name + "." + paris, "acme", sale(7, "Tea", "5"));
    second.sell(name + "." + paris, "bolt", sale(8, "Cake", "77"));
    List<SimulatedShop> shops = List.of(first, second);
    eventually(
        "the sales have arrived",
        () -> {
          shops.forEach(SimulatedShop::exchange);
          assertEquals(4, api.get(view).is(200).json().getInt("entries"));
        });
    close(shops);
  }

  /** The closing waits for the shops' reports. */
  private void close(List<SimulatedShop> shops) {
    removeAbsentMembers();
    String statements = view + "/periods/2020-01/statements";
    CompletableFuture<Answer> closing =
        CompletableFuture.supplyAsync(() -> api.call("POST", statements, null));
    eventually(
        "the closing",
        () -> {
          shops.forEach(SimulatedShop::exchange);
          assertTrue(closing.isDone());
        });
    closing.join().is(201);
    eventually(
        "a final statement",
        () -> api.get(statements + "/1").json().getString("status"),
        "final"::equals);
  }

  private SimulatedShop open(String site) {
    Answer created = send("PUT", "/sites/" + site, "{'up':{'streams':['" + name + ".{site}']}}");
    return new SimulatedShop(created.is(201).json().getString("token"), this::exchange);
  }

  private byte[] exchange(String route, Secret secret, byte[] body) {
    String[] headers = {
      Admin.HEADER, Secret.SCHEME + " " + secret.text(), "Content-Type", Wire.MEDIA_TYPE
    };
    return api.call("POST", "/link/" + route, body, headers).is(200).body();
  }

  private void sellOnline(String customer, String sale) {
    api.call(
            "POST",
            "/streams/" + name + ".web/entries",
            bytes(sale),
            "Content-Type",
            JSON,
            "Parley-Key",
            customer)
        .is(201);
  }

  private static String sale(int day, String item, String net) {
    return "{\"at\":\"2020-01-%02dT10:00:00Z\",\"item\":\"%s\",\"net\":%s}"
        .formatted(day, item, net);
  }

  private JsonObject link(String holder) {
    return issue(holder + ",'shows':'everything'");
  }

  private JsonObject issue(String holder) {
    return send("POST", "/tokens", "{'views':['" + name + "']," + holder + ",'expiresIn':'1h'}")
        .is(201)
        .json();
  }

  private Answer send(String method, String path, String body) {
    return api.call(method, path, bytes(body.replace('\'', '"')), "Content-Type", JSON);
  }
}
