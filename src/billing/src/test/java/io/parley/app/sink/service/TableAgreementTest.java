package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.Message;
import io.parley.app.sink.Target;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.app.view.EventTime;
import io.parley.app.view.SampleCopy;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.node.group.Skipped;
import io.parley.persistence.Address;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.StoreException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A view's table agrees with the view, or the sink says how it differs. */
class TableAgreementTest {
  @Nested
  class OnH2 extends Cases {
    @Override
    Warehouse open() {
      return Warehouse.inMemory();
    }
  }

  @Nested
  @ExtendWith(SharedPostgres.class)
  class OnPostgres extends Cases {
    @Override
    Warehouse open() throws SQLException {
      return new Warehouse(Address.postgres());
    }
  }

  abstract static class Cases {
    private static final String SINK = "dwh";
    private static final String VIEW =
        "{'streams':'sales','time':'/t','values':{'n':{'sum':'/n'}}}";

    private LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    private Path secrets;
    private Warehouse database;
    private SinkNode a;

    abstract Warehouse open() throws SQLException;

    @BeforeEach
    void start(@TempDir Path folder) throws SQLException {
      secrets = folder;
      database = open();
      a = new SinkNode("a", network, secrets, null, database.source);
      network.settle();
    }

    @AfterEach
    void close() {
      database.close();
    }

    private void define(String view) {
      a.node.define("v", view);
      a.put(SINK, "{'view':'v','park':true,'sql':{'dataSource':'jdbc/dwh','table':'t'}}");
      run(3);
    }

    private void run(int seconds) {
      SinkNode.run(network, seconds, List.of(a));
    }

    private Entry sell(String key, String id, int day, int amount) {
      return a.node.append(
          "sales", key, id, "{'t':'2027-01-0%sT10:00:00Z','n':%s}".formatted(day, amount));
    }

    private Entry sell(int amount) {
      return sell("k", "id" + amount, 1, amount);
    }

    private List<Integer> amounts() {
      return database.sql("SELECT `n` FROM `t` ORDER BY 1").stream().map(Integer::valueOf).toList();
    }

    private void erase(Entry entry) {
      a.node.write(
          a.node.data.retention().erasing(entry.origin(), entry.sequence(), "asked", null, null));
    }

    private void pause(boolean paused) {
      a.node.write(a.sinks.pausing(SINK, paused));
    }

    /** As with a dump of PostgreSQL, the node goes on with the versions that follow the dump. */
    private void restore(List<Changes> dump) {
      Object origin = a.node.state().current();
      network = new LocalNetwork(network.time() + 60_000_000, 2);
      ViewNode restored = ViewNode.restored("a", network, dump);
      a = new SinkNode(restored, network, secrets, null, database.source);
      network.settle();
      assertEquals(origin, a.node.state().current());
    }

    private void invoiceAll() {
      database.sql("ALTER TABLE `t` ADD invoiced BOOLEAN DEFAULT FALSE");
      database.sql("UPDATE `t` SET invoiced = TRUE");
      database.sql("CREATE TABLE notes (sale VARCHAR(128) REFERENCES `t` ON DELETE CASCADE)");
      database.sql("INSERT INTO notes SELECT `_id` FROM `t`");
    }

    private void assertInvoiced(int rows) {
      assertEquals(rows, database.sql("SELECT 1 FROM `t` WHERE invoiced").size());
      assertEquals(rows, database.sql("SELECT 1 FROM notes").size());
    }

    private void forgetIdsAfterTenSeconds() {
      a.node
          .data
          .wholeLog()
          .local()
          .identities()
          .policy()
          .retain(Duration.ofSeconds(10), VersionVector.EMPTY, VersionVector.EMPTY);
      run(3);
    }

    private void passIdRetention() {
      network.advanceTo(network.time() + 11_000_000);
    }

    private void expireUpTo(Entry last) {
      a.node.local.write(
          batch -> batch.write(stamp -> new ExpiryCell(stamp, "sales", EntryRef.of(last), null)));
    }

    private TableReport check() {
      return a.sinks.check(SINK).join();
    }

    /** Both now and after a rewind. */
    private void assertAgreesOn(Integer... amounts) {
      for (int i = 0; i < 2; i++) {
        run(3);
        assertEquals(List.of(amounts), amounts());
        assertTrue(check().agrees(), check().toString());
        a.rewind(SINK, "beginning");
      }
      run(3);
    }

    @Test
    void aReusedIdCountsAgainWhetherTheFirstExistsIsErasedOrHasExpired() {
      forgetIdsAfterTenSeconds();
      define(VIEW);
      pause(true);
      Entry first = sell("k", "1001", 1, 10);
      Entry repeat = sell("k", "1001", 1, 10);
      passIdRetention();
      sell("k", "1001", 2, 500);
      passIdRetention();
      Entry third = sell("k", "1001", 3, 600);
      sell("k", "1001", 4, 7);
      pause(false);
      assertAgreesOn(10, 500, 600);
      assertEquals(
          List.of(new Message(first, false).idInView()),
          database.sql("SELECT `_id` FROM `t` WHERE `n` = 10"));

      invoiceAll();
      erase(first);
      erase(repeat);
      assertAgreesOn(500, 600);
      assertInvoiced(2);

      // The conflict and the repeat count in the view now, but the table has their rivals.
      expireUpTo(third);
      passIdRetention();
      sell("k", "1001", 2, 500);
      passIdRetention();
      sell("k", "1001", 5, 800);
      run(3);
      assertEquals(List.of(500, 600, 800), amounts());
      assertEquals(2, check().expired());
    }

    @Test
    void withoutATimeARepeatAfterTheFirstHasExpiredIsOneRow() {
      forgetIdsAfterTenSeconds();
      define("{'streams':'sales','values':{'n':{'sum':'/n'}}}");
      Entry first = sell("k", "1001", 1, 5);
      run(3);
      expireUpTo(first);
      passIdRetention();
      sell("k", "1001", 2, 5);
      assertAgreesOn(5);
      passIdRetention();
      sell("k", "1001", 3, 6);
      assertAgreesOn(5, 6);
    }

    @Test
    void aConflictOfARejectedEntryGetsNoRowUntilThatIsErased() {
      define(VIEW);
      Entry rejected = a.node.append("sales", "k", "1001", "{'t':'2027-01-01T10:00:00Z'}");
      sell("k", "1001", 1, 5);
      assertAgreesOn();
      erase(rejected);
      a.rewind(SINK, "beginning");
      assertAgreesOn(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVerdictThatChangesWithoutANewEntryReachesTheTable(boolean restarts) {
      define(VIEW);
      a.node.append("sales", "ann", "1001", "{'t':'2027-01-01T10:00:00Z'}");
      sell("bob", "1001", 1, 5);
      run(3);
      assertEquals(List.of(), amounts());
      pause(true);
      a.node.erase("ann");
      run(3);
      if (restarts) {
        a.restart();
      }
      pause(false);
      run(8);
      assertEquals(List.of(5), amounts());
    }

    @Test
    void aTableOfAnEarlierReleaseLearnsWhatItHasLeftOut() {
      define(VIEW);
      sell("ann", "1001", 1, 4);
      sell("bob", "1001", 1, 5);
      run(3);
      database.sql("DELETE FROM `parley_sinks` WHERE target <> 't'");
      a.restart();
      run(3);
      a.node.erase("ann");
      a.restart();
      run(3);
      assertEquals(List.of(5), amounts());
    }

    @Test
    void aSinkWhoseReadsKeepFailingNamesTheCauseAndRecovers() {
      define(VIEW);
      sell(1);
      a.node.reading =
          () -> {
            throw new StoreException("the disk is broken", null);
          };
      run(3);
      assertEquals(List.of(), a.sinks.warnings());
      run(35);
      assertTrue(
          a.sinks.warnings().toString().contains("the disk is broken"),
          a.sinks.warnings().toString());
      a.node.reading = () -> {};
      assertEquals(SinkStatus.State.FAILING, a.sinks.status(SINK).state());
      run(3);
      assertEquals(SinkStatus.State.RUNNING, a.sinks.status(SINK).state());
      assertEquals(List.of(1), amounts());
    }

    @Test
    void aSiteMayReuseAnIdAtOnce() {
      define(VIEW);
      var from = SampleCopy.from("berlin", null).from();
      EntryAttributes attributes =
          new EntryAttributes("k", Identity.of("1001"), "site:berlin", null, null, from);
      for (int day : List.of(1, 2, 2)) {
        byte[] json =
            "{\"t\":\"2027-01-0%sT10:00:00Z\",\"n\":%s}".formatted(day, day).getBytes(UTF_8);
        a.node.local.write(
            batch -> batch.append(new NewEntry("sales", "application/json", json, attributes)));
      }
      assertAgreesOn(1, 2);
    }

    @Test
    void aCheckNamesDifferencesAndAllowsForExpiredParkedAndPendingEntries() {
      define(VIEW);
      database.sql("ALTER TABLE `t` ADD CHECK (`n` <> 13)");
      Entry oldest = sell(1);
      Entry deleted = sell(2);
      sell(3);
      sell(4);
      sell(13);
      run(3);
      expireUpTo(oldest);
      pause(true);
      sell(5);
      TableReport.Findings none = new TableReport.Findings(0, List.of());
      assertEquals(new TableReport(3, none, none, none, 1, 1, 1, 0), check());

      database.sql("DELETE FROM `t` WHERE `n` = 2");
      database.sql("UPDATE `t` SET `n` = 9 WHERE `n` = 3");
      database.sql("INSERT INTO `t` (`_id`) VALUES ('mine')");
      TableReport report = check();
      assertFalse(report.agrees());
      assertEquals(
          List.of(1L, 1L, 1L, 1L),
          List.of(
              report.matching(),
              report.missing().count(),
              report.extra().count(),
              report.different().count()));
      assertEquals(EntryRef.of(deleted), report.missing().examples().get(0).entry());
      assertEquals("mine", report.extra().examples().get(0).row());
      assertEquals(List.of("n"), report.different().examples().get(0).columns());

      database.sql("DROP TABLE `t`");
      assertEquals(3, check().missing().count());
      a.put("raw", "{'streams':'sales','park':true,'sql':{'dataSource':'jdbc/dwh','table':'raw'}}");
      assertThrows(InvalidInputException.class, () -> a.sinks.check("raw"));
    }

    @Test
    void aRewindMendsTheSinksColumnsAndLeavesTheOthers() {
      define(VIEW);
      sell(1);
      sell("k", null, 1, 2);
      run(3);
      invoiceAll();
      database.sql("UPDATE `t` SET `n` = 9 WHERE `n` = 2");
      a.rewind(SINK, "beginning");
      run(3);
      assertEquals(List.of(1, 2), amounts());
      assertInvoiced(2);
    }

    @Test
    void afterARestoreNewEntriesArriveAndLostRowsAreReportedUntilTheyComeAgain() {
      define(VIEW);
      sell(1);
      run(3);
      List<Changes> dump = List.copyOf(a.node.history);
      IntStream.rangeClosed(2, 9).forEach(this::sell);
      run(3);
      invoiceAll();
      restore(dump);
      Entry next = sell(10);
      run(3);
      assertEquals(10, amounts().size());
      assertEquals(new Target.Loss(8, false), a.sinks.status(SINK).loss());
      assertEquals(8, check().extra().count());
      assertEquals(5, check().extra().examples().size());
      assertTrue(a.sinks.warnings().get(0).contains("8 of its table's rows"));

      IntStream.rangeClosed(2, 9).forEach(this::sell);
      erase(next);
      run(8);
      assertEquals(IntStream.rangeClosed(1, 9).boxed().toList(), amounts());
      assertInvoiced(9);
      assertEquals(List.of(), a.sinks.warnings());
    }

    @Test
    void aRestoreIsNoticedAfterTheLogHasOvertakenTheCursor() {
      define(VIEW);
      sell(1);
      run(3);
      List<Changes> dump = List.copyOf(a.node.history);
      // Only the renewals of the lease move the cursor.
      run(30);
      restore(dump);
      IntStream.rangeClosed(2, 40).forEach(this::sell);
      run(3);
      assertEquals(40, amounts().size());
      assertEquals(List.of(), a.sinks.warnings());
    }

    @Test
    void erasuresAroundARestoreReachTheTableOrAreReported() {
      define(VIEW);
      sell("ann", "1", 1, 1);
      sell("bob", "2", 1, 2);
      run(3);
      List<Changes> dump = List.copyOf(a.node.history);
      IntStream.rangeClosed(3, 9).forEach(this::sell);
      a.node.erase("ann");
      run(3);
      restore(dump);
      pause(true);
      a.node.erase("bob");
      erase(sell(3));
      run(3);
      assertTrue(a.hasErased());
      assertEquals(List.of(4, 5, 6, 7, 8, 9), amounts());
      assertEquals(new Target.Loss(6, true), a.sinks.status(SINK).loss());
    }

    @Test
    void aRewindThatSkipsEntriesSaysSoUntilAnotherDeliversThem() {
      define(VIEW);
      sell(1);
      run(3);
      pause(true);
      Entry oldest = sell(2);
      sell(3);
      String start = EventTime.instant(sell(4).timestamp()).toString();
      assertEquals(2, a.rewind(SINK, start).getJsonObject("skipped").getInt("entries"));
      pause(false);
      run(3);
      assertEquals(List.of(1, 4), amounts());
      assertEquals(2, check().missing().count());
      sell(5);
      a.rewind(SINK, "now");
      run(3);
      assertEquals(new Skipped(3, true, oldest.timestamp()), a.sinks.status(SINK).skipped());

      assertFalse(a.rewind(SINK, "beginning").containsKey("skipped"));
      run(3);
      assertEquals(List.of(1, 2, 3, 4, 5), amounts());
      assertEquals(Skipped.NONE, a.sinks.status(SINK).skipped());
    }

    @Test
    void aTableThatIsDroppedAfterARewindFillsWhole() {
      define(VIEW);
      IntStream.rangeClosed(1, 5).forEach(this::sell);
      String start = EventTime.instant(sell(6).timestamp()).toString();
      run(3);
      a.rewind(SINK, start);
      run(3);
      database.sql("DROP TABLE `t`");
      run(10);
      assertEquals(List.of(1, 2, 3, 4, 5, 6), amounts());
      assertEquals(0, a.sinks.status(SINK).overrun());
    }
  }
}
