package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.SinkTargets;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Each write of the page counts once, and its forms save only what was edited. */
@NullMarked
@Tag(Tier.FULL)
class PageWritesIT extends ApiTest {
  private static final String UNKNOWN = "may have been made";

  @RegisterExtension final WebPage page = new WebPage();

  /** It sorts before the names of other tests, so it is on the first page of each list. */
  private final String name = "0-" + System.nanoTime();

  /** Sends JSON that is written with single quotes. */
  private void send(String method, String path, String json, String... headers) {
    String type = method.equals("PATCH") ? "application/merge-patch+json" : JSON;
    String[] all = headers.length > 0 ? headers : new String[] {"Content-Type", type};
    Answer answer = api.call(method, path, bytes(json.replace('\'', '"')), all);
    assertTrue(answer.status() < 300, answer.text());
  }

  private void assertHas(String path, String... parts) {
    String json = api.get(path).is(200).text().replace('"', '\'');
    for (String part : parts) {
      assertTrue(json.contains(part), part + " in " + json);
    }
  }

  private void go(String address) {
    page.browser().get(server.url() + "/parley/#" + address);
  }

  private void save() {
    page.press("dialog", "Save");
    eventually("it is saved", () -> page.text("main"), text -> !text.contains("Cancel"));
  }

  private void pressTwice(String verb) {
    page.loseNextWrite();
    page.press("dialog", verb);
    page.see("dialog", UNKNOWN);
    page.press("dialog", verb);
  }

  @Test
  void aWriteWhoseResponseWasLostCountsOnce() {
    page.logIn(server);
    page.open("counters", "Counters");
    for (int sum = 1; sum <= 2; sum++) {
      page.press("Add to counter");
      page.fill("dialog", "Name", name);
      pressTwice("Add");
      page.see(name + " is now " + sum);
      assertHas("/counters/" + name, "'value':'" + sum + "'");
    }

    page.open("streams", "Append entry");
    page.press("Append entry");
    page.fill("dialog", "Stream", name);
    page.find("dialog textarea").sendKeys("once");
    pressTwice("Append");
    page.see("Entry appended");
    assertEquals(1, api.get("/log/latest?stream=" + name).json().getJsonArray("items").size());

    page.open("registers", "New register");
    page.press("New register");
    page.fill("dialog", "Name", name);
    pressTwice("Create");
    page.see("Created " + name);

    page.open("tokens", "All tokens");
    page.press("Create token");
    page.fill("dialog", "Name", name);
    pressTwice("Create");
    String token = "Bearer " + page.text(keyed("/token"));
    api.get("/", Admin.HEADER, token).is(200);
    List<JsonObject> issued =
        api.get("/tokens").json().getJsonArray("items").getValuesAs(JsonObject.class).stream()
            .filter(one -> one.getString("name", "").equals(name))
            .toList();
    assertEquals(1, issued.size());
    api.call("DELETE", "/tokens/" + issued.get(0).getString("id"), null).is(204);
  }

  @Test
  void aNameThatLooksLikeAnotherIsRefusedOrMarked() {
    send("POST", "/counters/" + name + "%20/increments", "{}");
    page.logIn(server);
    page.open("counters", name + "␣");
    page.press("Add to counter");
    page.fill("dialog", "Name", name + "x ");
    page.press("dialog", "Add");
    page.see("dialog", "would look like another name");
    api.get("/counters/" + name + "x%20").is(404);
    page.fill("dialog", "Name", name + " ");
    page.press("dialog", "Add");
    page.see("is now 2");
  }

  @Test
  void theSettingsKeepWhatWasChangedElsewhere() {
    JsonObject before = api.get("/gossip").json();
    String gossip = keyed("Gossip");
    page.logIn(server);
    page.open("administration", "Fanout");
    try {
      page.fill(gossip, "Fanout", "7");
      page.press(gossip, "Save");
      page.see("Gossip settings saved");
      page.fill(gossip, "Interval", "0.75");
      send("PATCH", "/gossip", "{'fanout':9}");
      page.press(gossip, "Save");
      eventually("it is saved", () -> api.get("/gossip").text(), json -> json.contains("PT0.75S"));
      assertHas("/gossip", "'fanout':9");
      eventually(
          "it follows", () -> page.find("[name=fanout]").getDomProperty("value"), "9"::equals);
    } finally {
      send(
          "PATCH",
          "/gossip",
          "{'fanout':%s,'interval':%s}".formatted(before.get("fanout"), before.get("interval")));
    }

    String user = "/users/u" + name;
    send("PUT", user, "{'password':'a long password','roles':['parley-writer']}");
    page.press(keyed("u" + name), "Edit access");
    send("PUT", user, "{'roles':['parley-reader'],'rights':{'readStreams':['orders']}}");
    page.click("[value=parley-monitor]");
    save();
    assertHas(user, "parley-monitor", "parley-reader", "'readStreams':['orders']");
    assertFalse(api.get(user).text().contains("parley-writer"));
    api.call("DELETE", user, null).is(204);
  }

  @Test
  void theFormsOfSinksAndSitesKeepWhatWasChangedElsewhere() {
    String sink = "/sinks/s" + name;
    String hook = "{'streams':['s'],'webhook':{'url':'%s','secret':'%s','batch':%d}}";
    String url = SinkTargets.hook().url();
    send("PUT", sink, hook.formatted(url, SinkTargets.SECRET, 1));
    page.logIn(server);
    go("sinks?sink=s" + name);
    page.press("Edit");
    send("PUT", sink, hook.formatted(url, SinkTargets.SECRET, 5));
    page.fill("dialog", "Timeout", "7s");
    save();
    assertHas(sink, "'batch':5", "'timeout':'PT7S'");
    api.call("DELETE", sink, null).is(204);

    String rules = "{'up':{'streams':['%s.{site}']}}";
    String template = "/site-templates/t" + name;
    send("PUT", template, rules.formatted("old"));
    page.open("sites", "t" + name);
    page.click("[aria-label='Edit t" + name + "']");
    send("PUT", template, rules.formatted("new"));
    page.fill("dialog", "Streams down", "catalog");
    save();
    assertHas(template, "new.{site}", "catalog");
    api.call("DELETE", template, null).is(204);

    String site = "/sites/s" + name;
    send("PUT", site, rules.formatted("old"));
    go("sites?site=s" + name);
    page.press("Change rules");
    page.find("dialog");
    send("PUT", site, rules.formatted("new"));
    page.fill("dialog", "Streams down", "catalog");
    save();
    assertHas(site, "new.{site}", "catalog");

    page.press("New token");
    pressTwice("New token");
    page.find(keyed("/token"));
    api.call("DELETE", site, null).is(204);
  }

  @Test
  void theFormsOfAViewKeepWhatWasChangedElsewhere() {
    String view = "/views/v" + name;
    String definition =
        "{'streams':['v%s'],'period':'month','values':{'n':{'sum':'/%s'},'m':{'sum':'/a'}}}";
    send("POST", "/streams/v" + name + "/entries", "{'a':1,'b':2}");
    send("PUT", view, definition.formatted(name, "a"));
    page.logIn(server);
    go("views?show=editor&view=v" + name);
    page.see("Time zone");
    send("PUT", view, definition.formatted(name, "b"));
    // WebDriver clears a field without an input event, so the dry run's redraw would fill it again.
    page.find("[list=zones]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "Europe/Berlin");
    page.press("Save view");
    eventually("it is saved", () -> api.get(view).text(), json -> json.contains("Europe/Berlin"));
    assertHas(view, "'sum':'/b'");

    send("PUT", view + "/thresholds/plan", "{'value':'n','at':'10'}");
    go("views?show=thresholds&view=v" + name);
    page.click("[aria-label='Edit plan']");
    send("PUT", view + "/thresholds/plan", "{'value':'n','at':'20'}");
    page.choose("Value", "m");
    save();
    assertHas(view + "/thresholds", "'at':'20'", "'value':'m'");

    send("PUT", view + "/formulas/twice", "{'formula':'2 * n'}");
    go("views?view=v" + name);
    page.see("twice");
    page.click(keyed("/calculate") + " > :first-child");
    page.press(".derived", "Edit");
    send("PUT", view + "/formulas/twice", "{'formula':'n + n'}");
    page.fill("dialog", "Unit", "kg");
    save();
    assertHas(view, "n + n", "'unit':'kg'");
    api.call("DELETE", view + "?confirm=true", null);
  }

  @Test
  void aCorrectionKeepsAnotherOneThatWasMadeMeanwhile() {
    String stream = "/streams/c" + name;
    JsonObject entry = api.post(stream + "/entries", JSON, "{\"a\":1,\"b\":1}").is(201).json();
    page.logIn(server);
    go("streams?stream=c" + name);
    page.click(keyed("Entries") + " .expander");
    page.press("Correct");
    page.fill("dialog", "a", "2");
    page.fill("dialog", "Reason", "mine");
    send(
        "POST",
        stream + "/corrections",
        "{'op':'replace','origin':%s,'sequence':%s,'reason':'theirs','json':{'a':1,'b':3}}"
            .formatted(entry.get("origin"), entry.get("sequence")));
    page.press("Replace");
    page.see("The event is replaced");
    String trial =
        "{\"op\":\"void\",\"origin\":%s,\"sequence\":%s,\"reason\":\"trial\"}"
            .formatted(entry.get("origin"), entry.get("sequence"));
    JsonObject latest =
        api.post(stream + "/corrections?dryRun=true", JSON, trial).json().getJsonObject("replaces");
    String where = "/log/entries/" + latest.getString("origin") + "/" + latest.get("sequence");
    assertEquals("{\"a\":2,\"b\":3}", api.get(where).is(200).json().getString("text"));
  }

  @Test
  void theTextOfARegisterThatIsDeletedMeanwhileStays() {
    String register = "/registers/" + name;
    send("PUT", register, "first", "Content-Type", "text/plain");
    page.logIn(server);
    page.open("registers", name);
    page.click(keyed(name));
    page.find("textarea").sendKeys(" draft");
    api.call("DELETE", register, null).is(200);
    page.see("No longer listed");
    page.press("Save");
    page.see("dialog", "was deleted");
    page.press("dialog", "Create it again");
    page.see("Saved " + name);
    assertEquals("first draft", api.get(register).is(200).text());
  }

  @Test
  void aMapsEntryIsEditedAndKeepsAnExpiryThatWasSetMeanwhile() {
    String entry = "/maps/" + name + "/entries/jam";
    send("PUT", entry, "[ 12345678901234567890 ]");
    page.logIn(server);
    page.open("maps", name);
    page.click(keyed(name));
    page.press(keyed("jam"), "Edit");
    page.find("dialog textarea").sendKeys(Keys.END, " ");
    send("PUT", entry, "[ 12345678901234567890 ]", "Content-Type", JSON, "Parley-Expires", "1h");
    String expires = api.get(entry).header("Parley-Expires");
    save();
    Answer saved = api.get(entry).is(200);
    assertEquals(
        List.of("[ 12345678901234567890 ] ", JSON, expires),
        List.of(saved.text(), saved.header("Content-Type"), saved.header("Parley-Expires")));

    page.press(keyed("jam"), "Edit");
    page.find("dialog textarea").sendKeys(" ");
    send("PUT", entry, "2");
    page.press("dialog", "Save");
    page.see("dialog", "has changed since you started editing");
    page.press("dialog", "Cancel");

    page.press("New entry");
    page.fill("dialog", "Map", name);
    page.fill("dialog", "Key", "jam");
    page.find("dialog textarea").sendKeys("plum");
    page.press("dialog", "Add");
    page.press("dialog + dialog", "Replace");
    page.see("Added jam");
    assertEquals("plum", api.get(entry).text());
  }

  @Test
  void aRestrictedUserMakesNoRefusedCall() {
    String user = "r" + name;
    send(
        "PUT",
        "/users/" + user,
        "{'password':'a long password','roles':['parley-writer'],"
            + "'rights':{'readStreams':['mine'],'readNames':['mine/']}}");
    page.browser()
        .executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument", Map.of("source", PageIT.EMPTY_LOG));
    page.logIn(server, user, "a long password");
    page.see("header", user);
    go("cluster");
    page.see("You may not read this counter");
    page.press("Show metrics");
    page.see("Recent events");
    for (String tab :
        List.of("streams", "views", "groups", "counters", "registers", "sets", "maps", "tokens")) {
      page.open(tab, "");
      page.seeMatch("main", "(?!.*Loading…).*");
    }
    assertEquals(
        List.of(),
        page.browser()
            .executeScript(
                "return performance.getEntriesByType('resource')"
                    + ".filter(one => one.responseStatus === 403).map(one => one.name)"));
    api.call("DELETE", "/users/" + user, null).is(204);
  }
}
