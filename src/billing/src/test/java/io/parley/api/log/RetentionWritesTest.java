package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static io.parley.api.log.RetainingNode.first;
import static io.parley.api.log.RetainingNode.parse;
import static io.parley.api.log.RetainingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import io.parley.retention.CleanerStatus;
import io.parley.retention.Hold;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetentionWritesTest {
  private final RetainingNode node = new RetainingNode();

  private static void assertJson(String expected, JsonValue actual) {
    assertEquals(parse(bytes(expected)), actual);
  }

  @Test
  void aPolicyIsAMergePatchAndNeedsNoEntry() {
    node.patch("s", "{'retention':{'age':'30d','entries':'5'},'hardLimit':{'age':'90m'}}", null);
    JsonObject changed = node.patch("s", "{'retention':{'entries':null,'bytes':1e3}}", null);
    assertJson(
        "{'name':'s','entries':0,'bytes':0,'retention':{'age':'P30D','bytes':1000},'hardLimit':{'age':'PT1H30M'},'erasable':true,'heldBy':[]}",
        changed);
    assertEquals(changed, node.stream("s"));
    assertEquals(changed, first(streams()));

    node.patch("s", "{'retention':null,'hardLimit':{'age':null}}", null);
    problem("unknown-name", () -> node.stream("s"));
    assertJson("{'items':[],'policies':[]}", streams());
  }

  @ParameterizedTest
  @CsvSource({"6mo,P184D", "P6M,P184D", "1y,P366D", "P1Y,P366D", "7 years,P2557D", "6m,PT6M"})
  void anAgeMayBeACalendarPeriod(String age, String stored) {
    JsonObject policy = node.patch("s", "{'retention':{'age':'" + age + "'}}", null);
    assertEquals(stored, policy.getJsonObject("retention").getString("age"));
  }

  private JsonObject streams() {
    return StreamJson.list(node.data, CleanerStatus.IDLE, Rights.ALL, List.of(), null, null)
        .build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'retention':{'entries':0}} | retention.entries: got 0",
        "{'hardLimit':{'bytes':-1}} | hardLimit.bytes: got -1",
        "{'retention':{'bytes':'10GB'}} | whole number",
        "{'retention':{'age':30}} | want a duration",
        "{'retention':{'age':'PT0S'}} | more than zero",
        "{'hardLimit':{'age':'PT0.0000009S'}} | in whole microseconds",
        "{'retention':{'age':'-P1D'}} | more than zero",
        "{'retention':{'age':'P9999999999D'}} | at most",
        "{'retention':{'age':'6M'}} | ambiguous",
        "{'hardLimit':{'age':'1y6m'}} | ambiguous",
        "{'retention':{'days':1}} | unknown",
        "{'retention':'P30D'} | want an object",
        "{'retention':{'entries':1},'erasable':'no'} | true or false"
      })
  void aBadPolicyNamesItsFaultAndChangesNothing(String json, String fault) {
    String detail =
        problem("invalid-request", () -> node.patch("s", json, "true")).getString("detail");
    assertTrue(detail.contains(fault), detail);
    assertEquals(VersionVector.EMPTY, node.local.state().version());
  }

  @Test
  void onlyALowerLimitThatDropsDataNeedsAConfirmation() {
    node.append("s", 10);
    node.patch("s", "{'retention':{'entries':10}}", null);
    String lower = "{'retention':{'entries':3},'erasable':false}";
    JsonObject refusal = problem("confirmation-required", () -> node.patch("s", lower, "false"));
    assertEquals(List.of(7, 14), List.of(refusal.getInt("entries"), refusal.getInt("bytes")));
    assertTrue(node.stream("s").getBoolean("erasable"));
    problem("invalid-request", () -> node.patch("s", lower, "yes"));

    node.patch("s", lower, "true");
    node.patch("s", lower, null);
    node.patch("s", "{'retention':{'entries':4,'age':'1d'}}", null);
    problem("confirmation-required", () -> node.patch("s", "{'hardLimit':{'bytes':8}}", null));
    node.network.clean();
    assertEquals(4, node.stream("s").getInt("entries"));
  }

  @Test
  void aFullNodePointsToRetentionAndAcceptsPoliciesAndErasures() {
    node.append("s", 6000);
    List<NewEntry> next = List.of(new NewEntry("a/b", new byte[1]));
    assertTrue(
        problem("limit-reached", () -> node.data.log().append(next, null))
            .getString("detail")
            .contains("retention"));
    assertEquals(1, node.erase(0, "asked").getInt("entries"));
    assertTrue(node.eraseKey("{'key':'ann','reason':'asked'}").getBoolean("more"));
    node.append("s", 2);
    problem("limit-reached", () -> node.data.log().append(next, null));
    node.keepOnly("s", 1);
    assertEquals(
        6002, node.data.log().append(next, null).toCompletableFuture().join().get(0).sequence());
  }

  @Test
  void eachEntryIsFoundAmongOtherWritesAndErasedOnce() {
    for (int i = 0; i < 20; i++) {
      node.append("s", 1);
      for (int j = 0; j < i * i % 7; j++) {
        node.local.write(batch -> batch.increment("c", 1));
      }
    }
    for (int i = 0; i < 20; i++) {
      JsonObject result = node.erase(i, "case " + i);
      assertEquals("case " + i, node.local.entries().get(i).absence().reason());
      JsonObject again = node.erase(i, "again");
      assertEquals(List.of(1, 0), List.of(result.getInt("entries"), again.getInt("entries")));
      assertEquals(result.get("time"), again.get("time"));
    }
    problem("unknown-name", () -> node.erase(20, "asked"));

    JsonObject newest = RetentionJson.erasures(node.data, "15", null).build();
    JsonObject rest = RetentionJson.erasures(node.data, "15", newest.getString("next")).build();
    assertEquals(19, first(newest).getInt("sequence"));
    assertEquals("root", first(newest).getString("by"));
    assertEquals(4, first(rest).getInt("sequence"));
    assertFalse(rest.containsKey("next"));
  }

  @Test
  void aStreamForbidsErasureForGood() {
    node.append("audit", 1);
    node.append("s", 2);
    node.patch("audit", "{'erasable':false}", null);
    problem("erasure-forbidden", () -> node.patch("audit", "{'erasable':true}", null));
    problem("erasure-forbidden", () -> node.patch("audit", "{'erasable':null}", null));
    problem("erasure-forbidden", () -> node.erase(0, "asked"));
    problem(
        "erasure-forbidden",
        () -> node.eraseKey("{'key':'ann','reason':'asked','stream':'audit'}"));
    JsonObject result = node.eraseKey("{'key':'ann','reason':'asked'}");
    assertEquals(2, result.getInt("entries"));
    assertJson("['audit']", result.get("skippedStreams"));
    assertFalse(first(streams()).getBoolean("erasable"));
    assertEquals(1, first(streams()).getInt("entries"));
    assertEquals(
        Hash.sha256(bytes("ann")).hex(),
        first(RetentionJson.erasures(node.data, null, null).build()).getString("keyHash"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'reason':'r'}",
        "{'key':'','reason':'r'}",
        "{'key':42,'reason':'r'}",
        "{'key':'ann'}",
        "{'key':'ann','reason':' '}",
        "{'key':'ann','reason':'a\\nb'}",
        "{'key':'ann','reason':'r','stream':'*'}",
        "{'key':'ann','reason':'r','stream':''}",
        "{'key':'ann','reason':'r','streams':'t'}"
      })
  void aBadErasureErasesNothing(String json) {
    node.append("s", 1);
    problem("invalid-request", () -> node.eraseKey(json));
    assertTrue(node.local.entries().get(0).hasBody());
  }

  @Test
  void holdsShowOnlyWhatTheCallerMayRead() {
    CleanerStatus status =
        new CleanerStatus(
            List.of(
                new Hold("s", Hold.Kind.PEER, "b", 0),
                new Hold("s", Hold.Kind.GROUP, "hidden", 1),
                new Hold("s", Hold.Kind.STREAM, "hidden", 2),
                new Hold("hidden", Hold.Kind.PEER, "b", 3)),
            0,
            0,
            false);
    Rights rights = new Rights(List.of(new StreamPattern("s")), List.of(), List.of(), List.of());
    node.append("s", 1);
    for (JsonObjectBuilder json :
        List.of(
            RetentionJson.status(node.local.state(), status, false, rights),
            StreamJson.one(node.data, status, rights, "s"))) {
      JsonArray holds = json.build().getJsonArray("heldBy");
      assertEquals(3, holds.size());
      assertEquals("b", holds.getJsonObject(0).getString("name"));
      assertFalse(holds.toString().contains("hidden"));
    }
  }
}
