package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static io.parley.replica.RetentionLimits.NONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.Records;
import io.parley.app.statement.Summary;
import io.parley.app.view.Fate;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.SiteReports.Shortfall;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.stream.StatementStreams;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Totals, statements and a period's account tell the same story where features meet. */
class AgreementTest extends SalesFixture {
  @ParameterizedTest
  @ValueSource(strings = {"exists", "has expired", "is erased"})
  void aReusedIdCountsWhateverBecameOfTheFirstEntry(String first) {
    define(DATED);
    Entry old = sale("1001", "2027-01-05", 10);
    close(JANUARY);
    switch (first) {
      case "has expired" -> expire("use.a");
      case "is erased" -> erase(old);
      default -> {}
    }
    pass(Duration.ofDays(1));
    sale("1001", "2027-01-06", 500);
    assertEquals(first.equals("is erased") ? "500" : "510", total(a));
    Summary supplement = close(JANUARY);
    assertEquals("500", supplement.figures().values().get(0));
    assertEquals("billed 2", account(JANUARY));
  }

  @Test
  void aReuseCountsInAStatementWithSeveralListsOfIdentities() {
    define(DATED);
    sale("again", "2027-01-01", 1);
    pass(Duration.ofDays(1));
    sale("again", "2027-01-02", 1);
    byte[] json = "{\"t\":\"2027-01-20T10:00:00Z\",\"n\":1}".getBytes(UTF_8);
    a.node.local.write(
        batch ->
            IntStream.range(0, IdentityBlock.SIZE)
                .mapToObj(
                    i ->
                        batch.append(
                            new NewEntry(
                                "use.a",
                                "application/json",
                                json,
                                new EntryAttributes(null, Identity.of("id" + i), null))))
                .toList());
    Summary summary = close(JANUARY);
    assertEquals(IdentityBlock.SIZE + 2, summary.figures().entries());
    assertEquals(
        Optional.of(summary.heading()),
        a.books()
            .reader()
            .opening(a.books().chain().all().get(0))
            .map(one -> Records.read(one.payload(), Heading::parse)));
  }

  @Test
  void aSupplementWaitsForALateEntryThatOnlyAPeerHas() {
    StatementNode b = join("b");
    define(DATED);
    sale("1", "2027-01-05", 10);
    close(JANUARY);
    pass(Duration.ZERO);
    sale(b, "use.a", "acme", "2", "2027-01-06", 5);
    assertEquals("5", billed(JANUARY));
  }

  @Test
  void aChangedExportOfTheSameEventIsAConflictHoweverLateItComes() {
    define(DATED);
    sale("1", "2027-01-05", 10);
    close(JANUARY);
    expire("use.a");
    sale("1", "2027-01-05", 11);
    assertEquals("10", total(a));
    assertEquals("billed 1, conflicts 1", account(JANUARY));
    assertEquals("conflicts 1", close(JANUARY).account().total().toString());
    assertFalse(a.close(JANUARY, false).created());
  }

  @Test
  void aConflictStaysOneAfterItsBilledRivalInAnotherPeriodHasExpired() {
    StatementNode b = join("b");
    define(DATED);
    network.split(List.of(Set.of("b")));
    sale("1", "2027-01-31", 10);
    sale(b, "use.a", "acme", "1", "2027-02-01", 500);
    network.split(List.of());
    pass(Duration.ZERO);
    assertEquals("conflicts 1", account(FEBRUARY));
    assertEquals(1, totals(a, "from=2027-02-01").getJsonObject("omitted").getInt("conflicts"));
    assertEquals("10", billed(JANUARY));
    expire("use.a");
    StatementNode late = join("late");
    pass(Duration.ZERO);
    assertEquals(List.of("10", "10"), List.of(total(a), total(late)));
    assertEquals("conflicts 1", close(FEBRUARY).account().total().toString());
  }

  @Test
  void totalsKeepTheBilledCopyWhenAnEarlierRivalArrives() {
    StatementNode b = join("b");
    define(DATED);
    network.split(List.of(Set.of("b")));
    sale(b, "use.a", "acme", "1", "2027-01-05", 500);
    sale("1", "2027-01-05", 10);
    assertEquals("10", billed(JANUARY));
    network.split(List.of());
    pass(Duration.ZERO);
    assertEquals(List.of("10", "10"), List.of(total(a), total(b)));
    assertEquals("billed 1, conflicts 1", account(JANUARY));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutTimeABilledEventCountsOnceAfterItsEntryIsGone(boolean erased) {
    define(UNDATED);
    Entry first = sale("1", "2027-01-05", 5);
    assertEquals("5", billed("2027-03-01"));
    if (erased) {
      erase(first);
    } else {
      expire("use.a");
    }
    pass(Duration.ofDays(1));
    sale("1", "2027-01-05", 5);
    sale("2", "2027-01-05", 100);
    assertEquals(erased ? "100" : "105", total(a));
    assertEquals("unbilled 1, repeated 1", account("2027-03-02"));
    assertEquals("100", billed("2027-03-02"));
    pass(Duration.ofDays(1));
    sale("1", "2027-01-05", 7);
    assertEquals("7", billed("2027-03-03"));
  }

  @Test
  void entriesThatExpireWhileTheViewIsDeletedMakeTheirStatementPartial() {
    define(DATED);
    sale(null, "2027-01-05", 1);
    close(JANUARY);
    sale(null, "2027-02-05", 9);
    a.node.write(a.node.views.deleting(VIEW));
    expire("use.a");
    define(DATED);
    sale(null, "2027-02-06", 1);
    assertTrue(a.status(FEBRUARY).isPartial());
    assertTrue(totals(a, "from=2027-02-01").getJsonObject("omitted").getBoolean("expired"));
    Summary summary = close(FEBRUARY);
    assertTrue(summary.partial());
    assertFalse(summary.account().total().isKnown(Fate.LOST));
    assertFalse(a.status(JANUARY).isPartial());
  }

  @Test
  void aViewThatIsDefinedAgainBeforeAnythingElseExpiresLacksNothing() {
    define(DATED);
    sale(null, "2027-01-05", 1);
    close(JANUARY);
    expire("use.a");
    a.limit("use.a", NONE, NONE);
    sale(null, "2027-02-05", 9);
    a.node.write(a.node.views.deleting(VIEW));
    define(DATED);
    assertFalse(close(FEBRUARY).partial());
  }

  @Test
  void rejectedErasedAndLostEntriesAreCountedAfterTheyAreGone() {
    define(DATED);
    sale(a, "use.rejected", "acme", null, "2027-01-05", "'1,5'");
    assertEquals(
        1, totals(a, "from=2027-01-01&to=2027-02-01").getJsonObject("omitted").getInt("rejected"));
    assertFalse(totals(a, "from=2027-02-01").containsKey("omitted"));
    sale(a, "use.a", "gone", null, "2027-01-05", 2);
    sale(a, "use.limited", "acme", null, "2027-01-05", 4);
    sale(null, "2027-01-05", 8);
    a.advance();
    a.node.erase("gone");
    a.limit("use.limited", NONE, A_SECOND);
    a.limit("use.rejected", NONE, A_SECOND);
    pass(Duration.ofMinutes(2));
    assertEquals(List.of(0L, 0L), List.of(stored("use.rejected"), stored("use.limited")));
    a.restart();

    assertEquals("unbilled 1, rejected 1, erased 1, lost 1", account(JANUARY));
    Summary summary = close(JANUARY);
    assertEquals("billed 1, rejected 1, erased 1, lost 1", summary.account().total().toString());
    assertEquals(
        List.of(1L, 4L),
        List.of(summary.figures().rejected(), summary.account().total().received().orElseThrow()));
    assertTrue(summary.partial());
    assertFalse(close(FEBRUARY).partial());
    StatementNode late = join("late");
    pass(Duration.ZERO);
    assertEquals(a.status(JANUARY).account(), late.status(JANUARY).account());
  }

  @Test
  void aConflictThatAHardLimitTakesWithItsRivalIsNoRepeat() {
    StatementNode b = join("b");
    define(DATED);
    close(JANUARY);
    pass(Duration.ZERO);
    network.split(List.of(Set.of("b")));
    sale("1", "2027-01-05", 10);
    pass(Duration.ofSeconds(1));
    sale(b, "use.a", "acme", "1", "2027-01-05", 11);
    network.split(List.of());
    pass(Duration.ofMinutes(1));
    assertEquals("unbilled 1, conflicts 1", account(JANUARY));
    a.limit("use.a", NONE, A_SECOND);
    pass(Duration.ofMinutes(2));
    assertEquals("lost 2", account(JANUARY));
  }

  @Test
  void anEntryThatWasErasedBeforeTheViewReadItIsUnknownAndNotZero() {
    sale(a, "use.a", "gone", null, "2027-01-05", 2);
    sale(null, "2027-01-05", 8);
    a.node.erase("gone");
    pass(Duration.ZERO);
    define(DATED);
    assertEquals("unbilled 1, erased unknown", account(JANUARY));
  }

  @Test
  void whatASiteLosesAfterAForcedClosingMakesOnlyThatPeriodPartial() {
    List<SiteReports.Shortfall> lost = new ArrayList<>();
    long[] complete = {Long.MAX_VALUE};
    a.awaitSites(
        new SiteReports() {
          @Override
          public List<Sent> of(ViewDefinition view) {
            return List.of(new Sent("york", complete[0], complete[0] > 0, complete[0]));
          }

          @Override
          public List<Shortfall> shortfalls(ViewDefinition view) {
            return lost;
          }
        });
    define(DATED);
    assertFalse(close(JANUARY).partial());
    complete[0] = 0;
    assertEquals(List.of("site:york"), close(FEBRUARY).missing());
    pass(Duration.ofMinutes(1));
    lost.add(
        new SiteReports.Shortfall(
            "york",
            SiteReports.Cause.LOST,
            3,
            network.time(),
            network.time(),
            network.time(),
            false));
    complete[0] = Long.MAX_VALUE;

    assertEquals(
        List.of(false, true),
        List.of(a.status(JANUARY).isPartial(), a.status(FEBRUARY).isPartial()));
    assertEquals("lost unknown", a.status(FEBRUARY).account().of("york").toString());
    assertTrue(close(FEBRUARY).partial());
    assertFalse(a.close(FEBRUARY, false).created());
  }

  @Test
  void anEventInTheFarFutureHoldsOnlyItsOwnStreamAndIsReported() {
    define(DATED);
    sale(a, "use.b", "other", null, "9999-01-05", 1);
    sale(null, "2027-01-05", 2);
    close(JANUARY);
    expire("use.*");
    assertEquals(List.of(0L, 1L), List.of(stored("use.a"), stored("use.b")));
    assertTrue(a.statements.warnings().get(0).contains("period 9999-01 is over a year ahead"));
  }

  @Test
  void oneStreamsExpiryLeavesTheTotalsOfAnotherWhole() {
    define(DATED);
    sale(null, "2027-01-05", 2);
    sale(a, "use.b", "other", null, "2027-01-05", 1);
    close(JANUARY);
    expire("use.a");
    JsonObject other = totals(a, "stream=use.b&window=day");
    assertEquals(
        "{\"n\":\"1\",\"users\":\"1\"}",
        other.getJsonArray("items").getJsonObject(0).get("values").toString());
    assertEquals(Set.of("items", "more"), other.keySet());
    assertTrue(totals(a, "stream=use.a&window=day").getBoolean("partial"));
  }

  @Test
  void aUsersExpiredEntryInTheStatementsStreamBlocksNoClosing() {
    define(DATED);
    sale(null, "2027-01-05", 2);
    a.node.append(StatementStreams.of(VIEW), null, null, "{}");
    expire(StatementStreams.of(VIEW));
    a.limit(StatementStreams.of(VIEW), NONE, NONE);
    assertEquals("2", billed(JANUARY));
  }

  @Test
  void aViewCanBeDefinedAndClosedWhileTheBackgroundWorkIsUnderWay() {
    a.node.define("other", UNDATED.replace("'period'", "'grace':'1h','period'"));
    sale("1", "2027-01-05", 10);
    a.node.restored = network.time();
    a.restart();
    List<CompletableFuture<Statements.Closed>> closing = new ArrayList<>();
    a.node.meanwhile =
        () -> {
          a.node.meanwhile = () -> {};
          a.node.define(StatementNode.VIEW, DATED);
          closing.add(a.order(JANUARY, false));
        };
    // After a restore, the work writes a record between listing the views and reading the orders.
    a.statements.advance();
    assertEquals(1, closing.size());
    pass(Duration.ZERO);
    assertEquals(1, closing.get(0).join().statement().summary().figures().entries());
  }
}
