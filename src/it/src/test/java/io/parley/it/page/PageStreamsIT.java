package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the page's Streams view. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageStreamsIT extends ApiTest {
  private static final String SEARCH = ".search";
  private static final String STREAMS = keyed("Streams");
  private static final String ENTRIES = keyed("Entries");
  private static final String NEWEST = ENTRIES + " tbody tr";
  private static final ZoneId ZONE = ZoneId.of("Asia/Kolkata");

  @RegisterExtension final WebPage page = new WebPage();

  private final String shop = "shop-" + System.nanoTime();
  private final String berlin = shop + ".berlin";
  private final String paris = shop + ".paris";

  @Test
  void aSearchFindsEntriesAndIsKeptInTheUrl() {
    Instant first = append(berlin, "ada", "first");
    append(paris, "ada", "elsewhere");
    api.post("/streams/" + berlin + "/entries", LINES, "{}\n".repeat(100)).is(201);
    page.browser()
        .executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", ZONE.getId()));
    page.logIn(server);
    page.open("streams", "Last write");

    search("Streams", shop + ".*");
    page.seeMatch(keyed(berlin), berlin + "\\s+101\\s+205 B\\s+.*\\d\\d:\\d\\d:\\d\\d");
    page.click(keyed(berlin) + " a");
    page.find("[name=stream][value='" + berlin + "']");
    page.press("Older");
    page.see("Page 2 · 1 entry");
    page.seeMatch(NEWEST, ".*" + berlin + "\\s+ada\\s+first\\s+admin\\s+5 B");

    page.fill(SEARCH, "Streams", berlin + " " + paris);
    search("Key", "ada");
    page.see("Page 1 · 2 entries");
    append(berlin, "bob", "another key");
    append(shop, "ada", "another stream");
    append(paris, "ada", "arrived later");
    page.see(NEWEST, "arrived later");
    page.see("Page 1 · 3 entries");

    Instant start = first.truncatedTo(ChronoUnit.MINUTES);
    String local = LocalDateTime.ofInstant(start, ZONE).toString();
    searchByTime("to", local);
    page.see("No matching entries");
    page.browser().navigate().back();
    page.see("Page 1 · 3 entries");
    searchByTime("from", local);
    String url = page.browser().getCurrentUrl();
    assertTrue(url.endsWith("&key=ada&from=" + start.toString().replace(":", "%3A")), url);
    page.browser().navigate().refresh();
    page.see("Page 1 · 3 entries");
    assertTrue(page.find("[name=from]").getDomProperty("value").startsWith(local));

    search("Streams", "orders..berlin");
    page.see(".notice", "stream: got \"orders..berlin\"");
    assertFalse(page.find(".banner").isDisplayed());
    page.press("Clear");
    page.see("Page 1 · 100 entries");
    assertEquals("", page.find("[name=stream]").getDomProperty("value"));
    page.browser().get(server.url() + "/parley/#streams?from=yesterday");
    page.see(".notice", "from: got \"yesterday\"");
  }

  @Test
  void aCloudEventShowsItsTypeTimeAndData() {
    String event =
        """
        {"specversion":"1.0","source":"/shop","id":"7","type":"order.placed",
         "time":"2020-03-15T12:00:00Z","data":{"total":12.50}}
        """;
    api.post("/streams/" + berlin + "/events", "application/cloudevents+json", event).is(201);
    page.logIn(server);
    page.browser().get(server.url() + "/parley/#streams?stream=" + berlin);
    page.seeMatch(NEWEST + " .event", "order.placed 1\\d Mar 2020.* \\{\"total\":12.50?}");
    page.click(NEWEST);
    page.see(".details", "specversion");
  }

  @Test
  @Tag(Tier.FULL)
  void aRestrictedUserSeesAndAppendsToTheirOwnStreamsOnly() {
    String password = "the password of the shop";
    String user =
        """
        {"password":"%s","roles":["parley-writer"],
         "rights":{"readStreams":["%s"],"appendStreams":["%s"],"writeNames":["shop-"]}}
        """
            .formatted(password, berlin, berlin);
    append(paris, "ada", "confidential");
    api.call("PUT", "/users/" + shop, bytes(user), "Content-Type", JSON).is(201);
    try {
      page.logIn(server, shop, password);
      page.see("No streams yet");
      page.open("streams", "No streams yet");
      page.see(ENTRIES, "No entries");

      String key = "<b>Zoë</b> & 100% +1?";
      page.press("Append entry");
      page.fill("dialog", "Key", key);
      page.find("textarea").sendKeys("two teas");
      appendTo("..");
      page.see("dialog output", "is not a stream name");
      appendTo(paris);
      page.see("dialog output", paris);
      appendTo(berlin);
      page.see(NEWEST, key);
      page.see(STREAMS, berlin);
      assertFalse(page.text("main").contains(paris));

      search("Key", key);
      page.browser().navigate().refresh();
      page.click(NEWEST);
      page.seeMatch(".details", "two teas.*Writer\\s+" + shop + "\\s.*");
      page.press("Clear");
      search("Streams", paris);
      page.see("No matching streams");
      page.see("No matching entries");
      page.open("streams", "Page 1 · 1 entry");
      page.open("counters", "No counters yet");
      page.press("Add to counter");
      page.fill("dialog", "Name", shop);
      page.press("dialog", "Add");
      page.see("Wrote to " + shop);
      assertFalse(page.find(".banner").isDisplayed());
    } finally {
      api.call("DELETE", "/users/" + shop, null).is(204);
    }
  }

  private Instant append(String stream, String key, String text) {
    return Instant.parse(
        api.post("/streams/" + stream + "/entries", "text/plain", text, "Parley-Key", key)
            .is(201)
            .json()
            .getString("timestamp"));
  }

  private void appendTo(String stream) {
    page.fill("dialog", "Stream", stream);
    page.press("dialog", "Append");
  }

  private void search(String label, String text) {
    page.fill(SEARCH, label, text);
    page.press("Search");
  }

  /** The keys to type into a time field depend on the locale. */
  private void searchByTime(String name, String local) {
    page.browser()
        .executeScript(
            "arguments[0].value = arguments[1]", page.find("[name=" + name + "]"), local);
    page.press("Search");
  }
}
