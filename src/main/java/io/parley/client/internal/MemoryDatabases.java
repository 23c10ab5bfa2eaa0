package io.parley.client.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * Keeps an outbox or a consumer's cursor out of a database that a restart empties, such as the
 * default one of WildFly.
 */
public final class MemoryDatabases {
  private static final Pattern IN_MEMORY =
      Pattern.compile(
          String.join(
              "|",
              "h2:((tcp|ssl)://[^/]*/)?(mem:|(\\w+:)*(nio)?mem(FS|LZF):|\\.(;|$))",
              "hsqldb:(mem:|res:|\\.(;|$))",
              "derby:(//[^/]*/)?memory:",
              "(sqlite|duckdb):((file:)?:memory:|\\?|$|.*[?&]mode=memory)"),
          Pattern.CASE_INSENSITIVE);

  private MemoryDatabases() {}

  /**
   * Throws an {@link IllegalStateException} if the database is in memory. One that is down passes,
   * because the first connection to it is checked again.
   */
  public static void refuse(DataSource database) {
    try (Connection connection = database.getConnection()) {
      refuse(connection);
    } catch (SQLException e) {
      System.getLogger(MemoryDatabases.class.getName())
          .log(System.Logger.Level.DEBUG, "The database cannot be checked yet", e);
    }
  }

  /** Throws an {@link IllegalStateException} if the database is in memory. */
  public static void refuse(Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL());
    if (includes(url)) {
      // The URL's parameters may hold a password.
      throw new IllegalStateException(
          ("The database %s is in memory, so a restart would lose the outbox's unsent writes, and"
                  + " consumers would handle the log again. Name a data source that survives a restart:"
                  + " in @Consumes(dataSource = ...), and for the outbox in parley.client.data-source")
              .formatted(url.split("[;?]", 2)[0]));
    }
  }

  /** Whether a JDBC URL names a database in memory. */
  public static boolean includes(String url) {
    return IN_MEMORY.matcher(url.replaceFirst("(?i)^jdbc:", "")).lookingAt();
  }
}
