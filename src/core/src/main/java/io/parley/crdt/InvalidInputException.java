package io.parley.crdt;

import org.jspecify.annotations.Nullable;

/**
 * A value that a user chose, such as a name or a setting, is not allowed. The message is meant for
 * that user: it names the value and what is allowed.
 *
 * <p>The API responds to this with 400. It treats any other {@link IllegalArgumentException} as a
 * bug: it logs it and responds with 500.
 */
public final class InvalidInputException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  /** Creates an exception without a cause. */
  public InvalidInputException(String message) {
    super(message);
  }

  /** Creates an exception for input that a parser refused with {@code cause}. */
  public InvalidInputException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
