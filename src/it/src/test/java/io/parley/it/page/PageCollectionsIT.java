package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sets, maps and the expiry of counters on the page. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageCollectionsIT extends ApiTest {
  private static final String CONFLICTS = keyed("Open conflicts");

  @RegisterExtension final WebPage page = new WebPage();

  /** It sorts before the names of other tests, so it is on the first page of each list. */
  private final String name = "0-" + UUID.randomUUID();

  private Answer put(String path, String json, String... headers) {
    String[] all =
        Stream.concat(Stream.of("Content-Type", JSON), Stream.of(headers)).toArray(String[]::new);
    return api.call("PUT", path, bytes(json), all).is(200);
  }

  @Test
  void aConflictShowsAllValuesAndTheChosenOneKeepsItsBytes() throws IOException {
    String entry = "/maps/" + name + "/entries/jam";
    String chosen = "{ \"jars\": 12345678901234567890 }";
    String read = put(entry, "1").header("ETag");
    String expires =
        put(entry, chosen, "Parley-Replaces", read, "Parley-Expires", "1h")
            .header("Parley-Expires");
    put(entry, "\"<b>latest</b>\"", "Parley-Replaces", read);
    page.logIn(server);
    page.open("maps", "Open conflicts");
    page.see(CONFLICTS, "12345678901234567890");
    page.see(CONFLICTS, "<b>latest</b>");
    page.click(keyed(name));
    page.see(keyed("Contents of " + name), "2 values");
    assertEquals(List.of(), page.accessibilityViolations());

    page.press(CONFLICTS + " .conflict:first-child tbody tr:last-child", "Keep");
    page.press("dialog", "Resolve");
    page.see("Resolved jam");
    Answer kept = api.get(entry).is(200);
    assertEquals(
        List.of(chosen, JSON, "1", expires),
        List.of(
            kept.text(),
            kept.header("Content-Type"),
            kept.header("Parley-Values"),
            kept.header("Parley-Expires")));
    eventually("it is gone", () -> page.text(CONFLICTS), shown -> !shown.contains(name));
  }

  @Test
  void aSetFollowsItsMembersAndCountersShowTheirExpiry() {
    page.logIn(server);
    page.open("sets", "All sets");
    page.press("New member");
    page.fill("dialog", "Set", name);
    page.fill("dialog", "Member", "ann/é");
    page.press("dialog", "Add");
    page.click(keyed(name));
    page.see(keyed("Contents of " + name), "ann/é");
    api.call("PUT", "/sets/" + name + "/members/bob", null).is(200);
    page.see(keyed("Contents of " + name), "bob");
    page.press(keyed("bob"), "Remove");
    page.press("dialog", "Remove");
    page.see("Removed bob");
    api.get("/sets/" + name + "/members/bob").is(404);

    put("/counter-expiries/" + name, "{\"idle\":\"10m\"}");
    page.open("counters", "Expiry");
    page.see(keyed("Expiry rules") + " " + keyed(name), "10 min");
    api.call("DELETE", "/counter-expiries/" + name, null).is(204);
  }
}
