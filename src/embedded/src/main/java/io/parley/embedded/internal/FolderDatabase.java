package io.parley.embedded.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.JpaStore;
import io.parley.persistence.transaction.FullDisk;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitTransactionType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.h2.api.ErrorCode;
import org.h2.jdbcx.JdbcDataSource;
import org.hibernate.jpa.boot.internal.ParsedPersistenceXmlDescriptor;

/**
 * Opens the H2 database in a node's folder, and the persistence unit over it, as a server would.
 */
final class FolderDatabase {
  private static final Pattern ENTITY = Pattern.compile("<class>(.+)</class>");
  private static final Pattern PROPERTY =
      Pattern.compile("<property name=\"(.+)\" value=\"(.*)\"/>");

  /** The sizes of the servers' pool. */
  private static final int MIN_CONNECTIONS = 2;

  private static final int MAX_CONNECTIONS = 20;

  private FolderDatabase() {}

  /** A pool that has yet to open the database. */
  static HikariDataSource pool(Path folder, String user, String password, ThreadFactory threads) {
    JdbcDataSource h2 = new JdbcDataSource();
    h2.setURL(
        "jdbc:h2:file:"
            + folder.resolve("parley")
            + ";WRITE_DELAY=2147483647;DB_CLOSE_ON_EXIT=FALSE"
            // This pool caches no statements, and H2 would keep only eight.
            + ";QUERY_CACHE_SIZE=64");
    h2.setUser(user);
    h2.setPassword(password);
    HikariDataSource pool = new HikariDataSource();
    pool.setDataSource(h2);
    pool.setPoolName("parley");
    pool.setThreadFactory(threads);
    pool.setMinimumIdle(MIN_CONNECTIONS);
    pool.setMaximumPoolSize(MAX_CONNECTIONS);
    // H2 closes with its last connection, so the pool must never replace them all.
    pool.setMaxLifetime(0);
    return pool;
  }

  /** Opens the database, or says why it cannot be opened. */
  static void connect(HikariDataSource pool, Path folder) {
    try {
      pool.getConnection().close();
    } catch (SQLException e) {
      throw switch (e.getErrorCode()) {
        case ErrorCode.DATABASE_ALREADY_OPEN_1 -> DataFolder.inUse(folder, e);
        case ErrorCode.WRONG_USER_OR_PASSWORD ->
            new IllegalArgumentException(
                "parley.db.password: the database in %s has another user or password. If parley-server has created it, the password is in its file database-password"
                    .formatted(folder),
                e);
        default ->
            new IllegalStateException(
                "The database in %s cannot be opened: %s"
                    .formatted(folder, FullDisk.explain(e).orElse(e.getMessage())),
                e);
      };
    }
  }

  /**
   * Builds the WAR's persistence unit. It needs no connection, and so can run beside {@link
   * #connect}.
   */
  static EntityManagerFactory unit(DataSource pool) {
    // Hibernate's own parser would validate the file against its schema, which slows each start.
    String xml = persistenceXml();
    ParsedPersistenceXmlDescriptor unit = new ParsedPersistenceXmlDescriptor(null);
    unit.setName("parley");
    unit.setTransactionType(PersistenceUnitTransactionType.RESOURCE_LOCAL);
    unit.setNonJtaDataSource(pool);
    unit.setExcludeUnlistedClasses(true);
    unit.setSharedCacheMode("NONE");
    unit.setValidationMode("NONE");
    unit.addClasses(ENTITY.matcher(xml).results().map(found -> found.group(1)).toList());
    PROPERTY
        .matcher(xml)
        .results()
        .forEach(found -> unit.getProperties().put(found.group(1), found.group(2)));
    Map<String, Object> database =
        Map.of(
            "hibernate.boot.allow_jdbc_metadata_access",
            "false",
            "jakarta.persistence.database-product-name",
            "H2",
            "jakarta.persistence.database-major-version",
            org.h2.engine.Constants.VERSION_MAJOR,
            "jakarta.persistence.database-minor-version",
            org.h2.engine.Constants.VERSION_MINOR);
    return OwnHibernate.builder(unit, database).build();
  }

  private static String persistenceXml() {
    try (InputStream in = JpaStore.class.getResourceAsStream("/META-INF/persistence.xml")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
