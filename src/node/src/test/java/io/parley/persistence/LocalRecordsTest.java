package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Attachment;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.LocalRecord;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedPostgres.class)
class LocalRecordsTest {
  @Test
  void recordsAreStoredInPostgres() throws SQLException {
    try (Database database = Database.postgres()) {
      check(database, () -> {});
    }
  }

  @Test
  void recordsSurviveACrash(@TempDir Path folder) {
    try (Database database = Database.h2(folder)) {
      check(database, database::crash);
    }
  }

  private static void check(Database database, Runnable beforeReading) {
    JpaStore store = database.store();
    store.load();
    write(
        store,
        new LocalRecord("a_/1", "deleted"),
        new LocalRecord("ab/1", "kept"),
        new LocalRecord("c", "old"));
    write(
        store,
        new LocalRecord("a_/2", "added"),
        new LocalRecord("a_/", null),
        new LocalRecord("c", "new"));
    beforeReading.run();
    store.load();
    LocalRecords records = new LocalRecords(store);
    assertEquals(
        List.of("none", "added", "kept", "new"),
        Stream.of("a_/1", "a_/2", "ab/1", "c")
            .map(key -> records.read(key).orElse("none"))
            .toList());
  }

  private static void write(JpaStore store, Attachment... records) {
    store.write(
        new Changes(
            new Origin("a", 1),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(records),
            CheckpointCells.EMPTY,
            CheckpointCells.EMPTY));
  }
}
