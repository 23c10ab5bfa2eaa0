package io.parley.it.support;

import io.parley.it.server.Nodes;
import io.parley.it.server.Ports;
import io.parley.postgres.PostgresServer;
import io.parley.run.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.h2.tools.Server;
import org.jspecify.annotations.NullMarked;

/**
 * Where the sinks of this JVM's test servers may deliver: a receiver of webhooks and an H2
 * database, both in this JVM and on loopback. Tests share them, so each takes a hook or a table of
 * its own, and deletes its sinks when it ends.
 */
@NullMarked
public final class SinkTargets {
  /** The name of the signing secret, for {@code webhook.secret}. */
  public static final String SECRET = "hook";

  /** The H2 data source, for {@code sql.dataSource}. */
  public static final String DATA_SOURCE = "jdbc/dwh";

  /** A data source whose database is there only after {@link #startPostgres}. */
  public static final String POSTGRES_DATA_SOURCE = "jdbc/pg";

  private static final int POSTGRES_PORT = Ports.reserved();
  private static final String USER = "parley";
  private static final String PASSWORD = UUID.randomUUID().toString();
  private static final Receiver RECEIVER = new Receiver(Ports.reserved());
  private static final String H2 = startH2();

  static {
    RECEIVER.start();
  }

  private SinkTargets() {}

  /** A new path at the receiver. */
  public static Receiver.Hook hook() {
    return RECEIVER.hook();
  }

  /** A test that kills the receiver must start it again. */
  public static Receiver receiver() {
    return RECEIVER;
  }

  /** The folder {@code parley.sinks.secrets}. A test may add files of mode 0600. */
  public static Path secrets() {
    try {
      Path folder = Files.createDirectories(Nodes.folder().resolve("sink-secrets"));
      Secrets.webhook(folder.resolve(SECRET));
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The content of the file {@link #SECRET}: {@code whsec_} and Base64. */
  public static String secret() {
    try {
      return Files.readString(secrets().resolve(SECRET)).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Connects to the database behind {@link #DATA_SOURCE}. The caller closes the connection. */
  public static Connection connect() throws SQLException {
    return DriverManager.getConnection(H2, USER, PASSWORD);
  }

  /**
   * Returns the first column of a query as text. A sink's table and columns need double quotes. A
   * failure, such as a table that is not there yet, is an {@link AssertionError}, so that {@link
   * Eventually} tries again.
   */
  public static List<String> column(String query) {
    try (Connection connection = connect()) {
      return column(connection, query);
    } catch (SQLException e) {
      throw new AssertionError(query, e);
    }
  }

  /** As above, in any database. */
  public static List<String> column(Connection connection, String query) {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    } catch (SQLException e) {
      throw new AssertionError(query, e);
    }
  }

  /** Starts the server behind {@link #POSTGRES_DATA_SOURCE}, whose database is {@code postgres}. */
  public static PostgresServer startPostgres() throws IOException {
    return PostgresServer.create(POSTGRES_PORT);
  }

  /** The system properties that let a server's sinks deliver here. */
  public static Map<String, String> settings() {
    return Map.of(
        "parley.sinks.urls",
        RECEIVER.url(),
        "parley.sinks.secrets",
        secrets().toString(),
        "parley.sinks.data-sources",
        DATA_SOURCE + "," + POSTGRES_DATA_SOURCE,
        "dwh.url",
        H2,
        "dwh.user",
        USER,
        "dwh.password",
        PASSWORD,
        "pg.url",
        "jdbc:postgresql://127.0.0.1:" + POSTGRES_PORT + "/postgres",
        "pg.user",
        PostgresServer.USER,
        "pg.password",
        PostgresServer.PASSWORD);
  }

  private static String startH2() {
    String port = Integer.toString(Ports.reserved());
    try {
      // Clients of the port cannot create a database.
      DriverManager.getConnection("jdbc:h2:mem:dwh;DB_CLOSE_DELAY=-1", USER, PASSWORD).close();
      Server.createTcpServer("-tcpPort", port, "-tcpDaemon").start();
    } catch (SQLException e) {
      throw new IllegalStateException("the H2 database for sinks does not start", e);
    }
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:dwh";
  }
}
