package io.parley.bench;

import io.parley.replica.Changes;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Random;
import java.util.SplittableRandom;

/** Measures the database alone: writes only the rows of appends, with plain JDBC. */
final class PlainRows implements AutoCloseable {
  private final Replica replica =
      Replica.open("n1", new Forgetful(), 1, Duration.ofSeconds(60), new SplittableRandom(1));
  private final byte[] payload;
  private final Database database;
  private final JdbcAppend jdbc;

  PlainRows(Path folder, int payloadBytes) throws SQLException {
    payload = new byte[payloadBytes];
    new Random(11).nextBytes(payload);
    database = Database.plain(folder);
    WriteBatch first = append(1);
    jdbc = new JdbcAppend(database.connection(), first.changes().origins().get(0));
    jdbc.write(first.changes());
  }

  private WriteBatch append(int rows) {
    WriteBatch batch = replica.begin(0);
    for (int i = 0; i < rows; i++) {
      batch.append("application/octet-stream", payload.clone());
    }
    replica.install(batch);
    return batch;
  }

  /** Commits {@code rows} rows and returns the time in milliseconds. */
  double commit(int rows) throws SQLException {
    Changes changes = append(rows).changes();
    long before = System.nanoTime();
    jdbc.write(changes);
    return (System.nanoTime() - before) / 1e6;
  }

  @Override
  public void close() throws SQLException {
    jdbc.close();
    database.close();
  }
}
