package io.parley.persistence;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.admin.StoredPeers;
import io.parley.persistence.admin.StoredSettings;
import io.parley.persistence.chunk.JpaChunkStore;
import io.parley.persistence.h2.EmbeddedDatabase;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.schema.Migration;
import io.parley.persistence.segment.StoredPages;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.StoreException;
import io.parley.segment.Pages;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.h2.api.ErrorCode;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;

/** A migrated database, with the persistence unit on it. */
public final class Database implements AutoCloseable {
  private final HikariDataSource pool;
  private final EntityManagerFactory factory;
  private final Transactions transactions;

  private Database(HikariDataSource pool) {
    this.pool = pool;
    Migration.run(pool);
    factory = LocalUnit.open(pool);
    statistics().setStatisticsEnabled(true);
    LocalTransactions local = new LocalTransactions(factory);
    transactions =
        EmbeddedDatabase.of(pool)
            .<Transactions>map(embedded -> new H2Transactions(local, embedded, false))
            .orElse(local);
  }

  /** A durable H2 database in a folder. */
  public static Database h2(Path folder) {
    EmptyH2.provide(folder);
    return at(Address.h2(folder));
  }

  /** A new, empty database of the PostgreSQL server that tests share. */
  public static Database postgres() throws SQLException {
    return at(Address.postgres());
  }

  /** The database at this address. */
  public static Database at(Address address) {
    return new Database(pool(address));
  }

  /** Keeps the driver's connections as they are, as a server's pool does. */
  public static HikariDataSource pool(Address address) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(address.url());
    pool.setUsername(address.user());
    pool.setPassword(address.password());
    pool.setMaximumPoolSize(8);
    return pool;
  }

  public JpaStore store() {
    return transactions instanceof H2Transactions h2
        ? new JpaStore(factory, h2)
        : new JpaStore(factory, transactions);
  }

  /** The store of an H2 database with {@code parley.db.sync=true}. */
  JpaStore forcingStore() {
    EmbeddedDatabase embedded = EmbeddedDatabase.of(pool).orElseThrow();
    return new JpaStore(
        factory, new H2Transactions(new LocalTransactions(factory), embedded, true));
  }

  /** The heads of an H2 database. */
  public JpaHeadStore heads(DatabaseHealth health) {
    return new JpaHeadStore(
        new Reads(factory), transactions, ((H2Transactions) transactions)::force, health);
  }

  public Pages pages() {
    return new StoredPages(new Reads(factory), transactions);
  }

  public JpaChunkStore chunks() {
    return new JpaChunkStore(factory, transactions);
  }

  public GlobalCheckpoints checkpoints() {
    return new GlobalCheckpoints(factory);
  }

  StoredSettings settings() {
    return new StoredSettings(factory, transactions);
  }

  public StoredPeers peers() {
    return new StoredPeers(factory, transactions);
  }

  public EntityManagerFactory factory() {
    return factory;
  }

  Statistics statistics() {
    return factory.unwrap(SessionFactory.class).getStatistics();
  }

  HikariDataSource pool() {
    return pool;
  }

  public Connection connection() throws SQLException {
    return pool.getConnection();
  }

  /** Runs SQL behind the store's back. */
  public void execute(String sql) {
    try (Connection connection = connection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Shuts down as H2 does when it cannot write. Data not yet in the file is lost. */
  public void crash() {
    try (Connection connection = connection();
        var statement = connection.createStatement()) {
      statement.execute("shutdown immediately");
    } catch (SQLException e) {
      // The connection has ended with the database.
    }
    // Otherwise the pool hands out recently used connections again.
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  /**
   * Leaves the files as a killed process does. After {@link #crash}, the pool may reopen H2 by
   * itself, and closing it without the node's workarounds can set the file back.
   */
  public void kill() {
    try (Connection last =
            DriverManager.getConnection(pool.getJdbcUrl(), pool.getUsername(), pool.getPassword());
        var statement = last.createStatement()) {
      close();
      statement.execute("shutdown immediately");
    } catch (SQLException e) {
      if (e.getErrorCode() != ErrorCode.DATABASE_CALLED_AT_SHUTDOWN) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Closes everything, as a server does when it stops. */
  @Override
  public void close() {
    if (factory.isOpen()) {
      factory.close();
    }
    if (transactions instanceof H2Transactions h2 && !pool.isClosed()) {
      closeH2(h2);
    }
    pool.close();
  }

  /**
   * An H2 that the pool has reopened, or reopens while it closes, would stay open in this process.
   * So it is prepared, and kept from reopening by one more connection.
   */
  @SuppressWarnings("try")
  private void closeH2(H2Transactions h2) {
    try (Connection last =
        DriverManager.getConnection(pool.getJdbcUrl(), pool.getUsername(), pool.getPassword())) {
      h2.prepare();
      pool.close();
    } catch (SQLException | StoreException e) {
      // The test has left files that H2 cannot open.
    }
  }
}
