package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.view.Correction;
import io.parley.it.support.JsonText;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.IdWindow;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Totals and closings that would leave something out. */
@NullMarked
class IncompleteTest extends SalesFixture {
  private static final String WITH_GRACE = DATED.replace("'period'", "'grace':'P1D','period'");
  private static final String WITHOUT_PERIODS = DATED.replace("'period':'month',", "");

  private String whole(String query) {
    JsonObject page = wholeTotals(a, query);
    assertFalse(page.containsKey("partial"));
    return page.getJsonArray("items").getJsonObject(0).getJsonObject("values").getString("n");
  }

  private void assertRefused(String query, String why) {
    RequestException refusal = assertThrows(RequestException.class, () -> wholeTotals(a, query));
    assertEquals(ProblemKind.INCOMPLETE, refusal.kind());
    assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal.getMessage());
    assertTrue(totals(a, query).getBoolean("partial"));
  }

  private void assertNotClosed(String period, String why) {
    int before = statements(period);
    String refusal =
        assertThrows(IncompleteException.class, () -> a.closeWhole(period, true)).getMessage();
    assertTrue(String.valueOf(refusal).contains(why), refusal);
    assertEquals(before, statements(period));

    LinkReads all = new LinkReads(a, EntryFilter.ALL, null);
    for (String preview : List.of("unbilled/", "unbilled.csv/")) {
      assertTrue(all.text(preview + period).startsWith("409 " + refusal));
    }
    assertTrue(
        JsonText.object(all.text("unbilled/" + period + "?partial=true")).getBoolean("partial"));
    JsonObject status = JsonText.object(all.text("period/" + period));
    assertEquals(refusal, status.getString("omission"));
    assertTrue(status.getJsonObject("unbilledValues").isNull("n"));
  }

  private int statements(String period) {
    return a.status(period).statements().size();
  }

  @Test
  void anUnreadableAmountRefusesOnlyTheTotalsThatItMayBelongTo() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    sale("2", "2027-01-06", "'n/a'");
    sale("3", "2027-02-06", 7);
    sale(a, "use.a", "globex", "4", "2027-01-07", 11);
    assertRefused("values=n", "1 entry that the view cannot read");
    assertRefused("key=acme", "cannot read");
    assertEquals("23", total(a));
    assertEquals("7", whole("from=2027-02-01"));
    assertEquals("11", whole("key=globex"));

    a.node.append("use.a", null, "5", "{'t':'soon','n':1}");
    assertRefused("from=2027-02-01", "cannot read");
    assertRefused("key=globex", "cannot read");
  }

  @Test
  void aConflictRefusesTotalsAndClosings() {
    StatementNode b = join("b");
    define(DATED);
    sale("1", "2027-01-05", 5);
    sale(b, "use.a", "acme", "1", "2027-01-05", 6);
    pass(Duration.ZERO);
    assertRefused("values=n", "1 entry in conflict");
    assertNotClosed(JANUARY, "1 entry in conflict");
  }

  @Test
  void expiredEntriesRefuseTheTotalsOfTheirTime() {
    define(WITHOUT_PERIODS);
    sale("1", "2027-01-05", 5);
    expire("use.a");
    sale(a, "use.b", "acme", "2", "2027-03-05", 7);
    assertRefused("values=n", "expired");
    assertEquals("7", whole("from=2027-03-02"));
  }

  @Test
  void statementsKeepTotalsWholeAfterTheirEntriesHaveExpired() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    a.closeWhole(JANUARY, false);
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals("5", whole("values=n"));
    assertRefused("values=n&window=day", "expired");
  }

  @Test
  void anErasedEntryThatAStatementStillIncludesRefusesTheTotals() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    Entry erased = sale("2", "2027-01-06", 7);
    a.closeWhole(JANUARY, false);
    erase(erased);
    assertEquals("5", whole("values=n"));
    expire("use.a");
    assertRefused("values=n", "erased since");
  }

  @Test
  void anUnreadErasureRefusesTheTotalsOnlyIfARivalOfACorrectedEntryCounts() {
    Entry original = sale("1", "2027-01-05", 5);
    sale(a, "use.a", "globex", "2", "2027-01-05", 7);
    a.node.correct(Correction.of(original, IdWindow.EMPTY), original, "acme", null);
    a.node.write(a.node.data.retention().erasingKey("acme", null, "asked", null));
    pass(Duration.ofMinutes(5));
    define(WITHOUT_PERIODS);
    assertEquals("7", whole("values=n"));
    sale(a, "use.a", "globex", "1", "2027-01-05", 6);
    assertRefused("values=n", "voided");
  }

  @Test
  void erasingABilledCustomerBeforeTheExpiryRefusesNothingEvenAtANewNode() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    sale(a, "use.a", "globex", "2", "2027-01-06", 7);
    a.closeWhole(JANUARY, false);
    a.node.write(a.node.data.retention().erasingKey("globex", null, "asked", null));
    expire("use.a");
    StatementNode b = join("b");
    pass(Duration.ZERO);
    sale(b, "use.a", "acme", "3", "2027-01-07", 1);
    assertTrue(b.closeWhole(JANUARY, false).created());
    pass(Duration.ofMinutes(2));
    assertEquals("6", whole("values=n"));
    assertEquals(wholeTotals(a, "values=n"), wholeTotals(b, "values=n"));
  }

  @Test
  void anErasureAloneRefusesNothing() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    erase(sale("2", "2027-01-06", 7));
    assertEquals("5", whole("values=n"));
    assertTrue(a.closeWhole(JANUARY, false).created());
  }

  @Test
  void aPeriodWaitsUntilItsEntriesAreMendedWhileOthersClose() {
    sale("1", "2027-01-05", 5);
    Entry unreadable = sale("2", "2027-01-06", "'n/a'");
    sale("3", "2027-02-06", 7);
    define(WITH_GRACE);
    pass(Duration.ofDays(3));
    assertEquals(List.of(0, 1), List.of(statements(JANUARY), statements(FEBRUARY)));
    assertTrue(a.statements.warnings().toString().contains("2027-01 would leave out 1 entry"));
    assertNotClosed(JANUARY, "cannot read");

    erase(unreadable);
    pass(Duration.ofMinutes(2));
    assertEquals(1, statements(JANUARY));
    assertEquals(List.of(), a.statements.warnings());
  }

  @Test
  void whatAStatementHasAcceptedHoldsNoSupplement() {
    define(DATED);
    sale("1", "2027-01-06", "'n/a'");
    assertEquals(1, close(JANUARY).figures().rejected());
    assertFalse(a.closeWhole(JANUARY, false).created());
    sale("2", "2027-01-07", 5);
    assertTrue(a.closeWhole(JANUARY, false).created());
    sale("3", "2027-01-08", "'n/a'");
    assertNotClosed(JANUARY, "1 entry that");
  }

  @Test
  void aLinksPreviewIsRefusedOnlyForItsOwnEntries() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    sale("2", "2027-01-06", "'n/a'");
    sale(a, "use.a", "globex", "3", "2027-01-07", 11);
    LinkReads acme = LinkReads.of(a, "acme", "");
    assertTrue(acme.text("unbilled/2027-01").startsWith("409 "));
    assertEquals("5", acme.items("unbilled/2027-01?partial=true", "values/n"));
    assertTrue(acme.text("unbilled.csv/2027-01?partial=true").contains(",unbilled-partial,"));
    assertEquals("11", LinkReads.of(a, "globex", "").items("unbilled/2027-01", "values/n"));

    close(JANUARY);
    sale("4", "2027-01-08", 2);
    assertEquals("2", acme.items("unbilled/2027-01", "values/n"));
  }

  @Test
  void anUnreadableTimeHoldsThePeriodsThatHadBegun() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    a.node.append("use.a", "acme", "2", "{'t':'soon','n':1}");
    assertNotClosed(JANUARY, "cannot read");
    assertTrue(a.closeWhole("2027-04", true).created());
  }

  @Test
  void lostEntriesHoldAClosing() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    a.limit("use.a", RetentionLimits.NONE, A_SECOND);
    pass(Duration.ofMinutes(2));
    assertRefused("values=n", "were lost");
    assertNotClosed(JANUARY, "were lost");
  }

  @Test
  void deadLettersRefuseTotalsAndClosingsOfTheirTime() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    sale("2", "2027-02-05", 7);
    byte[] progress =
        "{\"completeUntil\":\"2027-03-01T00:00:00Z\",\"lastUnaccounted\":\"2027-01-09T00:00:00Z\"}"
            .getBytes(UTF_8);
    a.node.local.write(batch -> batch.put("producers/use.a", "application/json", progress));
    assertRefused("values=n", "dead letters");
    assertNotClosed(JANUARY, "dead letters");
    assertEquals("7", whole("from=2027-02-01"));
    assertTrue(a.closeWhole(FEBRUARY, false).created());
  }

  @Test
  void deadLettersAreFoundAmongManyStreamsAndInOneWithoutEntries() {
    define(DATED);
    for (int i = 100; i < 250; i++) {
      sale(a, "use.s" + i, "acme", "1", "2027-01-05", 1);
      report("use.s" + i, 0);
    }
    report("other", 1);
    report("not a stream/..", 1);
    assertEquals("150", whole("values=n"));
    for (String stream : List.of("use.s100", "use.s249", "use.without-entries")) {
      report(stream, 1);
      assertRefused("values=n", "dead letters");
      assertNotClosed(JANUARY, "dead letters");
      report(stream, 0);
    }
  }

  private void report(String stream, int deadLetters) {
    byte[] progress =
        "{\"completeUntil\":\"2027-03-01T00:00:00Z\",\"deadLetters\":%d}"
            .formatted(deadLetters)
            .getBytes(UTF_8);
    a.node.local.write(batch -> batch.put("producers/" + stream, "application/json", progress));
  }

  @Test
  void anUnreadLossRefusesTheTotalsOfClosedPeriodsUntilAClosingAcceptsIt() {
    define(DATED);
    sale("1", "2027-01-05", 5);
    a.closeWhole(JANUARY, false);
    a.node.write(a.node.views.deleting(VIEW));
    sale("2", "2027-01-06", 7);
    expire("use.a");
    define(DATED);
    String january = "values=n&from=2027-01-01&to=2027-02-01";
    assertRefused(january, "were lost");

    assertNotClosed("2027-03", "were lost");
    close("2027-03");
    assertEquals("5", whole(january));
  }
}
