package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.app.correction.http.CorrectionList;
import io.parley.app.correction.http.CorrectionWrites;
import io.parley.app.erasure.service.AssessedErasures;
import io.parley.app.erasure.service.Impact;
import io.parley.app.erasure.service.KeyRequest;
import io.parley.app.erasure.service.Scans;
import io.parley.app.view.Correction;
import io.parley.crdt.VersionVector;
import io.parley.node.DataServices;
import io.parley.node.retention.PolicyChange;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Feed;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests to correct events, among statements, erasures and rights. JSON has single quotes. */
class CorrectingTest extends SalesFixture {
  private static final Caller ANN = new Caller("ann", Set.of(Role.CORRECTOR), () -> true);

  private final DataServices data = a.node.data;

  @BeforeEach
  void defineView() {
    define(DATED);
    sale("0", "2027-01-05", 1);
  }

  private static JsonObject send(StatementNode at, Caller caller, boolean dryRun, String fields) {
    byte[] body =
        "{'reason':'typo','op':'%s',%s}"
            .formatted(fields.contains("'json'") ? "replace" : "void", fields)
            .replace('\'', '"')
            .getBytes(StandardCharsets.UTF_8);
    return new CorrectionWrites(
            at.node.data, at.node.apps.corrections(), caller, "use.a", "application/json", dryRun)
        .write(body, null)
        .toCompletableFuture()
        .join()
        .get()
        .build();
  }

  private String correct(String fields) {
    return outcome(send(a, ANN, false, fields));
  }

  private void assertRefused(String was, String detail, String fields) {
    JsonObject result = send(a, ANN, true, fields);
    assertEquals(("refused " + was).strip(), outcome(result));
    assertTrue(result.getString("detail").contains(detail), result.toString());
  }

  private static String outcome(JsonObject result) {
    return (result.getString("outcome") + " " + result.getString("was", "")).strip();
  }

  private static String place(Entry entry) {
    return "'origin':'%s','sequence':%d".formatted(entry.origin(), entry.sequence());
  }

  private static String payload(String key, int n) {
    return ",'key':'%1$s','json':{'t':'2027-01-05T10:00:00Z','n':%2$d,'mail':'%1$s@example.org'}"
        .formatted(key, n);
  }

  private List<Entry> corrections() {
    return Feed.read(a.node.store, a.node.state(), VersionVector.EMPTY, 1000, Long.MAX_VALUE)
        .entries()
        .stream()
        .filter(entry -> Correction.in(entry).isPresent())
        .toList();
  }

  private List<Boolean> bodies() {
    return corrections().stream().map(Entry::hasBody).toList();
  }

  private AssessedErasures erasures() {
    a.advance();
    return new AssessedErasures(
        a.node.data, a.node.views, a.statements, new Scans(Duration.ofDays(1)));
  }

  private Impact commit(AssessedErasures.Assessed erasure) {
    a.node.write(erasure.write());
    pass(Duration.ZERO);
    return erasure.impact();
  }

  private List<Long> unbilledOfErasing(Entry entry) {
    var target = data.retention().targets().target(EntryRef.of(entry));
    return List.copyOf(commit(erasures().ofEntry(target, "asked", null)).unbilled().values());
  }

  private void eraseLateCopies() {
    for (ErasureCell erasure : data.retention().erasures()) {
      // The first call may write, which the second one finds done.
      var _ = data.retention().eraseLateCopies(erasure, a.node.state().version());
      assertTrue(data.retention().eraseLateCopies(erasure, a.node.state().version()));
    }
  }

  @Test
  void anIdIsFoundAfterItsRetentionUnlessItWasUsedAgain() {
    Entry first = sale("1", "2027-01-05", 7);
    pass(Duration.ofMinutes(10));
    for (int n = 10; n < 22; n++) {
      correct("'id':'1'" + payload("acme", n));
      pass(Duration.ofMinutes(2));
    }
    assertEquals("unchanged replaced", correct("'id':'1'" + payload("acme", 21)));
    Entry second = sale("1", "2027-01-09", 2);
    assertRefused("", second.origin() + "/" + second.sequence(), "'id':'1'");
    assertEquals("voided original", correct(place(second)));
    assertEquals("unchanged replaced", correct(place(first) + payload("acme", 21)));
    assertEquals("22", total(a));
  }

  @Test
  void aConflictIsSettledEvenByTheContentThatCounts() {
    StatementNode b = join("b");
    sale("1", "2027-01-05", 7);
    sale(b, "use.a", "acme", "1", "2027-01-05", 8);
    pass(Duration.ZERO);
    assertEquals("replaced original", correct("'id':'1'" + payload("acme", 7)));
    assertEquals("unchanged replaced", correct("'id':'1'" + payload("acme", 7)));
    assertEquals("8", total(a));
    assertFalse(totals(a, "values=n").containsKey("omitted"));
  }

  @Test
  void anEventWhoseValuesAreGoneIsRefusedIfItMayBeBilled() {
    Entry billed = sale("1", "2027-01-05", 7);
    close(JANUARY);
    Entry unbilled = sale("2", "2027-01-05", 5);
    Entry plain = sale(null, "2027-01-05", 3);
    List.of(billed, unbilled, plain).forEach(this::erase);
    assertRefused("erased", "may have billed", "'id':'1'");
    assertRefused("erased", "has no id", place(plain));
    assertEquals("replaced erased", correct("'id':'2'" + payload("acme", 6)));
    assertEquals("6", billed(JANUARY));
    expire("use.a");
    assertRefused("expired", "has expired", "'id':'0'");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void anErasureTakesTheCorrectionsAndCountsThePendingCredit(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    correct(place(wrong) + payload("acme", 8));
    correct(place(wrong) + payload("bob", 9));
    assertEquals(List.of(2L), unbilledOfErasing(wrong), "the credit and the last replacement");
    assertEquals(List.of(false, false), bodies());
  }

  @Test
  void aCreditThatIsMadeIsNotUnbilled() {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    correct("'id':'1'");
    close(JANUARY);
    assertEquals(List.of(), unbilledOfErasing(wrong));
  }

  @Test
  void anErasureOfTheLastReleaseTakesNoMoreWhenItIsRepeated() {
    sale("1", "2027-01-05", 7);
    correct("'id':'1'" + payload("acme", 8));
    correct("'id':'1'" + payload("bob", 9));
    a.node.eraseAlone(corrections().get(0));
    eraseLateCopies();
    assertEquals("10", total(a));
  }

  @Test
  void theErasureOfAReplacementTakesAllVersionsAndLeavesTheEventCorrectable() {
    sale("1", "2027-01-05", 7);
    correct("'id':'1'" + payload("acme", 8));
    correct("'id':'1'" + payload("acme", 9));
    assertEquals(List.of(1L), unbilledOfErasing(corrections().get(1)));
    assertEquals(List.of(false, false), bodies());
    assertEquals("1", total(a));
    assertEquals("replaced erased", correct("'id':'1'" + payload("acme", 2)));
    assertEquals("3", total(a));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aCorrectionFromACutOffNodeIsErasedWhenItArrives(String id) {
    StatementNode b = join("b");
    Entry wrong = sale(id, "2027-01-05", 7);
    pass(Duration.ZERO);
    network.cutOff("b");
    send(b, ANN, false, place(wrong) + payload("acme", 8));
    erase(wrong);
    network.reconnect("b");
    pass(Duration.ofMinutes(1));
    assertEquals(List.of(true), bodies());
    eraseLateCopies();
    assertEquals(List.of(false), bodies());
    assertEquals("1", total(a));
  }

  @Test
  void mentionsReachVoidedRowsButLeaveTheEventOfAnotherCustomer() {
    sale(a, "use.a", "bob", "1", "2027-01-05", 7);
    correct("'id':'1'" + payload("bob", 8));
    correct("'id':'1'");
    correct("'id':'1'" + payload("carol", 9));
    KeyRequest report = new KeyRequest("bob@example.org", null, false);
    assertEquals(
        List.of(2L),
        List.copyOf(erasures().ofKey(report, "asked", null).impact().remaining().values()));
    commit(erasures().ofKey(new KeyRequest("bob@example.org", null, true), "asked", null));
    eraseLateCopies();
    assertEquals(List.of(false, false, true), bodies());
    assertEquals("10", total(a));
  }

  @Test
  void correctingNeedsTheRoleAndTheRightToAppend() {
    Caller writer = restricted(Role.WRITER, "use.a");
    assertThrows(ForbiddenException.class, () -> send(a, writer, false, "'id':'0'"));
    assertEquals("voided original", outcome(send(a, writer, true, "'id':'0'")));
    Caller stranger = restricted(Role.CORRECTOR, "use.b");
    assertThrows(ForbiddenException.class, () -> send(a, stranger, true, "'id':'0'"));

    Caller corrector = restricted(Role.CORRECTOR, "use.a");
    assertEquals("voided original", outcome(send(a, corrector, false, "'id':'0'")));
    assertEquals("corrector:till", corrections().get(0).attributes().writer());
    assertFalse(send(a, corrector, false, "'id':'0'").containsKey("reason"), "it may not read");
    assertThrows(
        ForbiddenException.class,
        () -> CorrectionList.filter(corrector, "use.a", null, null, null));
    assertFalse(CorrectionList.filter(corrector, "use.*", null, null, null).matchesStream("use.a"));
  }

  private static Caller restricted(Role role, String appendsTo) {
    Rights rights =
        new Rights(List.of(), List.of(new StreamPattern(appendsTo)), List.of(), List.of());
    return new Caller("till", Set.of(role), rights, () -> true);
  }

  @Test
  void concurrentChangesOfTheLocksAllStay() {
    StatementNode b = join("b");
    allow(a, "use.a", false);
    pass(Duration.ZERO);
    assertRefused("original", "forbids corrections", "'id':'0'");
    network.cutOff("b");
    allow(a, "use.a", true);
    allow(b, "audit.*", false);
    network.reconnect("b");
    pass(Duration.ofMinutes(1));
    assertEquals(List.of("audit.*"), b.node.data.retention().policies().correctionLocks().names());
    assertEquals("voided original", correct("'id':'0'"));
  }

  private static void allow(StatementNode at, String name, boolean allowed) {
    var change = new PolicyChange(name, PolicyChange.Limits.UNCHANGED, same -> same, allowed);
    at.node.write(at.node.data.retention().policies().changing(change, present -> {}));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bob", "bob@example.org"})
  void theNewKeyTakesTheBilledOriginalAndSaysThatItsCreditIsLost(String name) {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    correct("'id':'1'" + payload("bob", 8));
    Impact impact = commit(erasures().ofKey(new KeyRequest(name, null, true), "asked", null));
    assertEquals(
        Map.of(new Impact.ViewPeriod(StatementNode.VIEW, JANUARY), 1L), impact.uncredited());
    assertFalse(data.wholeLog().entry(EntryRef.of(wrong), EntryFilter.ALL).orElseThrow().hasBody());
  }
}
