package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Tests the page's Views tab. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageViewsIT extends ApiTest {
  private static final String SOURCE = keyed("/source");
  private static final String SEARCH = keyed("/search");
  private static final String DRY_RUN = keyed("Dry run");
  private static final String VERDICT = keyed("/verdict");
  private static final String TOTALS = keyed("Totals") + " tbody";
  private static final String FIGURES = keyed("/figures");
  private static final String POPUP = ".popup";
  private static final String ENTRIES = keyed("Entries") + " tbody";
  private static final String MARKUP = "<img src=x> & 100% +1";

  /** Berlin's March begins an hour before that of UTC. The sums exceed a double's precision. */
  private static final String CALLS =
      """
      {"at":"2026-02-28T22:30:00Z","user":"ada","model":"small","tokens":0.10}
      {"at":"2026-02-28T23:30:00Z","user":"ada","model":"small","tokens":9007199254740993.25}
      {"at":"2026-03-20T10:00:00Z","user":"ada","model":"large","tokens":"0.25"}
      {"at":"2026-03-21T10:00:00Z","user":"bob","tokens":"many"}
      {"at":"2026-03-22T10:00:00Z","user":"%s","tokens":7}
      """
          .formatted(MARKUP);

  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "usage-" + System.nanoTime();

  @BeforeEach
  void appendCalls() {
    api.post("/streams/" + name + "/entries", LINES, CALLS).is(201);
  }

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", "/views/" + name + "?confirm=true", null);
  }

  @Test
  void aViewIsDefinedFromASampleAndATotalLeadsToItsEntries() {
    page.browser()
        .executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", "Europe/Berlin"));
    page.logIn(server);
    page.open("views", "Define view");
    page.press("Define view");
    page.fill(SOURCE, "Name", name);
    page.fill(SOURCE, "Streams", name);
    page.see("Entry 1 of 5, from " + name);
    page.press(keyed("/at"), "Time");
    page.press(keyed("/user"), "Key");
    page.press(keyed("/tokens"), "Value");
    page.press("Older");
    page.press("Older");
    page.press(keyed("/model"), "Field");
    page.see(VERDICT, "4 counted, 1 rejected");
    page.see(DRY_RUN, "tokens is \"many\"");
    api.get("/views/" + name).is(404);
    page.press("Save view");

    page.see(keyed("/state"), "Ready");
    page.seeMatch(TOTALS, "2026-02\\s+1\\s+0.10\\s+2026-03\\s+3\\s+9,007,199,254,741,000.50\\s*");
    page.see(FIGURES, "9,007,199,254,741,000.60");
    page.find("figure canvas");
    assertEquals("Europe/Berlin", definition().getString("zone"));

    page.press(SEARCH, "Group by");
    page.click("[name=by][value=key]");
    page.see(TOTALS, MARKUP);
    page.press(SEARCH, "In total");
    page.press(POPUP, "Month");
    page.see(TOTALS, "2026-03");
    assertEquals(List.of(), page.browser().findElements(By.cssSelector("main img")));
    page.click(TOTALS + " tr:last-child td:last-child");
    page.seeMatch(ENTRIES, "2026-03-20 11:00:00\\s+ada.*2026-03-01 00:30:00\\s+ada.*");
    page.browser().navigate().refresh();
    page.see(ENTRIES, "9,007,199,254,740,993.25");
    assertEquals(2, rows());
    page.press("Add filter");
    page.press(POPUP, "model");
    page.find(POPUP + " input").sendKeys("large", Keys.ENTER);
    eventually("one entry", this::rows, found -> found == 1);

    page.see(keyed("/rejected"), "leave out 1 rejected entry");
    page.click(keyed("/rejected") + " a");
    page.see("tokens is \"many\", but needs a number");
    assertFalse(page.find(".banner").isDisplayed());
  }

  @Test
  @Tag(Tier.FULL)
  void totalsAreComparedDerivedAndFiltered() {
    define();
    page.logIn(server);
    show("&filter=tokens<9&chart=tokens");
    page.press(SEARCH, "Calculate");
    page.click("[name=compare][value=previous]");
    page.seeMatch(TOTALS, "2026-02.*2026-03\\s+2\\s+7.25\\s+0.10\\s+7,150.0\\s*");
    page.press(POPUP, "Add a formula…");
    page.fill("dialog", "Name", "twice");
    page.fill("dialog", "Formula", "2 * token");
    page.press("dialog", "Add");
    page.see("dialog", "unknown name");
    page.fill("dialog", "Formula", "2 * tokens");
    page.click("[name=store]");
    page.press("dialog", "Add");
    page.see(FIGURES, "14.70");

    show("&filter=tokens<9&chart=tokens&by=key&window=all&compare=share,previous");
    page.see(TOTALS, "95.2");
    page.press(SEARCH, "Calculate");
    page.find("[name=having]").sendKeys("twice < 1", Keys.ENTER);
    page.seeMatch(TOTALS, "ada\\s+2\\s+0.35\\s+0.70\\s+4.8\\s*");
  }

  @Test
  @Tag(Tier.FULL)
  void aTotalKeepsItsRangeAndItsMissingField() {
    define();
    page.logIn(server);
    show("&by=model&from=2026-03-01T00:45");
    page.seeMatch(
        TOTALS,
        "2026-03 only 1 Mar 2026, 00:45.*None\\s+1\\s+7.00\\s+2026-03.*large\\s+1\\s+0.25\\s*");
    page.click(TOTALS + " a");
    page.see(ENTRIES, MARKUP);
    assertEquals(1, rows());
    page.click(".chip .remove");
    page.see(ENTRIES, "large");
    assertEquals(2, rows());

    show("&by=colour");
    page.see("by: got \"colour\"");
    show("&from=yesterday");
    page.see("from: got \"yesterday\"");
    show("&range=soon");
    page.see("range: got \"soon\"");
    page.press("Clear");
    page.see(TOTALS, "2026-02");
    assertFalse(page.find(".banner").isDisplayed());

    api.call("DELETE", "/views/" + name, null).is(204);
    define("{\"streams\":[\"%s\"],\"rules\":1}");
    page.see(keyed("/rules"), "rules of an earlier release");
  }

  @Test
  @Tag(Tier.FULL)
  void theDownloadIsTheApisCsv(@TempDir Path folder) throws IOException {
    define();
    page.logIn(server);
    page.browser()
        .executeCdpCommand(
            "Page.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", folder.toString()));
    show("&by=key&sort=-tokens&filter=tokens>0.2&filter=tokens<9");
    page.click("option[value=semicolon]");
    page.press("Download CSV");
    page.press("dialog", "Download partial totals");
    Path file = folder.resolve(name + "-totals-partial.csv");
    String path =
        "/views/"
            + name
            + "/totals?window=month&by=key&separator=semicolon&sort=-tokens&filter=tokens+between+0.25+and+7&partial=true";
    byte[] wanted = api.get(path, "Accept", "text/csv").is(200).body();
    eventually("the file", () -> file.toFile().length(), length -> length == wanted.length);
    assertArrayEquals(wanted, Files.readAllBytes(file));
  }

  @Test
  @Tag(Tier.FULL)
  void aViewIsChangedInItsJsonAndDeleted() throws IOException {
    define();
    page.logIn(server);
    show("");
    page.press("Edit");
    page.see("Entry 1 of 5");
    assertEquals(List.of(), page.accessibilityViolations());

    type("{\"streams\":[\"" + name + "\"],\"colour\":1}");
    page.see("The form cannot show this JSON");
    page.see(VERDICT, "field \"colour\": unknown");
    type("{\"streams\":[\"" + name + "\"],\"where\":{\"/user\":\"ada\"}}");
    page.find(".part [name=value][value=ada]");
    page.see(VERDICT, "3 counted, 0 rejected, 2 skipped");
    page.press("Save view");
    page.see("3 entries of " + name);
    assertTrue(definition().containsKey("where"));

    page.press("Delete");
    page.press("dialog", "Delete");
    page.see("Define view");
    api.get("/views/" + name).is(404);
  }

  @Test
  @Tag(Tier.FULL)
  void everyPartIsAccessibleAndFitsAPhone() throws IOException {
    define();
    page.logIn(server);
    page.emulatePhone();
    Map<String, String> parts =
        Map.of(
            "totals", "2026-02", "entries", "large", "rejected", "many", "editor", "Entry 1 of 5");
    for (Map.Entry<String, String> part : parts.entrySet()) {
      show("&by=key&show=" + part.getKey());
      page.see(part.getValue());
      assertEquals(List.of(), page.accessibilityViolations(), part.getKey());
      assertTrue(page.fitsPhone(), part.getKey());
    }
    show("&by=key&window=all&key=ada");
    page.see(".ranking", "ada");
    page.press("All time");
    page.see(POPUP, "Last month");
    assertEquals(List.of(), page.accessibilityViolations());
    assertTrue(page.fitsPhone());
  }

  @Test
  @Tag(Tier.FULL)
  void allGroupsAreRankedSortedAndFiltered() throws IOException {
    String sales =
        IntStream.rangeClosed(1, 600)
            .mapToObj("{\"item\":\"item %03d\",\"quantity\":%<d,\"price\":1.005}\n"::formatted)
            .collect(joining());
    String refund = "{\"item\":\"Ann's 100% wool\",\"quantity\":-1,\"price\":1.005}\n";
    api.post("/streams/" + name + "/entries", LINES, sales + refund).is(201);
    define(
        """
        {"streams":["%s"],"computed":{"amount":"quantity * price"},"filter":"item is not null",
         "fields":{"item":"/item"},"text":["/item"],
         "values":{"revenue":{"sum":"amount","unit":"GBP","decimals":2}}}
        """);
    page.logIn(server);
    show("&by=item&window=all&range=last-7-days");
    page.seeMatch(FIGURES, "revenue\\s+181,200.50 GBP\\s*");
    page.find(FIGURES + " [title='181200.495 GBP']");
    page.seeMatch(".ranking", "item 600\\s+603.00.*item 591\\s+593.96\\s*");
    page.see("[aria-sort=descending]", "revenue (GBP)");
    page.press("revenue (GBP)");
    page.seeMatch(TOTALS, "Ann's 100% wool\\s+-1.01\\s+item 001\\s+1.01.*");
    page.browser().navigate().back();
    page.seeMatch(TOTALS, "item 600.*");

    page.press("Add filter");
    page.press(POPUP, "item");
    page.find(POPUP + " input").sendKeys("'S 100%");
    page.seeMatch("[aria-label=Suggestions]", "Ann's 100% wool\\s+-1.01\\s*");
    assertEquals(List.of(), page.accessibilityViolations());
    page.click("[aria-label=Suggestions] button");
    page.see(FIGURES, "-1.01 GBP");
    page.click(".chip .remove");

    page.press("Add filter");
    page.press(POPUP, "Formula…");
    page.find(POPUP + " textarea").sendKeys("0 < revenu", Keys.ENTER);
    page.see(POPUP + " .notice", "at position 5");
    assertEquals("revenu", page.text(POPUP + " mark"));
    page.find(POPUP + " textarea").sendKeys("e and revenue < 3", Keys.ENTER);
    page.see(FIGURES, "3.02 GBP");
    page.find("[name=q]").sendKeys("002", Keys.ENTER);
    page.see(FIGURES, "2.01 GBP");
    page.browser().navigate().refresh();
    page.see(FIGURES, "2.01 GBP");

    page.click(keyed("/range") + " button");
    page.press(POPUP, "Last year");
    page.see("No totals");
    show("&show=entries&field.item=item*");
    page.find(keyed("/warnings"));
  }

  @Test
  @Tag(Tier.FULL)
  void rangesFollowTheViewsCalendar() {
    page.logIn(server);
    // In Auckland it is Monday, 1 March 2027, 03:00. That is still Sunday if days begin at 04:00.
    String script =
        """
        const [range, periodStart, done] = arguments;
        import(new URL('page/views/views/question/ranges.js', document.baseURI)).then(({boundsOf}) => done(
          boundsOf(range, {zone: 'Pacific/Auckland', periodStart}, new Date('2027-02-28T14:00Z')).join(' ')));
        """;
    BiFunction<String, Map<String, Object>, String> bounds =
        (range, start) -> String.valueOf(page.browser().executeAsyncScript(script, range, start));
    assertEquals("2027-03-01 2027-03-02", bounds.apply("today", Map.of()));
    assertEquals("2027-02-23 2027-03-02", bounds.apply("last-7-days", Map.of()));
    assertEquals("2027-02-22 2027-03-01", bounds.apply("this-week", Map.of("time", "04:00")));
    assertEquals("2027-02-21 2027-02-28", bounds.apply("last-week", Map.of("day", "sunday")));
    assertEquals("2027-01-15 2027-02-15", bounds.apply("last-month", Map.of("day", 15)));
    assertEquals("2027-02-28 2027-03-31", bounds.apply("this-month", Map.of("day", 31)));
    assertEquals("2026-10-01 2027-01-01", bounds.apply("last-quarter", Map.of()));
    assertEquals("2026-01-15 2027-01-15", bounds.apply("last-year", Map.of("day", 15)));
  }

  @Test
  @Tag(Tier.FULL)
  void theFormPreviewsFormulasAndKeepsEveryMember() throws IOException {
    define(
        """
        {"streams":["%s"],"time":"/at","computed":{"cost":"tokens\\n* 2"},"filter":"user <> 'eve'",
         "where":{"/user":["ada","bob"]},"text":[""],"period":"quarter","since":"2026-Q2",
         "periodStart":{"day":15,"time":"04:00"},"grace":"P36500D",
         "values":{"calls":{"count":true,"unit":"calls"},
          "mean":{"avg":"cost","optional":true,"unit":"EUR","decimals":0}}}
        """);
    JsonObject before = definition();
    page.logIn(server);
    show("&show=editor");
    String formula = "[aria-label='Formula 1']";
    page.seeMatch(formula, ".*0\\.50.*fails for 1 of the latest 5 entries.*many.*");
    page.find(formula + " textarea").sendKeys(" + rond(1)");
    page.see(formula + " .notice.bad", "did you mean \"round\"");
    assertEquals("rond", page.text(formula + " mark"));
    assertEquals(List.of(), page.accessibilityViolations());
    page.find(formula + " textarea").sendKeys(Keys.BACK_SPACE.toString().repeat(10));
    page.fill(keyed("/parts"), "Key", "/user");
    page.press("Save view");
    page.find(keyed("/state"));
    assertEquals(Json.createObjectBuilder(before).add("key", "/user").build(), definition());
    show("&show=periods");
    page.seeMatch(
        keyed("2026-Q1"), "2026-Q1\\s+15 Jan.*14 Apr 2026\\s+Excluded.*with 2026-Q2[^C]*");
  }

  private void define() {
    define(
        """
        {"streams":["%s"],"time":"/at","zone":"Europe/Berlin","key":"/user",
         "fields":{"model":"/model"},"values":{"count":{"count":true},"tokens":{"sum":"/tokens"}}}
        """);
  }

  private void define(String template) {
    byte[] definition = bytes(template.replace("%s", name));
    api.call("PUT", "/views/" + name, definition, "Content-Type", JSON).is(201);
  }

  private JsonObject definition() {
    return api.get("/views/" + name).is(200).json().getJsonObject("definition");
  }

  private void show(String parameters) {
    page.browser().get(server.url() + "/parley/#views?view=" + name + parameters);
  }

  private int rows() {
    return page.browser().findElements(By.cssSelector(ENTRIES + " tr")).size();
  }

  private void type(String json) {
    Keys modifier = OS.MAC.isCurrentOs() ? Keys.COMMAND : Keys.CONTROL;
    page.find("[name=json]").sendKeys(Keys.chord(modifier, "a"), json);
  }
}
