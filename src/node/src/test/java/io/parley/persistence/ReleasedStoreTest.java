package io.parley.persistence;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.upgrade.Recording;
import io.parley.persistence.log.StoredEntries;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the H2 databases and backups of releases without a server. */
@NullMarked
class ReleasedStoreTest {
  @TempDir Path folder;

  /** Format 1 had no redo log, and another digest. */
  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withRedoLog")
  void theRedoLogCompletesTheDatabase(Released release) throws IOException, SQLException {
    Address copy =
        address(SavedFiles.unpack(release.file("h2.zip"), folder.resolve("copy")).data());
    int withoutRedo;
    try (Connection connection =
        DriverManager.getConnection(copy.url(), copy.user(), copy.password())) {
      withoutRedo = entryRows(connection);
      // From 1.2.0 on, the file tells H2 to stay open after its last connection.
      try (Statement statement = connection.createStatement()) {
        statement.execute("shutdown");
      }
    }
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder.resolve("saved"));
    JsonObject recorded = Recording.read(saved.recording()).json("/replica");
    try (Database database = Database.at(address(saved.dataAfterKill()));
        Connection connection = database.connection()) {
      JpaStore store = database.store();
      Replica replica = open(store);
      assertEquals(recorded.getString("stateDigest"), replica.digest().stateDigest().hex());
      assertEquals(recorded.getString("origin"), replica.state().current().toString());
      assertTrue(
          withoutRedo < StoredEntries.sizes(connection).size(),
          "some entries are only in the redo log");
      readAll(store);
    }
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void aBackupRestoresAndHasEveryKindOfCell(Released release) throws IOException {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    Recording recording = Recording.read(saved.earlierRecording());
    JsonObject recorded = recording.json("/replica");
    Path data = Files.createDirectory(folder.resolve("restored"));
    Files.copy(saved.backup(), data.resolve("parley.mv.db"));
    try (Database database = Database.at(address(data))) {
      JpaStore store = database.store();
      Replica replica = open(store);
      assertEquals(recorded.getString("stateDigest"), replica.digest().stateDigest().hex());
      assertNotEquals(recorded.getString("origin"), replica.state().current().toString());
      String warnings = store.health().warnings().toString();
      assertTrue(warnings.contains("restored from the backup"), warnings);
      assertTrue(new LocalRecords(store).restored() > 0);
      assertHasEveryKind(release, store);
      long entries = replica.state().entries();
      Replicas.write(replica, recording.micros(), batch -> batch.append("text/plain", new byte[1]));
      assertEquals(entries + 1, open(store).state().entries());
    }
  }

  /** Otherwise the tests of released data would say nothing about the missing kind. */
  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void theDatabaseHasEveryKindOfCell(Released release) throws IOException {
    SavedFiles saved = SavedFiles.unpack(release.file("h2.zip"), folder);
    try (Database database = Database.at(address(saved.data()))) {
      assertHasEveryKind(release, database.store());
    }
  }

  private static void assertHasEveryKind(Released release, JpaStore store) {
    assertEquals(
        CellKinds.ALL.stream()
            .filter(release::has)
            .map(kind -> kind.type().getSimpleName())
            // Only the resolution of a fork writes this kind.
            .filter(kind -> !kind.equals("MovedCell"))
            .collect(toSet()),
        readAll(store).stream()
            .filter(NamedCell.class::isInstance)
            .map(cell -> cell.getClass().getSimpleName())
            .collect(toSet()));
  }

  /** Each read checks its rows against their checksums or the log's tree. */
  private static List<Cell> readAll(JpaStore store) {
    List<Cell> cells = new ArrayList<>();
    for (OriginState origin : store.load().origins()) {
      OriginPages.<Cell>of(store::cells, origin).forEach(cells::addAll);
    }
    assertEquals(List.of(), store.suspects().take());
    return cells;
  }

  private static int entryRows(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select count(*) from parley_entry")) {
      assertTrue(rows.next());
      return rows.getInt(1);
    }
  }

  private static Address address(Path data) {
    return new Address(Address.h2(data).url(), "sa", "sa");
  }

  private static Replica open(JpaStore store) {
    SplittableRandom random = new SplittableRandom(1);
    return Replica.open("n1", store, random.nextLong(), Replicas.MAX_AHEAD, random);
  }
}
