package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.RegisterHead;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Usage;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index of expiry times follows the cells. */
class ExpiringCellsTest {
  @TempDir Path folder;
  private Database database;
  private JpaStore store;
  private Replica replica;

  Database create() throws SQLException {
    return Database.h2(folder);
  }

  @BeforeEach
  void open() throws SQLException {
    database = create();
    store = database.store();
    replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void expiredRegistersLeaveNoRows() throws SQLException {
    Replicas.write(
        replica,
        batch -> {
          for (int i = 0; i < 400; i++) {
            batch.put("r" + i, "text/plain", new byte[1], 10 + i % 2);
          }
        });
    assertEquals(List.of(), expired(9, 300));
    assertEquals(200, expired(10, 300).size());
    for (int expected : List.of(300, 100)) {
      List<NamedCell> due = store.expiredCells(11, 300);
      assertEquals(expected, due.size());
      Replicas.write(replica, batch -> due.forEach(cell -> CellKinds.expire(cell, batch)));
    }
    assertEquals(List.of(403L, 404L), tombstones(402, 404, 9));
    List<NamedCell> all = store.tombstones(replica.state().current(), 0, 800, 1000);
    Replicas.write(replica, batch -> all.forEach(batch.pruner()::purge));
    assertEquals(0, rows("parley_cell") + rows("parley_expiry"));
    assertEquals(Usage.NONE, replica.state().usage());
  }

  @Test
  void renewalsReplaysAndTruncationKeepTheIndex() throws SQLException {
    List.of("kept", "renewed", "deleted").forEach(name -> put(name, 10));
    put("kept", 0);
    Replicas.write(replica, batch -> batch.delete("deleted"));
    put("renewed", 20);
    OriginState before = replica.state().of(replica.state().current());
    put("last", 30);
    if (database.pool().getJdbcUrl().startsWith("jdbc:h2")) {
      database.crash();
    }
    replica.reload();
    assertEquals(List.of("renewed", "last"), expired(30, 9));
    assertEquals(
        List.of(0L, 30L),
        new NamedCellReader(store).registers(20, "", "", 9).map(RegisterHead::expires).items());
    Replicas.write(replica, batch -> batch.startIncarnation(2));
    replica.truncate(before.origin(), before.version(), before.timestamp());
    assertEquals(1, rows("parley_expiry"));
  }

  @Test
  void damagedRowsBlockNoOthers() {
    put("damaged", 10);
    put("later", 99);
    put("due", 20);
    Replicas.write(replica, batch -> List.of("x", "y").forEach(batch::delete));
    store.relieve();
    database.execute("update parley_expiry set expires = 5 where expires = 99");
    database.execute("update parley_cell set stamp = 1 where name in ('damaged', 'x')");
    assertEquals(List.of("due"), expired(20, 1));
    assertEquals(List.of(5L), tombstones(0, 5, 1));
    assertEquals(2, store.suspects().take().size());
  }

  @Test
  void aRepairIndexesItsCells() {
    put("r", 10);
    List<NamedCell> copy = List.copyOf(store.expiredCells(10, 1));
    for (String damage :
        List.of("delete from parley_cell", "update parley_expiry set expires = 99")) {
      database.execute(damage);
      new JpaRepairStore(store).rewrite(new RepairStore.Rewrite(List.of(), copy, List.of()));
      assertEquals(List.of("r"), expired(10, 1), damage);
    }
  }

  private void put(String name, long expires) {
    Replicas.write(replica, batch -> batch.put(name, "text/plain", new byte[1], expires));
  }

  private List<String> expired(long time, int max) {
    return store.expiredCells(time, max).stream().map(NamedCell::name).toList();
  }

  private List<Long> tombstones(long after, long upTo, int max) {
    return store.tombstones(replica.state().current(), after, upTo, max).stream()
        .map(NamedCell::version)
        .toList();
  }

  private long rows(String table) throws SQLException {
    try (var connection = database.connection();
        var statement = connection.createStatement();
        var result = statement.executeQuery("select count(*) from " + table)) {
      result.next();
      return result.getLong(1);
    }
  }
}
