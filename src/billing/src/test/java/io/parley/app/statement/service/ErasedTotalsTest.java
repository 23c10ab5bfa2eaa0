package io.parley.app.statement.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.replica.Entry;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Totals that come from statements leave out what was erased, or say that they cannot. */
class ErasedTotalsTest extends SalesFixture {
  @Test
  void erasedCustomersStayOutOfTheTotalsWhenTheirPeriodExpires() {
    define(DATED);
    sale(a, "use.a", "by-key", null, "2027-01-05", 1);
    Entry single = sale(a, "use.a", "by-entry", null, "2027-01-05", 2);
    Entry oneOfTwo = sale(a, "use.b", "acme", null, "2027-01-05", 4);
    sale(a, "use.b", "acme", null, "2027-01-05", 8);
    sale(null, "2027-01-05", 16);
    close(JANUARY);
    a.node.erase("by-key");
    erase(single);
    expire("use.*");
    JsonObject totals = totals(a, "by=key,mail&values=n");
    assertFalse(totals.toString().contains("by-"), totals::toString);
    assertFalse(totals.containsKey("includesErased"));
    assertEquals("28", total(a));
    assertEquals(0, stored(oneOfTwo.stream()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void totalsFollowErasuresThatAForcedStatementHadNotHeardOf(boolean hasEntries) {
    StatementNode b = join("b");
    define(DATED);
    if (hasEntries) {
      b.node.append("other", null, null, "{}");
    }
    sale(a, "use.a", "by-key", null, "2027-01-05", 1);
    Entry single = sale(a, "use.a", "by-entry", null, "2027-01-05", 2);
    sale(a, "use.a", "back", null, "2027-01-05", 4);
    sale(null, "2027-01-05", 8);
    pass(Duration.ZERO);
    network.split(List.of(Set.of("b")));
    b.node.erase("by-key");
    b.node.erase("back");
    b.node.write(
        b.node
            .data
            .retention()
            .erasing(single.origin(), single.sequence(), "asked", null, state -> null));
    pass(Duration.ofSeconds(10));
    sale(a, "use.a", "back", null, "2027-01-05", 16);
    assertEquals("31", billed(JANUARY));
    network.split(List.of());
    pass(Duration.ZERO);
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals(List.of("28", "28"), List.of(total(a), total(b)));
    assertTrue(totals(a, "key=back&values=n").getBoolean("includesErased"));
    assertEquals(Set.of("items", "more"), totals(a, "key=acme&values=n").keySet());
  }

  @Test
  void totalsSayThatAnEntryWasErasedAfterItHadExpired() {
    define(DATED);
    Entry late = sale(a, "use.a", "late", null, "2027-01-05", 4);
    sale(null, "2027-01-05", 8);
    close(JANUARY);
    expire("use.a");
    erase(late);
    assertTrue(totals(a, "key=late&values=n").getBoolean("includesErased"));
    assertFalse(totals(a, "key=acme&values=n").containsKey("includesErased"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewNodeLeavesOutAConflictWhoseRivalWasErased(boolean rivalIsBilled) {
    StatementNode b = join("b");
    define(DATED);
    network.split(List.of(Set.of("b")));
    Entry rival = sale("1", "2027-02-01", 10);
    sale(b, "use.a", "acme", "1", "2027-01-31", 500);
    network.split(List.of());
    pass(Duration.ZERO);
    if (rivalIsBilled) {
      close(FEBRUARY);
    }
    assertEquals("conflicts 1", close(JANUARY).account().total().toString());
    sale(null, "2027-02-02", 1);
    erase(rival);
    StatementNode late = join("late");
    pass(Duration.ZERO);
    assertEquals(List.of("1", "1"), List.of(total(a), total(late)));
  }

  @Test
  void totalsSayThatAStatementStillIncludesAnErasedEntry() {
    define(DATED);
    Entry oneOfTwo = sale(null, "2027-01-05", 4);
    sale(null, "2027-01-05", 8);
    close(JANUARY);
    erase(oneOfTwo);
    assertEquals("8", total(a));
    expire("use.a");
    assertTrue(totals(a, "values=n").getBoolean("includesErased"));
  }
}
