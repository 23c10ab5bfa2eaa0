package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A period reports a corrected entry that has gone, even if no correction can be held back. */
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

  private void billInBothPeriods(String id, String newKey) {
    Entry wrong = sale(id, "2027-01-05", 7);
    assertEquals("7", billed(JANUARY));
    correct(wrong, newKey, "{'t':'2027-02-05T10:00:00Z','n':8}");
    assertEquals("8", billed(FEBRUARY));
    pass(Duration.ZERO);
  }

  private void overrun() {
    a.limit("use.a", RetentionLimits.NONE, A_SECOND);
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    a.limit("use.a", RetentionLimits.NONE, RetentionLimits.NONE);
  }

  private boolean totalsReportLoss() {
    return totals(a, "values=n").getJsonObject("omitted").getBoolean("expired");
  }

  private void rebuild() {
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    define(DATED);
  }

  @ParameterizedTest
  @CsvSource({"1,bob", ",bob", "1,acme", ",acme"})
  void aMovedEventThatIsErasedBeforeItsCreditIsOneConflictAtEveryNode(String id, String newKey) {
    StatementNode b = join("b");
    billInBothPeriods(id, newKey);
    a.node.erase("acme");
    pass(Duration.ZERO);
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    assertEquals(a.status(JANUARY).account(), b.status(JANUARY).account());
    assertEquals("conflicts 1", close(JANUARY).account().total().toString());
    pass(Duration.ZERO);
    assertFalse(a.close(JANUARY, true).created());
    rebuild();
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    assertEquals("billed 1", account(FEBRUARY));
  }

  @Test
  void aViewThatNeverHadTheOriginalFindsTheConflictByItsId() {
    billInBothPeriods("1", "bob");
    a.node.erase("acme");
    rebuild();
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    expire("use.a");
    assertEquals("conflicts 1", close(JANUARY).account().total().toString());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void anErasureAfterTheCreditIsNoConflict(String id) {
    billInBothPeriods(id, "bob");
    assertEquals("-7", billed(JANUARY));
    a.node.erase("acme");
    assertEquals("voided 1", account(JANUARY));
    rebuild();
    assertEquals("voided 1", account(JANUARY));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void aHardLimitThatTakesAMovedEventBeforeItsCreditReportsALoss(String id) {
    billInBothPeriods(id, "bob");
    overrun();
    assertEquals("billed 1, lost 1", account(JANUARY));
    assertTrue(totalsReportLoss());
    assertTrue(close(JANUARY).partial());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "1")
  void soDoesOneThatTakesABilledEventTogetherWithItsVoid(String id) {
    Entry wrong = sale(id, "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "acme", null);
    overrun();
    assertEquals("billed 1, lost 1", account(JANUARY));
    assertTrue(totalsReportLoss());
  }

  @Test
  void aVoidedEventThatNoStatementCouldListIsLostBecauseItsRetryCounts() {
    correct(sale("1", "2027-01-05", 7), "acme", null);
    overrun();
    sale("1", "2027-01-05", 7);
    assertEquals("unbilled 1, lost 1", account(JANUARY));
    assertTrue(totalsReportLoss());
    assertTrue(close(JANUARY).partial());
  }

  @Test
  void aLostReplacementOfTheSamePeriodCountsOnce() {
    Entry wrong = sale("1", "2027-01-05", 7);
    close(JANUARY);
    correct(wrong, "acme", "{'t':'2027-01-05T10:00:00Z','n':8}");
    overrun();
    assertEquals("billed 1, lost 1", account(JANUARY));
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
