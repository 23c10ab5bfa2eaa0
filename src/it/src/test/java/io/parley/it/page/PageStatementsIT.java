package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Closes a month on the page of a running node. {@link StatementFileTest} has the bad files. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageStatementsIT extends ApiTest {
  private static final String MONTH = keyed("2020-01");
  private static final String LINE_ROWS = keyed("Lines") + " tbody";

  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "billed-" + System.nanoTime();

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", "/views/" + name + "?confirm=true", null);
  }

  @Test
  void aMonthIsClosedAndACustomersFileVerifies(@TempDir Path downloads) {
    String calls =
        """
        {"at":"2020-01-05T10:00:00Z","user":"acme","tokens":9007199254740993.25}
        {"at":"2020-01-06T10:00:00Z","user":"acme","tokens":"0.25"}
        {"at":"2020-01-07T10:00:00Z","user":"bolt","tokens":7}
        """;
    api.post("/streams/" + name + "/entries", LINES, calls).is(201);
    String definition =
        """
        {"streams":["%s"],"time":"/at","key":"/user","period":"month",
         "values":{"tokens":{"sum":"/tokens"}}}
        """
            .formatted(name);
    api.call("PUT", "/views/" + name, bytes(definition), "Content-Type", JSON).is(201);

    removeAbsentMembers();
    page.logIn(server);
    page.browser().get(server.url() + "/parley/#views?view=" + name + "&show=periods");
    page.see(MONTH, "Waiting");
    page.press(MONTH, "Close");
    page.see("dialog .tiles", "9,007,199,254,741,000.50");
    page.press("Close period");
    page.seeMatch(MONTH, ".*Closed.*Statement 1\\s+Final.*");
    page.click(MONTH + " .marks a");
    page.seeMatch(LINE_ROWS, "acme\\s+2\\s+9,007,199,254,740,993.50\\s+bolt\\s+1\\s+7.00\\s*");
    page.click(LINE_ROWS + " a");
    page.seeMatch(LINE_ROWS, "acme\\s+2\\s+9,007,199,254,740,993.50\\s*");
    assertFalse(page.text("main").contains("9,007,199,254,741,000.50"));

    page.browser()
        .executeCdpCommand(
            "Page.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", downloads.toString()));
    page.press("Download file with entries");
    Path file = downloads.resolve(name + "-2020-01-1.statement.json");
    eventually("the file", () -> Files.exists(file) && file.toFile().length() > 0, saved -> saved);

    page.press("Log out");
    page.press("Verify a file");
    page.press("Trusted keys");
    page.find("[name=trust]").sendKeys(new String(api.get("/tlog/policy").is(200).body(), UTF_8));
    page.press("Save");
    page.find("[type=file]").sendKeys(file.toString());
    page.see(".receipt", "Adding up its 2 entries again gives the same totals.");
  }

  @Test
  @Tag(Tier.FULL)
  void droppingAPriceOrUnbilledEntriesIsAnnounced() {
    String view = "/views/" + name;
    String definition =
        "{'streams':['%s'],'time':'/at','period':'month','computed':{'p':'n * %s'},'values':{'due':{'sum':'p'}}}"
            .replace('\'', '"');
    api.post("/streams/" + name + "/entries", LINES, "{\"at\":\"2020-01-05\",\"n\":1}\n").is(201);
    api.call("PUT", view, bytes(definition.formatted(name, 2)), "Content-Type", JSON).is(201);
    api.call(
            "PUT",
            view + "?from=2020-02",
            bytes(definition.formatted(name, 3)),
            "Content-Type",
            JSON)
        .is(200);
    api.call(
            "PUT",
            view + "?ifAbsent=true",
            bytes(definition.formatted(name, 4)),
            "Content-Type",
            JSON)
        .is(200);

    page.logIn(server);
    page.browser().get(server.url() + "/parley/#views?view=" + name + "&show=editor");
    // The editor fills a cleared field again when it is drawn, so this types over the text.
    page.find(".editor [name=zone]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "Europe/Berlin");
    page.press("Save view");
    page.see("dialog", "n * 2");
    page.press("Save anyway");
    page.click(".sections a[href*='show=periods']");
    page.press(MONTH, "Close");
    page.see("dialog", "n * 2");
    page.press("dialog", "Cancel");
    page.press("Delete");
    page.press("dialog", "Delete");
    String question = "dialog[aria-label='Delete anyway?']";
    page.see(question, "1 entry unbilled");
    page.press(question, "Cancel");
    page.find("dialog form:not([aria-busy])");
    page.press("dialog", "Cancel");

    api.call(
            "PATCH",
            "/streams/" + name + "?confirm=true",
            bytes("{\"hardLimit\":{\"entries\":100}}"),
            "Content-Type",
            JSON)
        .is(200);
    page.browser().get(server.url() + "/parley/#cluster");
    page.see("main", "view \"" + name + "\" bills them");
    api.call("DELETE", view, null).is(409);
    assertEquals(
        "1", api.call("DELETE", view + "?confirm=true", null).is(204).header("Parley-Unbilled"));
  }
}
