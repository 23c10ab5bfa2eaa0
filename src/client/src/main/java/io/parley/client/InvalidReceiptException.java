package io.parley.client;

import org.jspecify.annotations.Nullable;

/**
 * A receipt is malformed, is for another entry, or fails a check. The message names the cause.
 *
 * @since 1.0.0
 */
public final class InvalidReceiptException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** Takes a message and its cause, if any. */
  public InvalidReceiptException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
