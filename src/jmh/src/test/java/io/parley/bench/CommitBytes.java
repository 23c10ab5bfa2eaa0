package io.parley.bench;

import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.postgres.PostgresServer;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** What one commit of appends writes: to H2's file and the redo log, and to PostgreSQL's WAL. */
final class CommitBytes implements Measurement {
  private static final int COMMITS = 1000;
  private static final String H2 =
      "select setting_value from information_schema.settings where setting_name = 'info.FILE_WRITE_BYTES'";
  private static final String WAL = "select pg_current_wal_insert_lsn() - '0/0'";

  @Override
  public List<Row> run(Path folder) throws Exception {
    List<Row> rows = new ArrayList<>();
    try (PostgresServer server = PostgresServer.create()) {
      for (int entries : new int[] {1, 16, 256}) {
        Path own = Files.createDirectories(folder.resolve("h2-" + entries));
        try (Database h2 = Database.h2(own);
            Database postgres =
                Database.at(
                    new Address(
                        server.url(server.createDatabase()), server.user(), server.password()))) {
          long file = written(h2, H2, entries);
          long redo = Files.size(own.resolve("parley.redo")) / COMMITS;
          rows.add(
              Row.toCompare(
                  "Bytes for a commit of %d × 200 B".formatted(entries),
                  "H2 %s and redo log %s; WAL %s"
                      .formatted(
                          Row.number((double) file),
                          Row.number((double) redo),
                          Row.number((double) written(postgres, WAL, entries))),
                  "",
                  ""));
        }
      }
    }
    return rows;
  }

  private static long written(Database database, String counter, int entries) throws SQLException {
    JpaStore store = database.store();
    Replica replica = Replica.open("n1", store, 1, Replicas.MAX_AHEAD, new Random(1));
    long before = read(database, counter);
    for (int i = 0; i < COMMITS; i++) {
      Replicas.write(
          replica,
          batch ->
              IntStream.range(0, entries).forEach(n -> batch.append("text/plain", new byte[200])));
    }
    store.reads().deferred().flush();
    database.execute("checkpoint");
    return (read(database, counter) - before) / COMMITS;
  }

  private static long read(Database database, String query) throws SQLException {
    try (Connection connection = database.connection();
        var statement = connection.createStatement();
        var result = statement.executeQuery(query)) {
      result.next();
      return result.getLong(1);
    }
  }
}
