package io.parley.bench;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.persistence.h2.EmbeddedDatabase;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.schema.Migration;
import io.parley.persistence.transaction.Deferred;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An H2 database in a folder, with the schema of the release. */
final class Database implements AutoCloseable {
  private final HikariDataSource pool;
  private final ScheduledExecutorService upkeep = Executors.newSingleThreadScheduledExecutor();
  private EntityManagerFactory factory;
  private H2Transactions transactions;
  private Deferred deferred = Deferred.NONE;

  /** Opens a database with a node's settings. */
  static Database ours(Path folder) {
    return new Database(folder, Integer.MAX_VALUE);
  }

  /** For plain JDBC, whose commits have to outlive a kill of the process too. */
  static Database plain(Path folder) {
    return new Database(folder, 0);
  }

  private Database(Path folder, int delay) {
    // Keeps the driver's connections as they are, as a server's pool does.
    pool = new HikariDataSource();
    pool.setJdbcUrl(
        "jdbc:h2:file:" + folder.resolve("parley").toAbsolutePath() + ";WRITE_DELAY=" + delay);
    pool.setUsername("sa");
    pool.setPassword("");
    pool.setMaximumPoolSize(8);
    Migration.run(pool);
  }

  /** Returns the store. Use at most one per database. */
  JpaStore store() {
    JpaStore store = new JpaStore(factory(), transactions());
    deferred = store.reads().deferred();
    var _ = upkeep.scheduleWithFixedDelay(store::relieve, 1, 1, TimeUnit.SECONDS);
    return store;
  }

  private H2Transactions transactions() {
    if (transactions == null) {
      transactions =
          new H2Transactions(
              new LocalTransactions(factory()), EmbeddedDatabase.of(pool).orElseThrow(), false);
    }
    return transactions;
  }

  /** Creates the factory on demand, because plain JDBC needs none. */
  private EntityManagerFactory factory() {
    if (factory == null) {
      factory = LocalUnit.open(pool);
    }
    return factory;
  }

  Connection connection() throws SQLException {
    return pool.getConnection();
  }

  /** The entries of the log, counted by the database. Those of the benchmarks fill their blocks. */
  long entries() throws SQLException {
    deferred.flush();
    try (Connection connection = connection();
        var statement = connection.createStatement();
        var result =
            statement.executeQuery(
                "select count(*) + 32 * (select count(*) from parley_entry_block)"
                    + " from parley_entry")) {
      result.next();
      return result.getLong(1);
    }
  }

  @Override
  public void close() {
    upkeep.shutdownNow();
    if (factory != null) {
      factory.close();
    }
    pool.close();
  }
}
