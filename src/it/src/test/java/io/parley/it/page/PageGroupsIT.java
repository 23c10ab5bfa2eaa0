package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Tests the page's Groups view. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageGroupsIT extends ApiTest {
  private static final String PARTITION = keyed("Partitions") + keyed("0");
  private static final String ERROR = "No price for <b>tea</b>\n  at Billing.handle";

  @RegisterExtension final WebPage page = new WebPage();

  /** Of the group, its stream and a user. It sorts onto the first page. */
  private final String name = "0-billing-" + System.nanoTime();

  private final String group = "/groups/" + name;

  @BeforeEach
  void aMemberHasThreeEntriesToProcess() {
    api.post("/streams/" + name + "/entries", LINES, "{}\n".repeat(3), "Parley-Key", "customer-42")
        .is(201);
    create(
        group,
        "{\"streams\":[\"%s\"],\"partitions\":1,\"lease\":\"PT10M\",\"maxTries\":1}"
            .formatted(name));
    renew("ada");
  }

  @AfterEach
  void deleteTheGroupAndTheUser() {
    api.call("DELETE", group, null);
    api.call("DELETE", "/users/" + name, null);
  }

  @Test
  void anAdministratorMovesAPartitionWithItsStateAndRewinds() throws IOException {
    page.browser()
        .executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Kolkata"));
    page.logIn(server);
    openGroup();
    page.seeMatch(PARTITION, "0\\s+ada\\s+3 entries, \\d+ \\w+\\s+None.*");
    page.press("Request checkpoint");
    page.see("Asked the members");
    assertTrue(renew("ada").containsKey("checkpointRequested"));
    checkpoint();
    page.seeMatch(PARTITION, "0\\s+ada\\s+Up to date\\s+#1 .*5 B.*");
    page.see(keyed("Checkpoints"), "40 ms on average");

    renew("bob");
    page.see(keyed("Members"), "bob");
    page.press(PARTITION, "Assign");
    page.click("option[value=ada]");
    page.see("dialog", "No partition will move.");
    page.click("option[value=bob]");
    page.see("dialog", "1 partition will move, with 5 B of state.");
    assertEquals(List.of(), page.accessibilityViolations());
    page.press("dialog", "Assign");
    page.see(PARTITION, "Moving to bob");
    renew("ada");
    renew("bob");
    page.seeMatch(keyed("Moves") + " tbody tr", "0\\s+ada\\s+bob\\s+5 B\\s+Assigned manually.*");
    page.press(PARTITION, "Unassign");
    page.seeMatch(PARTITION, "0\\s+bob\\s+Up to date.*");

    page.press("Rewind");
    page.click("option[value=time]");
    page.browser()
        .executeScript("arguments[0].value = '2020-03-01T08:00'", page.find("[name=time]"));
    page.press("dialog", "Rewind");
    page.click("[name=discardState]:invalid");
    assertEquals("beginning", start());
    page.press("dialog", "Rewind");
    page.seeMatch(PARTITION, ".*3 entries, \\d+ \\w+\\s+None.*");
    assertEquals(Instant.parse("2020-03-01T02:30:00Z"), Instant.parse(start()));
  }

  @Test
  @Tag(Tier.FULL)
  void parkedEntriesAreReplayedAndDiscardedOnAPhoneInDarkMode() throws IOException {
    List<String> refs = parkAll();
    page.emulatePhone();
    page.browser()
        .executeCdpCommand(
            "Emulation.setEmulatedMedia",
            Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
    page.logIn(server);
    openGroup();
    String first = keyed(refs.get(0));
    page.see(first, "No price for <b>tea</b>");
    page.find(first + " .expander").sendKeys(Keys.ENTER);
    assertEquals(ERROR.replace('\n', ' '), page.text(".details pre"));
    assertEquals(List.of(), page.accessibilityViolations());
    assertTrue(page.fitsPhone());

    page.press(first, "Replay");
    page.see(first, "Replay pending");
    assertEquals(refs.subList(0, 1), refsOf(poll()));
    page.press("Discard all");
    page.press("dialog", "Cancel");
    page.press(first, "Discard");
    page.see("dialog", "customer-42");
    assertEquals(3, refsOf(api.get(group + "/parked").is(200).json()).size());
    page.press("dialog", "Discard");
    page.see("Discarded 1 entry.");
    page.press("Replay all");
    page.see("Requested a replay of 2 entries.");
    assertEquals(refs.subList(1, 3), refsOf(poll()));
    page.press("Discard all");
    page.press("dialog", "Discard");
    page.see("No parked entries");
  }

  @Test
  @Tag(Tier.FULL)
  void aRestrictedReaderFollowsAGroupUntilItIsDeleted() {
    parkAll();
    create(
        "/users/" + name,
        """
        {"password":"%s","roles":["parley-reader"],
         "rights":{"readStreams":["%s"],"readNames":["%s"]}}
        """
            .formatted(Admin.password(), name, name));
    page.logIn(server, name, Admin.password());
    openGroup();
    page.browser().navigate().refresh();
    page.see("No price for");
    assertEquals(List.of(), page.find("main").findElements(By.cssSelector(".toolbar button")));

    api.call("DELETE", group + "/members/ada", null).is(204);
    page.see("No live members");
    page.see(PARTITION, "No owner");
    api.call("DELETE", group, null).is(204);
    page.see(".notice", name);
    assertFalse(page.find(".banner").isDisplayed());
    page.click(".heading a");
    page.see("No groups yet");
  }

  private void openGroup() {
    page.open("groups", name);
    page.click(keyed(name) + " a");
    page.find(PARTITION);
  }

  private void create(String path, String json) {
    api.call("PUT", path, bytes(json), "Content-Type", JSON).is(201);
  }

  private String start() {
    return api.get(group).is(200).json().getString("start");
  }

  private JsonObject renew(String member) {
    return api.call("PUT", group + "/members/" + member, null).is(200).json();
  }

  private JsonObject poll() {
    return api.call("POST", group + "/members/ada/poll", null).is(200).json();
  }

  private static List<String> refsOf(JsonObject list) {
    return list.getJsonArray("items").getValuesAs((JsonObject item) -> item.getString("ref"));
  }

  private List<String> parkAll() {
    JsonObject polled = poll();
    for (String ref : refsOf(polled)) {
      String failure =
          "{\"epoch\":%s,\"ref\":\"%s\",\"error\":%s}"
              .formatted(polled.get("epoch"), ref, Json.createValue(ERROR));
      api.post(group + "/members/ada/failures", JSON, failure).is(200);
    }
    return refsOf(polled);
  }

  private void checkpoint() {
    JsonObject polled = poll();
    JsonObject state =
        api.post(group + "/partitions/0/states", "application/octet-stream", "three")
            .is(200)
            .json();
    String checkpoint =
        """
        {"epoch":%s,"member":"ada","cursor":%s,"parked":[],"durationMillis":40,
         "states":[{"name":"totals","format":1,"size":5,"root":%s}]}
        """
            .formatted(polled.get("epoch"), polled.getValue("/cursors/0"), state.get("root"));
    api.post(group + "/partitions/0/checkpoints", JSON, checkpoint).is(200);
  }
}
