package io.parley.persistence;

import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import java.nio.file.Path;
import java.sql.SQLException;

/** A database's URL and credentials. */
public record Address(String url, String user, String password) {

  /** An H2 database in a folder, with a node's settings. */
  public static Address h2(Path folder) {
    return h2(folder, Integer.MAX_VALUE);
  }

  /**
   * An H2 database in a folder.
   *
   * @param delay milliseconds after which H2 writes by itself
   */
  public static Address h2(Path folder, int delay) {
    String path = folder.resolve("parley").toAbsolutePath().toString();
    return new Address("jdbc:h2:file:" + path + ";WRITE_DELAY=" + delay, "sa", "");
  }

  /** A new, empty database of the PostgreSQL server that tests share. */
  public static Address postgres() throws SQLException {
    PostgresServer server = SharedPostgres.server();
    return new Address(server.url(server.createDatabase()), server.user(), server.password());
  }
}
