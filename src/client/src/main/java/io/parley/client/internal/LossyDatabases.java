package io.parley.client.internal;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * Keeps an outbox or a consumer's cursor out of a database that loses commits. A restart empties
 * the default one of WildFly, and a crash loses the last commits of Payara's.
 */
public final class LossyDatabases {
  private static final Pattern IN_MEMORY =
      Pattern.compile(
          String.join(
              "|",
              "h2:((tcp|ssl)://[^/]*/)?(mem:|(\\w+:)*(nio)?mem(FS|LZF):|\\.(;|$))",
              "hsqldb:(mem:|res:|\\.(;|$))",
              "derby:(//[^/]*/)?memory:",
              "(sqlite|duckdb):((file:)?:memory:|\\?|$|.*[?&]mode=memory)"),
          Pattern.CASE_INSENSITIVE);

  private LossyDatabases() {}

  /**
   * Throws an {@link IllegalStateException} if the database loses commits. One that is down passes,
   * because the first connection to it is checked again.
   */
  public static void refuse(DataSource database) {
    try (Connection connection = database.getConnection()) {
      refuse(connection);
    } catch (SQLException e) {
      System.getLogger(LossyDatabases.class.getName())
          .log(System.Logger.Level.DEBUG, "The database cannot be checked yet", e);
    }
  }

  /** Throws an {@link IllegalStateException} if the database loses commits. */
  public static void refuse(Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL());
    // The URL's parameters may hold a password.
    String shown = url.split("[;?]", 2)[0];
    if (isInMemory(url)) {
      throw new IllegalStateException(
          ("The database %s is in memory, so a restart would lose the outbox's unsent writes, and"
                  + " consumers would handle the log again. Name a data source that survives a restart:"
                  + " in @Consumes(dataSource = ...), and for the outbox in parley.client.data-source")
              .formatted(shown));
    }
    if (delaysWrites(connection)) {
      throw new IllegalStateException(
          "The database %s loses its last commits in a crash, and with them the outbox's unsent writes. Add ;WRITE_DELAY=0 to its URL"
              .formatted(shown));
    }
  }

  /** Whether it is an H2 database that writes its file only some time after a commit. */
  public static boolean delaysWrites(Connection connection) throws SQLException {
    if (!String.valueOf(connection.getMetaData().getURL()).startsWith("jdbc:h2:")) {
      return false;
    }
    try (Statement select = connection.createStatement();
        ResultSet delay =
            select.executeQuery(
                "SELECT 1 FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'WRITE_DELAY' AND SETTING_VALUE <> '0'")) {
      return delay.next();
    } catch (SQLException olderVersion) {
      return false;
    }
  }

  /** Whether a JDBC URL names a database in memory. */
  public static boolean isInMemory(String url) {
    return IN_MEMORY.matcher(url.replaceFirst("(?i)^jdbc:", "")).lookingAt();
  }
}
