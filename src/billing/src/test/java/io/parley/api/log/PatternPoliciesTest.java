package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static io.parley.api.log.RetainingNode.parse;
import static io.parley.api.log.RetainingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.response.DataWrite;
import io.parley.archive.MemoryObjects;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNode;
import io.parley.node.retention.PolicyService;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.retention.CleanerStatus;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PatternPoliciesTest {
  private final RetainingNode node = new RetainingNode();

  private static void assertJson(String expected, JsonValue actual) {
    assertEquals(parse(bytes(expected)), actual);
  }

  private JsonObject keep(String name, int entries) {
    return node.patch(name, "{'retention':{'entries':" + entries + "}}", null);
  }

  private JsonObject delete(String pattern, String confirm) {
    return node.commit(RetentionWrites.deletePattern(node.data, pattern, confirm));
  }

  /** The entries that each stream has once the cleaner is done. */
  private List<Integer> left(String... streams) {
    node.network.clean();
    return Stream.of(streams).map(one -> node.stream(one).getInt("entries")).toList();
  }

  private String from(String name) {
    return node.stream(name).getString("policyFrom", "");
  }

  private List<String> patterns(Rights rights, String... filter) {
    return StreamJson.list(node.data, CleanerStatus.IDLE, rights, List.of(filter), null, null)
        .build()
        .getJsonArray("policies")
        .getValuesAs((JsonObject one) -> one.getString("pattern"));
  }

  @Test
  void aPatternAppliesToPresentAndFutureStreamsAndLetsTheLogBeCut() {
    node.append("audit.old", 2);
    assertJson(
        "{'pattern':'audit.*','retention':{'entries':3},'erasable':true}", keep("audit.*", 3));
    node.append("audit.new", 600);
    node.append("audit.old", 5);
    node.append("audit.new.deeper", 5);
    assertEquals(List.of(3, 3, 5), left("audit.old", "audit.new", "audit.new.deeper"));
    assertEquals(512, node.store.firstSequence(node.local.state().current()));
    assertEquals("audit.*", from("audit.new"));
    assertEquals("audit.*", from("audit.future"));
    assertEquals("", from("audit.new.deeper"));
  }

  @Test
  void theMostSpecificPatternWinsAndAStreamsOwnPolicyBeatsAll() {
    List<String> ranked = List.of("a.b.*", "a.*.c", "a.**", "*.b.c", "**");
    List.of(2, 0, 4, 3, 1).forEach(i -> keep(ranked.get(i), 10 + i));
    assertEquals(ranked, patterns(Rights.ALL));
    keep("a.b.own", 20);
    for (String stream : List.of("a.b.own", "a.b.x", "a.x.c", "x.b.c", "x")) {
      node.append(stream, 30);
    }
    assertEquals(List.of(20, 10, 11, 13, 14), left("a.b.own", "a.b.x", "a.x.c", "x.b.c", "x"));
    for (String pattern : ranked) {
      assertEquals(pattern, from("a.b.c"));
      delete(pattern, null);
    }
    problem("unknown-name", () -> node.stream("a.b.c"));
    assertEquals(List.of(), patterns(Rights.ALL));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.b", "a.*"})
  void aPatchOfOneLimitKeepsTheInheritedRest(String name) {
    node.patch("**", "{'retention':{'age':'30d','entries':9},'hardLimit':{'bytes':99}}", null);
    JsonObject own = node.patch(name, "{'retention':{'entries':5}}", null);
    assertJson("{'age':'P30D','entries':5}", own.get("retention"));
    assertJson("{'bytes':99}", own.get("hardLimit"));
    assertFalse(own.containsKey("policyFrom"));
    node.patch("**", "{'hardLimit':{'bytes':1}}", null);
    assertEquals(own, node.stream(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.b", "a.*"})
  void aLockAloneKeepsInheritingTheLimits(String name) {
    keep("**", 5);
    node.patch(name, "{'erasable':false}", null);
    keep("**", 7);
    assertEquals("**", from("a.b"));
    assertJson("{'entries':7}", node.stream("a.b").get("retention"));
    assertFalse(node.stream("a.b").getBoolean("erasable"));
  }

  @Test
  void aStreamOptsOutBeforeOrAfterThePatternAndCanReturn() {
    node.patch("a.before", "{'inherit':false}", null);
    keep("a.*", 2);
    assertFalse(node.patch("a.after", "{'retention':null}", null).getBoolean("inherit"));
    keep("a.emptied", 50);
    node.patch("a.emptied", "{'retention':{'entries':null}}", null);
    Stream.of("a.before", "a.after", "a.emptied").forEach(stream -> node.append(stream, 5));
    assertEquals(List.of(5, 5, 5), left("a.before", "a.after", "a.emptied"));

    String back = "{'inherit':true}";
    assertEquals(
        3,
        problem("confirmation-required", () -> node.patch("a.after", back, null))
            .getInt("entries"));
    assertEquals("a.*", node.patch("a.after", back, "true").getString("policyFrom"));
    assertEquals(List.of(5, 2), left("a.before", "a.after"));
  }

  @Test
  void aRemovedStreamInheritsWhenItReturns() {
    keep("a.*", 2);
    keep("a.b", 1);
    node.commit(StreamRemoval.of(node.data, "a.b"));
    problem("unknown-name", () -> node.commit(StreamRemoval.of(node.data, "a.b")));
    node.append("a.b", 5);
    assertEquals(List.of(2), left("a.b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'retention':null}", "{'retention':{'entries':9}}"})
  void aRemovalDoesNotLowerTheLimitsOfEntriesAtOtherNodes(String own) {
    LocalNode shop = cutOffShop();
    RetainingNode.append(shop, "a.b", 5);
    keep("a.*", 2);
    node.patch("a.b", own, null);
    JsonObject refusal =
        problem("merge-conflict", () -> node.commit(StreamRemoval.of(node.data, "a.b")));
    assertTrue(refusal.getString("detail").contains("a.*"));
    node.network.reconnect("shop");
    assertEquals(List.of(5), left("a.b"));
  }

  private LocalNode cutOffShop() {
    LocalNode shop = node.network.join("shop");
    node.network.settle();
    node.network.cutOff("shop");
    return shop;
  }

  private static void write(LocalNode at, Consumer<WriteBatch> writes) {
    at.write(
        batch -> {
          writes.accept(batch);
          return true;
        });
  }

  private static StreamPolicy entries(String name, int entries) {
    return new StreamPolicy(name, new RetentionLimits(0, entries, 0), RetentionLimits.NONE, true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void removingTheLimitsExemptsFromAPatternThatHasNotArrived(boolean hadLimits) {
    if (hadLimits) {
      keep("a.b", 50);
    }
    write(cutOffShop(), entries("**", 1)::write);
    node.append("a.b", 5);
    node.patch("a.b", "{'retention':null}", null);
    node.network.reconnect("shop");
    assertEquals(List.of(5), left("a.b"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'retention':null} | {'retention':null}",
        "{'retention':{'entries':50}} | {'inherit':false}"
      })
  void aLaterPatchBeatsAConcurrentReturnToThePatterns(String first, String later) {
    keep("**", 1);
    node.patch("a.b", first, null);
    write(cutOffShop(), batch -> CellKinds.policyWrites(batch).delete("a.b"));
    node.network.round();
    node.append("a.b", 5);
    node.patch("a.b", later, null);
    node.network.reconnect("shop");
    assertEquals(List.of(5), left("a.b"));
  }

  @ParameterizedTest
  @CsvSource({"a.*,true", "a.*,false", "a.b,true", "a.b,false"})
  void aDeletionAndAConcurrentWiderLimitExpireNothingUntilConfirmed(String name, boolean first) {
    keep(name, 50);
    node.append("a.b", 5);
    LocalNode shop = cutOffShop();
    List<Runnable> changes =
        List.of(
            () -> write(shop, batch -> CellKinds.policyWrites(batch).delete(name)),
            () -> keep("**", 1));
    changes.get(first ? 0 : 1).run();
    node.network.round();
    changes.get(first ? 1 : 0).run();
    node.network.reconnect("shop");
    assertEquals(List.of(5), left("a.b"));
    assertTrue(node.stream("a.b").getBoolean("policyConflict"));

    problem("confirmation-required", () -> keep("**", 1));
    problem("confirmation-required", () -> inherit(name, null));
    inherit(name, "true");
    assertEquals(List.of(1), left("a.b"));
    assertFalse(node.stream("a.b").containsKey("policyConflict"));
  }

  private JsonObject inherit(String name, String confirm) {
    return name.contains("*")
        ? delete(name, confirm)
        : node.patch(name, "{'inherit':true}", confirm);
  }

  @Test
  void twoConcurrentDeletionsDoNotUncoverAShorterLimit() {
    keep("a.*", 50);
    keep("a.**", 50);
    keep("**", 1);
    node.append("a.b", 5);
    write(cutOffShop(), batch -> CellKinds.policyWrites(batch).delete("a.**"));
    delete("a.*", null);
    node.network.reconnect("shop");
    assertEquals(List.of(5), left("a.b"));
    assertEquals(List.of("a.*", "**"), patterns(Rights.ALL));
  }

  @Test
  void changesThatFollowEachOtherAtTwoNodesAreNoConflict() {
    keep("a.*", 50);
    node.append("a.b", 5);
    LocalNode shop = node.network.join("shop");
    node.network.settle();
    delete("a.*", null);
    node.network.settle();
    write(shop, entries("**", 1)::write);
    assertEquals(List.of(1), left("a.b"));
  }

  @Test
  void anExemptionShowsOnceAPatternMatches() {
    node.patch("a.b", "{'retention':null}", null);
    problem("unknown-name", () -> node.stream("a.b"));
    keep("a.*", 1);
    assertFalse(node.stream("a.b").getBoolean("inherit"));
  }

  @Test
  void aProgramsPolicyStaysAlthoughItEqualsTheInheritedOne() {
    keep("**", 9);
    write(node.local, entries("a.b", 9)::write);
    keep("**", 1);
    node.append("a.b", 5);
    assertEquals(List.of(5), left("a.b"));
  }

  @Test
  void aCopiedLimitThatOverridesAnotherPatternNeedsAConfirmation() {
    keep("**", 30);
    keep("*.login", 3650);
    String other = "{'hardLimit':{'bytes':99}}";
    JsonObject refusal = problem("confirmation-required", () -> node.patch("audit.*", other, null));
    assertJson("['*.login']", refusal.get("patterns"));
    assertEquals("*.login", from("audit.login"));
    keep("named.*", 30);
    node.patch("apart.*.*", other, null);
    node.patch("audit.*", other, "true");
    assertEquals("audit.*", from("audit.login"));
  }

  @Test
  void aChangeIsCheckedAgainIfAnotherOvertakesIt() {
    keep("a.*", 10);
    node.append("a.1", 10);
    DataWrite<?> deletion = RetentionWrites.deletePattern(node.data, "a.*", null);
    keep("**", 3);
    assertEquals(
        7, problem("confirmation-required", () -> node.commit(deletion)).getInt("entries"));
    keep("**", 20);
    assertEquals("**", node.commit(deletion).getString("policyFrom"));
  }

  @Test
  void aConfirmationCountsTheStreamsThatThePatternWouldReach() {
    Stream.of("a.1", "a.2", "a.own", "b.1").forEach(stream -> node.append(stream, 10));
    node.append("a.short", 4);
    keep("a.own", 10);
    JsonObject refusal = problem("confirmation-required", () -> keep("a.*", 4));
    assertEquals(List.of(12, 24), List.of(refusal.getInt("entries"), refusal.getInt("bytes")));
    assertJson("['a.1','a.2']", refusal.get("streams"));
    assertEquals(List.of(), patterns(Rights.ALL));
  }

  @Test
  void aDeletionThatUncoversAStricterPatternNeedsAConfirmation() {
    keep("a.*", 10);
    node.append("a.1", 10);
    keep("**", 3);
    assertEquals(7, problem("confirmation-required", () -> delete("a.*", null)).getInt("entries"));
    assertEquals(List.of(10), left("a.1"));
    assertEquals("**", delete("a.*", "true").getString("policyFrom"));
    assertEquals(List.of(3), left("a.1"));
    problem("unknown-name", () -> delete("a.*", null));
    problem("unknown-name", () -> node.stream("a.*"));
  }

  @Test
  void aDeletedPatternHoldsNothingUp() {
    node.network.join("b");
    node.network.settle();
    node.network.cutOff("b");
    keep("a.*", 1);
    node.append("a.1", 3);
    node.network.clean();
    assertEquals(1, node.stream("a.1").getJsonArray("heldBy").size());
    delete("a.*", null);
    node.network.clean();
    assertJson("[]", node.stream("a.1").get("heldBy"));
  }

  @Test
  void aLockOutlivesItsPatternAndAStreamsOwnPolicy() {
    node.patch("audit.*", "{'retention':{'entries':9},'erasable':false}", null);
    node.append("audit.1", 1);
    assertEquals("audit.*", keep("audit.1", 5).getString("lockedBy"));
    assertJson("{'pattern':'audit.*','erasable':false}", delete("audit.*", null));
    assertEquals(List.of("audit.*"), patterns(Rights.ALL));
    problem("erasure-forbidden", () -> delete("audit.*", "true"));
    for (String name : List.of("audit.*", "audit.1", "audit.2")) {
      problem("erasure-forbidden", () -> node.patch(name, "{'erasable':true}", null));
    }
    problem("erasure-forbidden", () -> node.erase(0, "asked"));
    problem(
        "erasure-forbidden", () -> node.eraseKey("{'key':'ann','reason':'r','stream':'audit.2'}"));
    problem("erasure-forbidden", () -> node.commit(StreamRemoval.of(node.data, "audit.2")));
  }

  @Test
  void anErasureSparesALockedStreamThatItsNodeHasNotHeardOf() {
    LocalNode shop = node.network.join("shop");
    node.network.settle();
    node.patch("audit.*", "{'erasable':false}", null);
    node.append("audit.known", 1);
    node.network.cutOff("shop");
    RetainingNode.append(shop, "audit.unknown", 2);
    RetainingNode.append(shop, "open", 2);
    node.network.round();
    JsonObject erasure = node.eraseKey("{'key':'ann','reason':'asked'}");
    assertJson("['audit.known']", erasure.get("skippedStreams"));
    assertJson("['audit.*']", erasure.get("skippedPatterns"));
    node.network.reconnect("shop");
    node.network.settle();
    node.network.clean();
    for (LocalNode one : List.of(node.local, shop)) {
      assertEquals(
          List.of("audit.known", "audit.unknown", "audit.unknown"),
          one.entries().stream().filter(Entry::hasBody).map(Entry::stream).sorted().toList());
    }
  }

  @Test
  void anAppendMustFitAnInheritedHardLimit() {
    node.patch("a.*", "{'hardLimit':{'entries':2,'bytes':4}}", null);
    NewEntry small = new NewEntry("a.1", "a/b", new byte[1], new EntryAttributes(null, null, null));
    NewEntry large = new NewEntry("a.1", "a/b", new byte[5], new EntryAttributes(null, null, null));
    for (List<NewEntry> entries : List.of(List.of(large), List.of(small, small, small))) {
      problem("too-large", () -> node.data.log().append(entries, null));
    }
    node.data.log().append(List.of(small, small), null).toCompletableFuture().join();
    assertEquals(List.of(2), left("a.1"));
  }

  @Test
  void aPatternArchivesAndExpiresAtANodeThatKnowsTheStreamOnlyFromTheArchive() {
    ArchivingNode first = new ArchivingNode("a", new MemoryObjects());
    patch(first, "{'archive':{'age':'1s'}}", null);
    first.append("cold.1", 512);
    first.run(30);
    ArchivingNode late = first.join();
    assertEquals(512, cold(late).getJsonObject("archived").getInt("entries"));

    String shorter = "{'hardLimit':{'entries':12}}";
    JsonObject refusal = problem("confirmation-required", () -> patch(late, shorter, null));
    assertEquals(512, refusal.getInt("archived"));
    patch(late, shorter, "true");
    late.run(30);
    assertEquals(12, cold(late).getInt("entries"));
  }

  private static void patch(ArchivingNode at, String json, String confirm) {
    JsonFields fields = JsonFields.parse(bytes(json), RetentionWrites.POLICY_FIELDS);
    at.commit(RetentionWrites.policy(at.data, CleanerStatus.IDLE, "cold.*", fields, confirm));
  }

  private static JsonObject cold(ArchivingNode at) {
    return StreamJson.one(at.data, CleanerStatus.IDLE, Rights.ALL, "cold.1").build();
  }

  @Test
  void aCallerSeesOnlyThePatternsThatCanMatchItsStreams() {
    Stream.of("a.*", "b.*", "*.x", "**").forEach(pattern -> keep(pattern, 1));
    Rights rights = new Rights(List.of(new StreamPattern("a.**")), List.of(), List.of(), List.of());
    assertEquals(List.of("a.*", "*.x", "**"), patterns(rights));
    assertEquals(List.of("a.*", "**"), patterns(rights, "*.y"));
    assertEquals(
        node.stream("*.x"), StreamJson.one(node.data, CleanerStatus.IDLE, rights, "*.x").build());
    problem("forbidden", () -> StreamJson.one(node.data, CleanerStatus.IDLE, rights, "b.*"));
  }

  @Test
  void badInputNamesItsFaultAndChangesNothing() {
    for (String pattern : List.of("audit*", "**.a", "a..*", "***")) {
      assertTrue(
          problem("invalid-request", () -> keep(pattern, 1)).getString("detail").contains("* for"));
      problem("invalid-request", () -> delete(pattern, null));
      problem("invalid-request", () -> node.stream(pattern));
    }
    problem("invalid-request", () -> node.patch("a", "{'inherit':true,'retention':null}", null));
    problem("no-archive", () -> node.patch("a.*", "{'archive':{'entries':1}}", null));
    assertEquals(VersionVector.EMPTY, node.local.state().version());
  }

  @Test
  void theNumberOfPatternsIsLimited() {
    for (int i = 0; i < PolicyService.MAX_PATTERNS; i++) {
      keep("p" + i + ".*", 1);
    }
    problem("limit-reached", () -> node.patch("more.*", "{'erasable':false}", null));
    problem("unknown-name", () -> node.stream("more.*"));
    keep("p0.*", 2);
    delete("p1.*", null);
    assertEquals("more.*", keep("more.*", 1).getString("pattern"));
  }
}
