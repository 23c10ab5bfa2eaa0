package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
  private static final String TOTALS = keyed("Totals") + " tbody";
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
    api.call("DELETE", "/views/" + name, null);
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
    page.press("Dry run");
    page.seeMatch(DRY_RUN, ".*4 counted, 1 rejected.*values.tokens at /tokens: got \"many\".*");
    api.get("/views/" + name).is(404);
    page.press("Save view");

    page.see(keyed("/state"), "Ready");
    page.seeMatch(TOTALS, "2026-02\\s+1\\s+0.10\\s+2026-03\\s+3\\s+9007199254741000.50\\s*");
    page.find("figure canvas");
    assertEquals("Europe/Berlin", definition().getString("zone"));

    page.click("[name=by][value=key]");
    page.see(TOTALS, MARKUP);
    assertEquals(List.of(), page.browser().findElements(By.cssSelector("main img")));
    page.click(TOTALS + " tr:last-child a");
    page.seeMatch(ENTRIES, "2026-03-20 11:00:00\\s+ada.*2026-03-01 00:30:00\\s+ada.*");
    page.browser().navigate().refresh();
    page.see(ENTRIES, "9007199254740993.25");
    assertEquals(2, rows());
    page.fill(SEARCH, "model", "large");
    page.press("Search");
    eventually("one entry", this::rows, found -> found == 1);

    page.see(keyed("/rejected"), "leave out 1 rejected entry");
    page.click(keyed("/rejected") + " a");
    page.see("values.tokens at /tokens: got \"many\", want a number");
    assertFalse(page.find(".banner").isDisplayed());
  }

  @Test
  @Tag(Tier.FULL)
  void aTotalKeepsItsRangeAndItsMissingField() {
    define();
    page.logIn(server);
    show("&by=model&from=2026-03-01T00:45");
    page.seeMatch(TOTALS, "2026-03\\s+None\\s+1\\s+7\\s+2026-03\\s+large\\s+1\\s+0.25\\s*");
    page.click(TOTALS + " a");
    page.see(ENTRIES, MARKUP);
    assertEquals(1, rows());
    page.click("[name=missing]");
    page.see(ENTRIES, "large");
    assertEquals(2, rows());

    show("&by=colour");
    page.see("by: got \"colour\"");
    show("&from=yesterday");
    page.see("from: got \"yesterday\"");
    page.press("Clear");
    page.see(TOTALS, "2026-02");
    assertFalse(page.find(".banner").isDisplayed());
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
    show("&by=key");
    page.click("option[value=semicolon]");
    page.press("Download CSV");
    Path file = folder.resolve(name + "-totals.csv");
    String path = "/views/" + name + "/totals?window=month&by=key&separator=semicolon";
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
    page.press("Dry run");
    page.see(DRY_RUN, "field \"colour\": unknown");
    type("{\"streams\":[\"" + name + "\"],\"where\":{\"/user\":\"ada\"}}");
    page.find(".part [name=value][value=ada]");
    page.press("Dry run");
    page.see(DRY_RUN, "3 counted, 0 rejected, 2 skipped");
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
  }

  private void define() {
    String definition =
        """
        {"streams":["%s"],"time":"/at","zone":"Europe/Berlin","key":"/user",
         "fields":{"model":"/model"},"values":{"count":{"count":true},"tokens":{"sum":"/tokens"}}}
        """
            .formatted(name);
    api.call("PUT", "/views/" + name, bytes(definition), "Content-Type", JSON).is(201);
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
    page.find("textarea").sendKeys(Keys.chord(modifier, "a"), json);
  }
}
