package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.app.correction.http.CorrectionWrites;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How a request at headquarters names a shop's event. JSON has single quotes. */
class CorrectingAtHeadquartersTest {
  private static final Caller ANN = new Caller("ann", Set.of(Role.CORRECTOR), () -> true);
  private static final String STREAM = "shared";
  private static final String RULES = Company.RULES.replace("'up':{", "'up':{'corrections':true,");

  private final Company company = new Company(1);
  private final Member hq = company.entrance;
  private final Member berlin = company.open("berlin", hq.define("berlin", RULES), Duration.ZERO);

  private static JsonObject send(Member at, boolean dryRun, String fields) {
    String op = fields.contains("'json'") || fields.contains("'op'") ? "" : "'op':'void',";
    byte[] body = "{'reason':'typo',%s%s}".formatted(op, fields).replace('\'', '"').getBytes(UTF_8);
    return new CorrectionWrites(
            at.node.data, at.node.apps.corrections(), ANN, STREAM, "application/json", dryRun)
        .write(body, null)
        .toCompletableFuture()
        .join()
        .get()
        .build();
  }

  private static String correct(Member at, String fields) {
    JsonObject result = send(at, false, fields);
    return result.getString("outcome") + " " + result.getString("was");
  }

  private List<String> counted() {
    hq.node.define("v", "{'streams':'shared','values':{'n':{'sum':'/n'}}}");
    hq.node.finishViews();
    var all = hq.node.parser("v", "").selection(EntryFilter.ALL);
    return hq
        .node
        .views
        .get("v")
        .read(false, reader -> reader.search(all, null, 9))
        .value()
        .items()
        .stream()
        .map(row -> row.site() + " " + row.reading().values().get(0).get(0))
        .sorted()
        .toList();
  }

  @Test
  void theShopsCorrectionsAreCurrentOnes() {
    berlin.node.append(STREAM, "ann", "a", "{'n':1}");
    Entry plain = berlin.node.append(STREAM, "ann", null, "{'n':2}");
    company.run(8);
    correct(berlin, "'id':'a','json':{'n':10}");
    correct(berlin, "'origin':'%s','sequence':%d".formatted(plain.origin(), plain.sequence()));
    company.run(8);
    assertEquals("unchanged replaced", correct(hq, "'id':'a','json':{'n':10}"));
    assertEquals("replaced replaced", correct(hq, "'id':'a','json':{'n':1}"));
    Entry copy = hq.feed(STREAM).get(1);
    String place = "'origin':'%s','sequence':%d".formatted(copy.origin(), copy.sequence());
    assertEquals("unchanged voided", correct(hq, place));
    assertEquals("replaced voided", correct(hq, place + ",'json':{'n':20}"));
    assertEquals(List.of("berlin 1", "berlin 20"), counted());

    correct(berlin, "'id':'a'");
    company.run(8);
    assertEquals("unchanged voided", correct(hq, "'id':'a'"));
    assertEquals(List.of("berlin 20"), counted());
  }

  @Test
  void aShopThatHasLostACorrectionInARestoreWarnsOfEachReplacement() {
    berlin.node.append(STREAM, "ann", "a", "{'n':1}");
    company.run(8);
    var backup = berlin.dump();
    assertFalse(send(berlin, false, "'id':'a','json':{'n':2}").containsKey("warningCode"));
    company.run(8);
    berlin.restore(backup);
    company.run(8);
    hq.node.write(hq.sites().resyncing("berlin"));
    company.run(8);
    for (boolean dryRun : List.of(true, false)) {
      JsonObject result = send(berlin, dryRun, "'id':'a','json':{'n':3}");
      assertEquals("replacement-after-loss", result.getString("warningCode", ""), result::toString);
    }
    assertFalse(send(berlin, false, "'id':'a','op':'void'").containsKey("warningCode"));
  }

  @Test
  void anIdThatTwoShopsUseNeedsItsSite() {
    Member paris = company.open("paris");
    berlin.node.append(STREAM, "ann", "a", "{'n':1}");
    paris.node.append(STREAM, "ann", "a", "{'n':2}");
    company.run(8);
    assertTrue(send(hq, true, "'id':'a'").getString("detail").startsWith("2 events"));
    assertEquals("unknown", send(hq, true, "'id':'a','site':null").getString("outcome"));
    assertTrue(send(paris, true, "'id':'a'").getString("detail").contains("up.corrections"));
    assertEquals("voided original", correct(hq, "'id':'a','site':'paris'"));
    assertEquals(List.of("berlin 1"), counted());
  }
}
