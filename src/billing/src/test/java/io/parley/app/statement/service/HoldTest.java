package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under plain retention, only a repeat expires before a final statement has read it. */
class HoldTest extends SalesFixture {
  @ParameterizedTest
  @CsvSource({"true, rejected", "false, rejected", "true, conflicts", "true, voided"})
  void anEntryThatDoesNotCountWaitsForAStatementAndIsThenKnownEverywhere(
      boolean late, String fate) {
    define(DATED);
    if (late) {
      sale("1", "2027-01-05", 10);
      close(JANUARY);
    }
    switch (fate) {
      case "rejected" -> sale("2", "2027-01-06", "'1,5'");
      case "conflicts" -> sale("1", "2027-01-05", 11);
      default -> takeBack(sale(null, "2027-01-06", 3));
    }
    expire("use.a");
    assertTrue(stored("use.a") > 0, "it waits");

    close(JANUARY);
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    StatementNode empty = join("empty");
    pass(Duration.ZERO);
    assertEquals((late ? "billed 1, " : "") + fate + " 1", account(JANUARY));
    assertEquals(a.status(JANUARY).account(), empty.status(JANUARY).account());
  }

  @Test
  void aLateRejectedEntryIsKeptUntilASupplementAcceptsIt() {
    define(DATED.replace("'period'", "'grace':'1h','period'"));
    sale("1", "2027-01-05", 10);
    close(JANUARY);
    sale("2", "2027-01-06", "'1,5'");
    expire("use.a");
    pass(Duration.ofDays(32));
    assertEquals(1, a.status(JANUARY).statements().size());
    assertEquals(1, stored("use.a"));
    close(JANUARY);
    pass(Duration.ofMinutes(2));
    assertEquals(2, a.status(JANUARY).statements().size());
    assertEquals(0, stored("use.a"));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "2")
  void aVoidHoldsItsEntryBeforeTheNextReview(String id) {
    define(DATED);
    sale("1", "2027-01-05", 1);
    Entry wrong = sale(id, "2027-01-05", 10);
    assertEquals("11", billed(JANUARY));
    pass(Duration.ofMinutes(2));

    takeBack(wrong);
    a.limit("use.a", A_SECOND, RetentionLimits.NONE);
    network.clean();
    assertEquals(2, stored("use.a"), "only the sale that nobody has corrected is gone");
    assertEquals("-10", billed(JANUARY));
    pass(Duration.ofMinutes(2));
    assertEquals(0, stored("use.a"));
    assertEquals("1", total(a));
  }

  private void takeBack(Entry event) {
    a.node.correct(Correction.of(event, IdWindow.EMPTY), event, "acme", null);
  }
}
