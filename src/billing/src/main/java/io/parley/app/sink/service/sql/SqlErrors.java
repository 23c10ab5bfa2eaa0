package io.parley.app.sink.service.sql;

import java.sql.SQLException;
import java.util.List;

/** What a database's failures mean to a sink. */
final class SqlErrors {
  private static final String DUPLICATE_KEY = "23505";

  /**
   * The prefixes of the SQL states that one row can cause: invalid data, a violated constraint, a
   * view's check, a value too large for an index, a trigger's exception.
   */
  private static final List<String> REFUSALS = List.of("22", "23", "44", "54", "P0001");

  private SqlErrors() {}

  static boolean isDuplicateKey(SQLException e) {
    return DUPLICATE_KEY.equals(cause(e).getSQLState());
  }

  /** Whether a row has caused it, so that other rows may succeed. */
  static boolean isRefusal(SQLException e) {
    return REFUSALS.stream().anyMatch(String.valueOf(cause(e).getSQLState())::startsWith);
  }

  /**
   * The innermost SQL exception. The outer exception of a batch quotes the values of rows, and that
   * of a pool hides the cause.
   */
  private static SQLException cause(SQLException e) {
    SQLException found = e;
    for (Throwable one = e.getNextException() == null ? e : e.getNextException();
        one != null;
        one = one.getCause()) {
      found = one instanceof SQLException inner ? inner : found;
    }
    return found;
  }

  /** Says why a row was refused. Even the first line of the database's message may quote it. */
  static String summarize(SQLException e) {
    return "The database has refused a row with SQL state " + cause(e).getSQLState();
  }

  /**
   * The first line of the database's message. The further lines are dropped, because they quote
   * rows or statements.
   */
  static String describe(SQLException e) {
    String message = String.valueOf(cause(e).getMessage());
    return message.lines().findFirst().orElse("").replaceFirst("; SQL statement:$", "");
  }
}
