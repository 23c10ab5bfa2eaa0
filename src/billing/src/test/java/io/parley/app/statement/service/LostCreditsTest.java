package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.app.view.Correction;
import io.parley.app.view.service.ViewNode;
import io.parley.it.Tier;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.IdWindow;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A corrected event is never billed twice, and a credit that cannot be given stays listed. */
class LostCreditsTest extends SalesFixture {
  @BeforeEach
  void defineView() {
    define(DATED);
  }

  private void correct(Entry original, String key, String json) {
    Correction first = Correction.of(original, new IdWindow(60_000_000, Map.of()));
    a.node.correct(first, original, key, json);
    pass(Duration.ZERO);
  }

  private void overrun() {
    a.limit("use.a", RetentionLimits.NONE, A_SECOND);
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    a.limit("use.a", RetentionLimits.NONE, RetentionLimits.NONE);
  }

  private void rebuild() {
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    define(DATED);
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aHardLimitThatTakesABilledEventWithItsVoidLeavesAConflict(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "acme", null);
    overrun();
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    close(JANUARY);
    rebuild();
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    assertEquals(1, totals(a, "values=n").getJsonObject("omitted").getInt("conflicts"));
  }

  @ParameterizedTest
  @CsvSource({"1,false", ",false", "1,true", ",true"})
  void aMovedEventIsCreditedBeforeItIsBilledAgain(String id, boolean hardLimit) {
    Entry wrong = sale(id, "2027-01-05", 7);
    assertEquals("7", billed(JANUARY));
    correct(wrong, "bob", "{'t':'2027-02-05T10:00:00Z','n':8}");
    assertEquals(List.of("2027-01 -7", "2027-02 8"), issuedBy(FEBRUARY));
    if (hardLimit) {
      overrun();
    } else {
      a.node.erase("acme");
    }
    rebuild();
    assertEquals("voided 1", account(JANUARY));
    assertEquals("billed 1", account(FEBRUARY));
    assertEquals("8", total(a));
    assertFalse(a.close(JANUARY, true).created());
  }

  @Test
  @Tag(Tier.FULL)
  void manyCorrectionsAreRecheckedInTheBackground() {
    Entry wrong = sale(a, "use.a", "ann", "wrong", "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "ann", null);
    for (int i = 0; i < 2000; i++) {
      Entry undone = sale("id" + i, "2027-02-05", 1);
      a.node.correct(
          Correction.of(undone, new IdWindow(60_000_000, Map.of())), undone, "acme", null);
    }
    pass(Duration.ZERO);
    a.node.erase("ann");
    assertFalse(totals(a, "values=n").containsKey("omitted"));
    a.advance();
    assertEquals(1, totals(a, "values=n").getJsonObject("omitted").getInt("conflicts"));
  }

  private List<String> issuedBy(String period) {
    Statements.Closed closed = a.close(period, true);
    return Stream.concat(closed.supplements().stream(), Stream.of(closed.statement()))
        .map(one -> one.period().name() + " " + one.summary().figures().values().get(0))
        .toList();
  }

  private void exchangeEvents() {
    Entry first = sale("1", "2027-01-05", 7);
    Entry second = sale(a, "use.a", "zeta", "2", "2027-02-05", 100);
    close(JANUARY);
    close(FEBRUARY);
    correct(first, "bob", "{'t':'2027-02-05T10:00:00Z','n':8}");
    correct(second, "bob", "{'t':'2027-01-05T10:00:00Z','n':200}");
  }

  @Test
  void periodsThatHaveExchangedEventsBothGetASupplement() {
    exchangeEvents();
    assertEquals(List.of("2027-01 193", "2027-02 -92"), issuedBy(FEBRUARY));
  }

  private void failBetweenTheSupplements() {
    exchangeEvents();
    a.node.failing =
        changes ->
            changes.entries().stream()
                .anyMatch(
                    one ->
                        new String(one.payload(), StandardCharsets.UTF_8)
                            .contains("\"period\":\"2027-02\""));
    a.node.next = ViewNode.Failure.BEFORE_COMMIT;
    assertThrows(RuntimeException.class, () -> close(FEBRUARY));
    a.node.failing = null;
    pass(Duration.ZERO);
  }

  @Test
  void aCreditThatACrashHasLeftBehindComesWithTheNextClosing() {
    failBetweenTheSupplements();
    assertEquals(List.of("2027-02 -92", "2027-03 null"), issuedBy("2027-03"));
  }

  @Test
  void ifThatCreditIsErasedFirstItIsOneConflictAtEveryNode() {
    failBetweenTheSupplements();
    a.node.erase("zeta");
    StatementNode b = join("b");
    rebuild();
    assertEquals("billed 1, unbilled 1, conflicts 1", account(FEBRUARY));
    assertEquals(a.status(FEBRUARY).account(), b.status(FEBRUARY).account());
  }

  private int omittedConflicts(String query) {
    return totals(a, query).getJsonObject("omitted").getInt("conflicts");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void totalsCountTheLostCreditOfARejectedReplacementOnceAndForGood(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "bob", "{'t':'2027-01-05T10:00:00Z','n':'many'}");
    a.node.erase("acme");
    pass(Duration.ZERO);
    assertEquals("billed 1, rejected 1, conflicts 1", account(JANUARY));
    assertEquals(1, omittedConflicts("values=n"));
    assertFalse(totals(a, "from=2027-02-01").containsKey("omitted"));
    close(JANUARY);
    rebuild();
    assertEquals("billed 1, rejected 1, conflicts 1", account(JANUARY));
    assertEquals(1, omittedConflicts("to=2027-02-01"));
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals("billed 1, rejected 1, conflicts 1", account(JANUARY));
    assertEquals(1, omittedConflicts("values=n"));
  }

  @ParameterizedTest
  @CsvSource({"8, lost 1", "true, voided 1"})
  void aLostReplacementStaysInTheAccountWhenALaterOneTakesOverItsConflict(
      String amount, String fate) {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "acme", "{'t':'2027-02-05T10:00:00Z','n':%s}".formatted(amount));
    overrun();
    assertEquals("conflicts 1", account(FEBRUARY));
    correct(wrong, "acme", "{'t':'2027-01-05T10:00:00Z','n':9}");
    assertEquals(fate, account(FEBRUARY));
    rebuild();
    assertEquals(fate, account(FEBRUARY));
    assertEquals("billed 1, conflicts 1", account(JANUARY));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aReplacementWhoseOriginalIsErasedBeforeAnyClosingStaysAConflict(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "bob", "{'t':'2027-02-05T10:00:00Z','n':8}");
    a.node.erase("acme");
    assertEquals("conflicts 1", close(FEBRUARY).account().total().toString());
    expire("use.a");
    assertEquals(0, stored("use.a"));
    rebuild();
    assertEquals("billed 1", account(JANUARY));
    assertEquals(1, totals(a, "values=n").getJsonObject("omitted").getInt("conflicts"));
  }

  @Test
  void aVoidOutlastsAHardLimitSoThatARetryIsNotBilled() {
    correct(sale("1", "2027-01-05", 7), "acme", null);
    overrun();
    rebuild();
    sale("1", "2027-01-05", 7);
    assertEquals("voided 2", account(JANUARY));
    assertEquals(0, close(JANUARY).figures().entries());
  }

  @Test
  void aLostReplacementOfTheSamePeriodCountsOnce() {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "acme", "{'t':'2027-01-05T10:00:00Z','n':8}");
    overrun();
    assertEquals("billed 1, conflicts 1", account(JANUARY));
  }

  @Test
  void aRivalThatWasNeverBilledLosesNoCredit() {
    Entry wrong = sale("1", "2027-01-05", 7);
    pass(Duration.ofMinutes(10));
    sale(a, "use.a", "bob", "1", "2027-01-05", 9);
    close(JANUARY);
    correct(wrong, "acme", null);
    a.node.erase("bob");
    assertEquals("-7", billed(JANUARY));
    assertEquals("conflicts 1, voided 1", account(JANUARY));
  }

  @ParameterizedTest
  @CsvSource({"true,0", "false,1"})
  void aRivalThatIsGoneIsReplacedOnlyIfNothingOfItsEventIsBilled(boolean replaced, long entries) {
    Entry wrong = sale("1", "2027-01-05", 7);
    pass(Duration.ofMinutes(10));
    Entry rival = sale("1", "2027-01-05", 9);
    correct(wrong, "acme", replaced ? "{'t':'2027-01-05T10:00:00Z','n':8}" : null);
    close(JANUARY);
    expire("use.a");
    assertEquals(0, stored("use.a"));
    correct(rival, "acme", "{'t':'2027-01-05T10:00:00Z','n':10}");
    assertEquals(entries, close(JANUARY).figures().entries());
  }

  @Test
  void anExpiredConflictIsNotReplacedOnTopOfTheBilledSale() {
    sale("1", "2027-01-05", 7);
    pass(Duration.ofMinutes(10));
    Entry conflict = sale("1", "2027-01-05", 9);
    close(JANUARY);
    expire("use.a");
    assertEquals(0, stored("use.a"));
    correct(conflict, "acme", "{'t':'2027-01-07T10:00:00Z','n':10}");
    assertEquals(0, close(JANUARY).figures().entries());
    assertEquals("7", total(a));
    assertEquals("billed 1, conflicts 2", account(JANUARY));
  }

  @Test
  void aReusedIdThatWasLostUnbilledIsStillReplaced() {
    sale("1", "2027-01-05", 7);
    close(JANUARY);
    pass(Duration.ofMinutes(10));
    Entry other = sale("1", "2027-01-06", 9);
    overrun();
    correct(other, "acme", "{'t':'2027-01-06T10:00:00Z','n':10}");
    assertEquals("10", billed(JANUARY));
  }

  @Test
  void aVoidedRivalThatIsGoneIsNotReplacedOnTopOfTheBilledSale() {
    sale("1", "2027-01-05", 7);
    close(JANUARY);
    expire("use.a");
    Entry rival = sale("1", "2027-01-05", 9);
    correct(rival, "acme", null);
    close(JANUARY);
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    correct(rival, "acme", "{'t':'2027-01-05T10:00:00Z','n':10}");
    assertEquals("7", total(a));
  }

  @Test
  void aVoidedEventOfAPeriodThatIsNeverBilledIsNoLoss() {
    define(DATED.replace("'period'", "'since':'2027-02','period'"));
    correct(sale("1", "2027-01-05", 7), "acme", null);
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals("voided 1", account(JANUARY));
  }

  @Test
  void retentionKeepsALateVoidedEventUntilASupplementListsIt() {
    sale("0", "2027-01-05", 1);
    close(JANUARY);
    correct(sale("1", "2027-01-05", 7), "acme", null);
    expire("use.a");
    close(JANUARY);
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    sale("1", "2027-01-05", 7);
    assertEquals("1", total(a));
  }

  @Test
  void withAGraceThatSupplementIsMadeByItself() {
    define(DATED.replace("'period'", "'grace':'PT1H','period'"));
    sale("0", "2027-01-05", 1);
    close(JANUARY);
    correct(sale("1", "2027-01-05", 7), "acme", null);
    expire("use.a");
    assertEquals(2, stored("use.a"));
    pass(Duration.ofDays(32));
    pass(Duration.ofMinutes(2));
    assertEquals(2, a.status(JANUARY).statements().size());
    assertEquals(0, stored("use.a"));
  }
}
