package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoint;
import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.MerkleTree;
import io.parley.merkle.SetHash;
import io.parley.persistence.log.TileRow;
import io.parley.persistence.schema.Migration;
import io.parley.replica.Cell;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationTest {
  @TempDir Path folder;

  /** A new, empty database. */
  Address address() throws SQLException {
    return Address.h2(folder);
  }

  @Test
  void everyScriptOfTheFolderIsNamed() throws IOException {
    try (var files = Files.list(Path.of("src/node/src/main/resources/db/migration"))) {
      assertEquals(
          Set.copyOf(Migration.SCRIPTS),
          files.map(file -> file.getFileName().toString()).collect(Collectors.toSet()));
    }
  }

  @Test
  void itLeavesOtherTablesAlonePrefixesItsOwnAndRunsTwice() throws SQLException {
    try (var pool = Database.pool(address());
        Connection connection = pool.getConnection();
        var statement = connection.createStatement()) {
      statement.execute("create table other (id integer)");
      Migration.run(pool);
      Migration.run(pool);
      Set<String> tables = new HashSet<>();
      try (var result =
          statement.executeQuery(
              "select table_name from information_schema.tables where upper(table_schema) ="
                  + " 'PUBLIC'")) {
        while (result.next()) {
          tables.add(result.getString(1).toLowerCase(Locale.ROOT));
        }
      }
      assertTrue(tables.remove("other"));
      assertTrue(tables.contains(Migration.TABLE));
      assertTrue(tables.stream().allMatch(table -> table.startsWith("parley_")), tables::toString);
    }
  }

  @Test
  void theOldRowsOfViewsAreDroppedAndWiped() throws SQLException {
    try (var pool = Database.pool(address());
        Connection connection = pool.getConnection();
        var statement = connection.createStatement()) {
      Migration.run(pool, "23");
      insert(connection, new String[] {"parley_view_row", "id=hex:01", "content=hex:02"});
      Migration.run(pool);
      try (var mark =
          statement.executeQuery("select 1 from parley_setting where name = 'wipe.files'")) {
        assertTrue(mark.next());
      }
      assertThrows(SQLException.class, () -> statement.execute("select 1 from parley_view_row"));
    }
  }

  @Test
  void aSchemaOfANewerVersionIsRefused() throws SQLException {
    try (var pool = Database.pool(address());
        Connection connection = pool.getConnection();
        var statement = connection.createStatement()) {
      Migration.run(pool);
      statement.execute(
          "update \""
              + Migration.TABLE
              + "\" set \"version\" = '99', \"script\" = 'V99__newer.sql' where \"version\" in"
              + " ('3', '4', '5', '6')");
      FlywayException e = assertThrows(FlywayException.class, () -> Migration.run(pool));
      assertTrue(e.getMessage().contains("99"), e.getMessage());
    }
  }

  @Test
  void peersThatOnlyTheMembershipKnewAreToldFromThoseThatWereRegistered() throws SQLException {
    try (var pool = Database.pool(address());
        Connection connection = pool.getConnection();
        var statement = connection.createStatement()) {
      Migration.run(pool, "2");
      for (String sql :
          List.of(
              "insert into parley_peer values ('a', 'REGISTERED', 'h:1')",
              "insert into parley_peer values ('b', 'REGISTERED', null)",
              "insert into parley_peer values ('c', 'REMOVED', null)")) {
        statement.execute(sql);
      }
      Migration.run(pool);
      List<String> states = new ArrayList<>();
      try (var result =
          statement.executeQuery("select node, state, changed from parley_peer order by node")) {
        while (result.next()) {
          states.add(result.getString(1) + result.getString(2) + result.getLong(3));
        }
      }
      assertEquals(List.of("aMEMBER0", "bREGISTERED0", "cREMOVED0"), states);
    }
  }

  /** {@code schema-6.tsv}: a database of the last release that had that schema, row by row. */
  @Test
  void whatAnOlderReleaseWroteIsThereAndHashedAnew() throws Exception {
    Address address = address();
    try (var pool = Database.pool(address);
        Connection connection = pool.getConnection()) {
      Migration.run(pool, "6");
      for (String row : Files.readAllLines(Path.of("src/test/resources/data/schema-6.tsv"))) {
        insert(connection, row.split("\t", -1));
      }
      // Simulate a migration that was killed at its end, then one that failed.
      Migration.run(pool, "8");
      try (var statement = connection.createStatement()) {
        String history = '"' + Migration.TABLE + '"';
        statement.execute("delete from " + history + " where \"version\" = '8'");
        Migration.run(pool, "8");
        statement.execute("update " + history + " set \"success\" = false where \"version\" = '8'");
      }
    }
    try (Database database = Database.at(address)) {
      JpaStore store = database.store();
      Replica replica = Replica.open("n1", store, 99, Replicas.MAX_AHEAD, new SplittableRandom(1));
      ReplicaState state = replica.state();
      assertEquals(new Origin("n1", 7), state.current());
      assertEquals(71, state.entries());
      assertEquals(5, state.usage().names());
      for (OriginState origin : state.origins().values()) {
        Frontier log = Frontier.empty();
        SetHash.Accumulator hash = SetHash.empty().accumulate();
        long bytes = 0;
        for (Cell cell : store.cells(origin.origin(), 0, 1_000, 1_000, Long.MAX_VALUE)) {
          bytes += cell.usage().bytes();
          if (cell instanceof Entry) {
            log = log.append(MerkleTree.leafHash(cell.canonical()));
          } else if (((NamedCell) cell).live()) {
            hash.add(cell.canonical());
          }
        }
        assertEquals(log, origin.log());
        assertEquals(hash.toSetHash(), origin.cells());
        assertEquals(bytes, origin.usage().bytes());
      }
      assertEquals(
          BigInteger.valueOf(6),
          Counters.of("visits", store.named(CounterCell.KIND, "visits"), state).value());
      assertArrayEquals(
          "new".getBytes(StandardCharsets.US_ASCII),
          store.only(RegisterCell.KIND, "motd").orElseThrow().value());
      assertTrue(store.only(RegisterCell.KIND, "gone").orElseThrow().deleted());
      assertEquals(0, store.only(RegisterCell.KIND, "ä/😀").orElseThrow().value().length);
      assertTrue(Checkpoint.of(state.checkpoints(), "done").orElseThrow().complete());
      assertTrue(Checkpoint.of(state.checkpoints(), "aborted").isPresent());
      assertTrue(Checkpoint.of(state.checkpoints(), "removed").isEmpty());
    }
  }

  @Test
  void aLogOfAnOlderReleaseGetsItsTiles() throws Exception {
    int entries = 3 * TileRow.WIDTH + 5;
    Address address = address();
    try (var pool = Database.pool(address);
        Connection connection = pool.getConnection()) {
      Migration.run(pool, "6");
      for (String row : Files.readAllLines(Path.of("src/test/resources/data/schema-6.tsv"))) {
        if (row.startsWith("parley_origin\torigin_no=1\t") || row.startsWith("parley_setting")) {
          insert(connection, row.replace("version=84", "version=" + entries).split("\t", -1));
        }
      }
      for (int i = 0; i < entries; i++) {
        String row =
            "parley_log_entry origin_no=1 seq=%d version=%d stamp=%d media_type=text:x size_bytes=1"
                + " payload=hex:00";
        insert(connection, row.formatted(i, i + 1, i + 1).split(" "));
      }
    }
    try (Database database = Database.at(address)) {
      Replica replica =
          Replica.open("n1", database.store(), 9, Replicas.MAX_AHEAD, new SplittableRandom(1));
      assertEquals(entries, replica.state().entries());
      assertEquals(3, StoreContract.checkTiles(database, replica));
    }
  }

  /** A table, then its columns: a name, {@code =}, and a number, {@code text:} or {@code hex:}. */
  private static void insert(Connection connection, String[] row) throws SQLException {
    List<String> columns = List.of(row).subList(1, row.length);
    String names =
        columns.stream()
            .map(column -> column.substring(0, column.indexOf('=')))
            .collect(Collectors.joining(", "));
    String values = "?, ".repeat(columns.size() - 1) + "?";
    try (PreparedStatement insert =
        connection.prepareStatement(
            "insert into %s (%s) values (%s)".formatted(row[0], names, values))) {
      for (int i = 0; i < columns.size(); i++) {
        String value = columns.get(i).substring(columns.get(i).indexOf('=') + 1);
        if (value.startsWith("hex:")) {
          insert.setBytes(i + 1, HexFormat.of().parseHex(value.substring(4)));
        } else if (value.startsWith("text:")) {
          insert.setString(i + 1, value.substring(5));
        } else {
          insert.setLong(i + 1, Long.parseLong(value));
        }
      }
      insert.executeUpdate();
    }
  }

  @Test
  void itLeavesNoThread() throws SQLException {
    try (var pool = Database.pool(address())) {
      pool.getHikariPoolMXBean();
      Migration.run(pool);
      Set<String> before = threads();
      Migration.run(pool);
      assertEquals(before, threads());
    }
    assertTrue(
        threads().stream().noneMatch(name -> name.toLowerCase(Locale.ROOT).contains("flyway")));
  }

  private static Set<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> !name.startsWith("HikariPool"))
        .collect(Collectors.toSet());
  }
}
