package io.parley.app.statement.service;

import org.jspecify.annotations.NullMarked;

/**
 * A result would leave something out, as the message says, and the caller has not accepted that.
 */
@NullMarked
public final class IncompleteException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public IncompleteException(String message) {
    super(message);
  }
}
