package io.parley.persistence.transaction;

import io.parley.replica.StoreException;
import java.sql.SQLException;

/** Turns whatever a provider, server or driver throws into the one exception of the store. */
public final class StoreFailure {
  private StoreFailure() {}

  /**
   * The exception for what was thrown.
   *
   * @param doing what could not be done, as in "Cannot …"
   */
  public static StoreException of(String doing, RuntimeException cause) {
    return cause instanceof StoreException known
        ? known
        : new StoreException("Cannot " + doing + ": " + message(innermost(cause)), cause);
  }

  /**
   * Returns the error's message, but cuts it at the first quote or line break if the database has
   * refused a row (SQLSTATE classes 22 and 23). Such a message quotes the row's data, which must
   * not get into the cluster events, where this message is stored.
   */
  private static String message(Throwable error) {
    String message = String.valueOf(error.getMessage());
    return error instanceof SQLException sql
            && String.valueOf(sql.getSQLState()).matches("2[23]...")
        ? message.replaceFirst("(?s):? *[\"\\n].*", "") + " (SQLSTATE " + sql.getSQLState() + ")"
        : message;
  }

  /** The root cause, because the driver's message is the most useful. */
  static Throwable innermost(Throwable error) {
    Throwable inner = error;
    // Bounded, because a chain of causes can have a cycle.
    for (int depth = 0; depth < 20 && inner.getCause() != null; depth++) {
      inner = inner.getCause();
    }
    return inner;
  }
}
