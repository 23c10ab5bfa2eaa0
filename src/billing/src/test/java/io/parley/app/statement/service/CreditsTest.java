package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrections in totals and statements. */
class CreditsTest extends SalesFixture {
  private static final IdWindow MINUTE = new IdWindow(60_000_000, Map.of());
  private static final String SUMS =
      "{'streams':'use.*','time':'/t','period':'month','values':{'n':{'sum':'/n'},'mean':{'avg':'/n'},'top':{'max':'/n'},'kinds':{'unique':'/n'}}}";

  private final Set<Stamp> corrected = new HashSet<>();

  @BeforeEach
  void defineView() {
    define(SUMS);
  }

  private Entry correct(StatementNode at, Entry original, String key, String day, Object n) {
    Correction first = Correction.of(original, MINUTE);
    return at.node.correct(
        corrected.add(original.stamp()) ? first : first.again(null),
        original,
        key,
        day == null ? null : "{'t':'%sT10:00:00Z','n':%s}".formatted(day, n));
  }

  private Entry replace(Entry original, String day, Object n) {
    return correct(a, original, "acme", day, n);
  }

  private Entry cancel(Entry original) {
    return replace(original, null, null);
  }

  private String values(String query) {
    return totals(a, query).getJsonArray("items").stream()
        .map(
            item ->
                item.asJsonObject().getJsonObject("values").values().toString().replace("\"", ""))
        .collect(Collectors.joining());
  }

  private void rebuild() {
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    define(SUMS);
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "2")
  void aSupplementCreditsTheDifference(String id) {
    sale("1", "2027-01-05", "10.00");
    Entry wrong = sale(id, "2027-01-06", "91.00");
    assertEquals("101.00", billed(JANUARY));
    replace(wrong, "2027-01-06", "19.00");
    assertEquals("29.00", total(a));
    assertEquals(1, a.status(JANUARY).credits());
    assertEquals(2, a.status(JANUARY).unbilled());

    Statement supplement = a.close(JANUARY, true).statement();
    Line line = a.lines(supplement).get(0);
    assertEquals(List.of("-72.00", "19.00", "19.00", "1"), line.values());
    assertEquals(List.of(1L, 1L), List.of(line.entries(), line.credited()));
    assertEquals(Heading.CORRECTION_RULES, supplement.heading().rules());
    assertEquals("billed 2, voided 1", account(JANUARY));
    assertEquals(2, a.status(JANUARY).billed());
    List<Stamp> credited = new ArrayList<>();
    a.books().forEachCredit(supplement, "acme", one -> credited.add(one.row.stamp()));
    assertEquals(List.of(wrong.stamp()), credited);

    rebuild();
    assertEquals("29.00", total(a));
    assertFalse(a.close(JANUARY, true).created(), "it is credited once");
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals("[29.00, 14.50]", values("values=n,mean"));
    assertFalse(totals(a, "values=n,mean").containsKey("partial"));
    assertTrue(totals(a, "values=top").getBoolean("partial"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theVoidOfASkippedEntryLosesNoCredit(boolean hasId) {
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    define(SUMS.replace("'period'", "'filter':'n > 0','period'"));
    Entry skipped = sale(hasId ? "1" : null, "2027-01-05", 0);
    pass(Duration.ofMinutes(5));
    sale("1", "2027-01-20", 7);
    sale("1", "2027-01-20", 9);
    Entry unrelated = sale("2", "2027-01-21", 0);
    assertEquals("7", billed(JANUARY));
    cancel(skipped);
    erase(unrelated);

    StatementNode b = join("b");
    pass(Duration.ZERO);
    assertEquals(List.of(1, 1), List.of(conflictsAt(a), conflictsAt(b)));

    erase(skipped);
    StatementNode c = join("c");
    pass(Duration.ZERO);
    assertEquals(List.of(1, 1, 1), List.of(conflictsAt(a), conflictsAt(b), conflictsAt(c)));
  }

  @Test
  void theExpiryOfACorrectedSkippedEntryLosesNoCredit() {
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    define(SUMS.replace("'period'", "'filter':'n > 0','period'"));
    sale("1", "2027-01-20", 7);
    Entry skipped = sale(a, "use.b", "acme", null, "2027-01-05", 0);
    assertEquals("7", billed(JANUARY));
    pass(Duration.ofMinutes(5));
    replace(skipped, "2027-01-05", 2);
    expire("use.b");
    assertEquals(1, stored("use.b"));

    StatementNode b = join("b");
    pass(Duration.ZERO);
    assertEquals(List.of("9", "9"), List.of(total(a), total(b)));
    assertEquals("2", billed(JANUARY));
  }

  private static int conflictsAt(StatementNode node) {
    return totals(node, "values=n").getJsonObject("omitted").getInt("conflicts");
  }

  @Test
  void aVoidAloneMakesASupplementAndRetentionWaitsForIt() {
    sale("1", "2027-01-05", 1);
    Entry wrong = sale("2", "2027-01-06", 5);
    close(JANUARY);
    cancel(wrong);
    expire("use.a");
    assertEquals("1", total(a), "from the statement, less the pending credit");
    assertEquals("-5", billed(JANUARY));
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    assertEquals("1", total(a));
  }

  @Test
  void anEventMovesToAnotherPeriodAndKeyAlthoughItsOriginalExpiresInBetween() {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    correct(a, wrong, "bob", "2027-02-05", 8);
    assertEquals("-7", billed(JANUARY));
    expire("use.a");
    assertEquals("8", billed(FEBRUARY));
    assertEquals("[8]", values("values=n&by=key"));
  }

  @Test
  void correctionsBeforeTheClosingNeedNoCredit() {
    Entry wrong = sale("1", "2027-01-05", 7);
    Entry unreadable = sale("2", "2027-01-05", "'x'");
    replace(wrong, "2027-01-05", 8);
    cancel(wrong);
    replace(wrong, "2027-01-05", 9);
    replace(unreadable, "2027-01-05", 1);
    Summary summary = close(JANUARY);
    assertEquals(
        List.of("10", 0L),
        List.of(summary.figures().values().get(0), summary.figures().credited()));
    assertEquals("billed 2, voided 3", account(JANUARY));
    assertFalse(totals(a, "values=n").containsKey("omitted"));
  }

  @Test
  void aRejectedEntryOfAClosedPeriodIsSettled() {
    Entry unreadable = sale("2", "2027-01-05", "'x'");
    close(JANUARY);
    replace(unreadable, "2027-01-05", 4);
    assertEquals("4", billed(JANUARY));
    assertEquals("billed 1, voided 1", account(JANUARY));
    assertEquals(0, a.status(JANUARY).rejected());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void ofRivalCorrectionsTheLastWinsEvenIfTheOtherWasBilled(String id) {
    StatementNode b = join("b");
    Entry wrong = sale(id, "2027-01-05", 7);
    pass(Duration.ZERO);
    network.cutOff("b");
    replace(wrong, "2027-01-05", 8);
    corrected.clear();
    correct(b, wrong, "acme", "2027-01-05", 9);
    pass(Duration.ofMinutes(5));
    assertEquals("8", billed(JANUARY));
    network.reconnect("b");
    pass(Duration.ofMinutes(1));
    assertEquals(List.of("9", "9"), List.of(total(a), total(b)));
    assertEquals("1", billed(JANUARY));
    rebuild();
    assertEquals("9", total(a));
  }

  @Test
  void itCoversLaterCopiesButNotAnotherEventWithItsId() {
    Entry wrong = sale("1", "2027-01-05", 7);
    cancel(wrong);
    pass(Duration.ofMinutes(10));
    sale("1", "2027-01-05", 7);
    pass(Duration.ofMinutes(10));
    sale("1", "2027-01-09", 2);
    assertEquals("2", total(a));
    erase(wrong);
    assertEquals("2", total(a));
  }

  @Test
  void theErasureOfAReplacementDoesNotBringTheOriginalBack() {
    sale("0", "2027-01-05", 1);
    Entry wrong = sale("1", "2027-01-05", 7);
    correct(a, wrong, "bob", "2027-01-05", 7);
    a.advance();
    a.node.erase("bob");
    assertEquals("1", total(a));
    rebuild();
    assertEquals("1", total(a));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aReplacementIsNotBilledOnTopOfAnOriginalThatCannotBeCredited(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    replace(wrong, "2027-01-05", 8);
    assertEquals(0, close(JANUARY).figures().entries());
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    assertEquals("7", total(a));
  }

  private int omittedConflicts() {
    var omitted = totals(a, "values=n").getJsonObject("omitted");
    return omitted == null ? 0 : omitted.getInt("conflicts");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void neitherIsALaterReplacementWhateverElseWasCredited(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    Entry other = sale("2", "2027-01-05", 1);
    close(JANUARY);
    cancel(other);
    close(JANUARY);
    expire("use.a");
    replace(wrong, "2027-01-05", 8);
    replace(wrong, "2027-01-05", 9);
    assertEquals(0, close(JANUARY).figures().entries());
    assertEquals("7", total(a));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void neitherIsOneWhoseOriginalIsErasedBeforeTheSupplement(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    correct(a, wrong, "bob", "2027-01-05", 8);
    assertEquals("8", total(a));
    a.node.erase("acme");
    assertEquals(0, close(JANUARY).figures().entries());
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    assertEquals(1, omittedConflicts());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void neitherIsOneThatFollowsABilledReplacementWhichIsGone(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    correct(a, wrong, "bob", "2027-01-05", 8);
    close(JANUARY);
    a.node.erase("bob");
    replace(wrong, "2027-01-05", 9);
    assertEquals(0, close(JANUARY).figures().entries());
    assertEquals(1, omittedConflicts());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aReplacementIsBilledIfItsOriginalWasErasedUnbilled(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    sale("2", "2027-02-05", 1);
    close(FEBRUARY);
    correct(a, wrong, "bob", "2027-01-05", 8);
    a.advance();
    a.node.erase("acme");
    assertEquals("8", billed(JANUARY));
    correct(a, wrong, "bob", "2027-01-05", 9);
    assertEquals("1", billed(JANUARY));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void totalsReportAReplacementThatIsHeldBack(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    replace(wrong, "2027-02-05", 8);
    assertEquals("7", total(a));
    assertEquals(1, omittedConflicts());
    assertEquals("conflicts 1", account(FEBRUARY));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aVoidThatGetsNoCreditIsAConflictOfTheBilledPeriod(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    cancel(wrong);
    assertEquals(1, omittedConflicts());
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    pass(Duration.ofMinutes(2));
    assertEquals(1, stored("use.a"), "it waits for the supplement");
    assertEquals("conflicts 1", close(JANUARY).account().total().toString());
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    assertEquals("7", total(a));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void soIsOneWhoseOriginalIsErasedBeforeTheSupplement(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    cancel(wrong);
    assertEquals(0, omittedConflicts());
    erase(wrong);
    assertEquals("conflicts 1", close(JANUARY).account().total().toString());
    rebuild();
    assertEquals(1, omittedConflicts());
  }

  @ParameterizedTest
  @ValueSource(strings = {SUMS, "{'streams':'use.*','time':'/t','values':{'n':{'sum':'/n'}}}"})
  void otherContentStaysAConflictWithoutAStatementToo(String view) {
    define(view);
    replace(sale("1", "2027-01-05", 7), "2027-01-05", 8);
    a.advance();
    a.limit("use.a", RetentionLimits.NONE, new RetentionLimits(0, 1, 0));
    pass(Duration.ofMinutes(2));
    assertEquals(1, stored("use.a"));
    a.limit("use.a", RetentionLimits.NONE, RetentionLimits.NONE);
    sale("1", "2027-01-05", 6);
    assertEquals("8", total(a));
    assertEquals(1, omittedConflicts());
    if (view.equals(SUMS)) {
      assertEquals("8", billed(JANUARY));
    }
  }

  @Test
  void otherContentStaysAConflictOnceTheCorrectedOriginalHasExpired() {
    replace(sale("1", "2027-01-05", 7), "2027-01-05", 8);
    close(JANUARY);
    expire("use.a");
    sale("1", "2027-01-05", 6);
    assertEquals("8", total(a));
    assertEquals(1, omittedConflicts());
    assertEquals(0, close(JANUARY).figures().entries());
  }
}
