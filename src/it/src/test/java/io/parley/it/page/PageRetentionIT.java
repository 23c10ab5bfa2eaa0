package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests retention, erasure, resets and expiry on the page. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageRetentionIT extends ApiTest {
  private static final String NEWEST = keyed("Entries") + " tbody tr";
  private static final String RETENTION = "[aria-label=Retention]";
  private static final String HARD_LIMIT = "[aria-label='Hard limit']";
  private static final String CONFIRMATION = "dialog + dialog";

  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "kept-" + System.nanoTime();

  @Test
  @Tag(Tier.FULL)
  void anEmptyStreamIsRemoved() {
    api.call(
            "PATCH",
            "/streams/" + name,
            bytes("{\"retention\":{\"entries\":5}}"),
            "Content-Type",
            JSON)
        .is(200);
    page.logIn(server);
    openFiltered("storage", "Storage by stream");
    page.see("Of which indexes");
    page.press(keyed(name), "Remove");
    page.press("dialog", "Remove");
    page.see("Removed " + name);
    api.get("/streams/" + name).is(404);
  }

  @Test
  @Tag(Tier.FULL)
  void aPatternsPolicyIsSetFollowedAndRemoved() throws IOException {
    String pattern = name + ".*";
    String member = name + ".berlin";
    removeAbsentMembers();
    List.of("one", "two").forEach(text -> append(member, text));
    page.logIn(server);
    openFiltered("storage", "largest first");
    page.press("Set retention");
    page.fill("dialog", "Stream", pattern);
    page.press("Continue");
    page.fill(RETENTION, "Entries", "1");
    page.press("Save");
    page.see(CONFIRMATION, member);
    page.press("Drop entries");
    page.see(keyed(pattern), "1 entry");
    page.seeMatch(keyed(member) + " [data-label=Size]", "3 B");
    page.see(keyed(member), "Policy of " + pattern);
    assertEquals(List.of(), page.accessibilityViolations());

    page.press(keyed(member), "Edit");
    page.fill(RETENTION, "Entries", "5");
    page.press("Save");
    page.see(keyed(member), "5 entries");
    assertFalse(page.text(keyed(member)).contains("Policy of"));
    page.press(keyed(member), "Edit");
    page.click("[name=inherit]");
    page.press("Save");
    page.see(keyed(member), "Policy of " + pattern);

    page.press(keyed(pattern), "Remove");
    page.press("dialog", "Remove");
    page.see(keyed(member), "For ever");
    api.get("/streams/" + pattern).is(404);
  }

  @Test
  void erasingAndDroppingNeedAConfirmation() {
    List.of("one", "two", "three", "a secret").forEach(text -> append(name, text));
    page.logIn(server);
    search("stream=" + name);
    page.click(NEWEST);
    page.press("Erase entry");
    page.fill("dialog", "Reason", "Request <b>7</b> & 100% +1");
    page.find("dialog form:invalid");
    confirmErasure();
    page.see("Entry erased");
    assertFalse(page.browser().getPageSource().contains("a secret"));
    page.browser().navigate().refresh();
    page.seeMatch(NEWEST, ".*Erased .*:\\d\\d · Request <b>7</b> & 100% \\+1.*");

    openFiltered("storage", "Request <b>7</b>");
    page.press(keyed(name), "Edit");
    page.fill(RETENTION, "Entries", "1");
    page.press("Save");
    page.see(CONFIRMATION, "This would drop 2 entries with 6 bytes");
    page.press(CONFIRMATION, "Cancel");
    page.find("dialog form:has(.limits):not([aria-busy])");
    assertFalse(stream().containsKey("retention"));
    page.press("Save");
    page.press("Drop entries");
    page.see("Saved the retention");
    assertEquals(1, stream().getJsonObject("retention").getInt("entries"));
  }

  @Test
  @Tag(Tier.FULL)
  void aGroupHoldsRetentionUpUntilAHardLimitIsSet() throws IOException {
    page.logIn(server);
    openFiltered("storage", "largest first");
    page.press("Set retention");
    page.fill("dialog", "Stream", name);
    page.press("Continue");
    page.fill(RETENTION, "Size", "1,5 GB");
    page.press("Save");
    page.see("dialog output", "“1,5 GB” is not a valid size");
    page.fill(RETENTION, "Size", "1.5gib");
    page.fill(RETENTION, "Age", "soon");
    page.press("Save");
    page.see("dialog output", "soon");
    assertEquals(List.of(), page.accessibilityViolations());
    page.fill(RETENTION, "Age", "720h");
    page.fill(RETENTION, "Entries", "1");
    page.click("[name=forbid]");
    page.press("Save");
    page.press("Forbid erasure");
    page.seeMatch(keyed(name), ".*30d · 1 entry · 1.6 GB.*Forbidden.*");

    write("PUT", "/groups/" + name, "{\"streams\":[\"" + name + "\"]}", 201);
    try {
      append(name, "old");
      append(name, "new");
      page.see(keyed(name), "Held up");
      page.seeMatch(keyed("Holds"), ".*Group " + name + "\\s+Payloads.*Start its consumers.*");
      assertEquals(List.of(), page.accessibilityViolations());
      page.emulatePhone();
      assertTrue(page.fitsPhone());

      page.press(keyed(name), "Edit");
      page.find("[name=forbid]:checked:disabled");
      page.fill(RETENTION, "Age", "");
      page.fill(HARD_LIMIT, "Entries", "1");
      page.press("Save");
      page.press("Drop entries");
      page.see(keyed(name), "3 B");
      assertFalse(stream().getJsonObject("retention").containsKey("age"));
      assertEquals(3 << 29, stream().getJsonObject("retention").getInt("bytes"));
      search("stream=" + name);
      page.see(NEWEST + ":last-child", "Expired");
      page.browser().get(server.url() + "/parley/#groups?group=" + name);
      page.see("expired before this group processed them");
    } finally {
      api.call("DELETE", "/groups/" + name, null).is(204);
    }
  }

  @Test
  @Tag(Tier.FULL)
  void erasedPayloadsLeaveTheScreenWhoeverErasesThem() throws IOException {
    String locked = name + ".locked";
    write("PATCH", "/streams/" + locked, "{\"erasable\":false}", 200);
    append(locked, "an invoice");
    append(name, "a secret");
    page.logIn(server);
    search("key=" + name);
    page.see("a secret");
    page.press("Erase by key");
    page.fill("dialog", "Reason", "asked");
    assertEquals(List.of(), page.accessibilityViolations());
    confirmErasure();
    page.seeMatch(".toasts", "Erased 1 entry.*forbid erasure: .*" + locked + ".*");
    assertFalse(page.browser().getPageSource().contains("a secret"));
    page.see("an invoice");

    append(name, "a second secret");
    search("stream=" + name);
    page.see(NEWEST, "a second secret");
    page.click(NEWEST);
    append(name, "while paused");
    write("POST", "/log/erasures", "{\"key\":\"" + name + "\",\"reason\":\"elsewhere\"}", 200);
    page.see(".details", "elsewhere");
    page.see("Page 1 · 2 entries");
    assertFalse(page.browser().getPageSource().contains("secret"));
    assertEquals("Verify", page.text(".details .toolbar"));
    page.press("Verify");
    page.see("dialog", "header is in the signed log");
  }

  @Test
  @Tag(Tier.FULL)
  void countersAreResetAndAnEditedRegisterKeepsItsExpiry() {
    write("POST", "/counters/" + name + "/increments", "{\"by\":7}", 200);
    write("POST", "/maxima/" + name, "{\"value\":9}", 200);
    page.logIn(server);
    page.open("counters", "Maxima");
    for (String panel : List.of(keyed("Counters"), keyed("Maxima"))) {
      page.fill(panel, "Filter", name);
      page.click(panel + keyed(name) + " td");
      page.press(panel + keyed(name), "Reset");
      page.press("dialog", "Reset");
      page.see(panel, "No matches");
    }
    assertFalse(page.find(".banner").isDisplayed());

    openFiltered("registers", "Values");
    page.press("New register");
    page.fill("dialog", "Name", name);
    page.fill("dialog", "Expires", "1h");
    page.press("Create");
    String expires =
        page.find(keyed(name) + " [data-label=Expires] time").getDomAttribute("datetime");
    page.click(keyed(name));
    page.find(".details textarea").sendKeys("edited");
    page.press("Save");
    page.see(keyed(name), "edited");
    assertEquals(expires, api.get("/registers/" + name).is(200).header("Parley-Expires"));
    page.fill(".details", "Expires", "");
    page.press("Save");
    page.see(keyed(name), "Never");
  }

  @Test
  @Tag(Tier.FULL)
  void aReaderGetsNoControls() {
    append(name, "readable");
    write("POST", "/counters/" + name + "/increments", "{}", 200);
    String password = "the password of a reader";
    String user = "{\"password\":\"" + password + "\",\"roles\":[\"parley-reader\"]}";
    write("PUT", "/users/" + name, user, 201);
    try {
      page.logIn(server, name, password);
      openFiltered("storage", "largest first");
      page.see(keyed(name), "For ever");
      assertNoControls();
      openFiltered("counters", "Maxima");
      page.see(name);
      assertNoControls();
      search("stream=" + name);
      page.click(NEWEST);
      page.see(".details", "Download");
      assertNoControls();
    } finally {
      api.call("DELETE", "/users/" + name, null).is(204);
    }
  }

  private void assertNoControls() {
    String shown = page.text("main");
    assertFalse(shown.matches("(?s).*(Edit|Set retention|Erasures|Erase |Reset).*"), shown);
    assertFalse(page.find(".banner").isDisplayed());
  }

  private void openFiltered(String view, String text) {
    page.open(view, text);
    page.fill("main", "Filter", name);
  }

  private void search(String query) {
    page.browser().get(server.url() + "/parley/#streams?" + query);
  }

  private void confirmErasure() {
    page.click("[name=confirmed]");
    page.press("dialog", "Erase");
  }

  private void append(String stream, String text) {
    api.post("/streams/" + stream + "/entries", "text/plain", text, "Parley-Key", name).is(201);
  }

  private void write(String method, String path, String json, int status) {
    api.call(method, path, bytes(json), "Content-Type", JSON).is(status);
  }

  private JsonObject stream() {
    return api.get("/streams/" + name).is(200).json();
  }
}
