package io.parley.node.sink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.local.LocalNetwork;
import io.parley.node.group.Skipped;
import io.parley.node.view.ViewNode;
import io.parley.persistence.Address;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.sink.Target;
import io.parley.view.EventTime;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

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
      a.put(SINK, "{'view':'v','sql':{'dataSource':'jdbc/dwh','table':'t'}}");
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
