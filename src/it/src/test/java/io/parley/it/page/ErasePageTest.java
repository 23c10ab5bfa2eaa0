package io.parley.it.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The dialog that erases a key passes the node's questions on. */
@NullMarked
@Tag(Tier.FULL)
class ErasePageTest {
  private static final String ERASE = "POST /api/v1/log/erasures";

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  ErasePageTest() throws IOException {}

  @BeforeEach
  void fillInTheDialog() {
    // Only the WAR has the chart library.
    node.responses.put("uPlot.esm.js", "export default {}");
    node.responses.put(
        "v1",
        json("{'node':'n1','playground':[],'caller':{'roles':['parley-reader','parley-admin']}}"));
    Stream.of("streams", "keys", "evidence", "status", "latest", "retention")
        .forEach(
            path ->
                node.responses.put(
                    path, json("{'items':[],'witnesses':[],'heldBy':[],'logs':[],'feed':'f'}")));
    page.browser().get("http://127.0.0.1:" + node.port() + "/index.html#streams");
    page.fill(".login", "Password", "any token");
    page.press("Log in");
    page.press("Erase by key");
    page.fill("dialog", "Key", "Ann Lee");
    page.fill("dialog", "Reason", "asked");
    page.click("dialog [name=confirmed]");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private void reply(String query, int status, String body) {
    node.replyOnce(ERASE + query, status, json(body));
  }

  @Test
  void itWaitsForTheSearchAndAsksAboutWhatRemainsAndWhatIsHarmed() {
    reply("?dryRun=true", 503, "{'type':'urn:parley:problem:behind','searching':true}");
    reply("?dryRun=true", 200, "{'found':3}");
    reply("", 409, "{'type':'urn:parley:problem:incomplete','omission':'One is protected.'}");
    reply(
        "?partial=true",
        409,
        "{'type':'urn:parley:problem:confirmation-required','loss':'Two are unbilled.'}");
    reply(
        "?partial=true&confirm=true",
        200,
        "{'entries':3,'incomplete':true,'skippedStreams':[],'warnings':['one stays'],'warningCodes':['x']}");
    page.press("dialog", "Erase");
    page.see("One is protected.");
    page.press("Erase only the rest");
    page.see("Two are unbilled.");
    page.press("Erase anyway");
    page.see(".toasts", "Erased 3 entries on n1. Data may remain. One stays.");
  }

  @Test
  void aNameThatNoEntryHasIsNotRecordedUnasked() {
    reply("?dryRun=true", 200, "{'found':0}");
    page.press("dialog", "Erase");
    page.see("No entry has this name");
    assertEquals(
        List.of(ERASE + "?dryRun=true"),
        node.requests.stream().filter(one -> one.startsWith(ERASE)).toList());
  }
}
