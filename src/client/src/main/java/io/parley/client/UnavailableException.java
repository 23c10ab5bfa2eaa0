package io.parley.client;

import org.jspecify.annotations.Nullable;

/**
 * No node has taken the call in time, or before its caller was interrupted, and nothing has
 * changed.
 *
 * @since 1.0.0
 */
public final class UnavailableException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** Takes a message and the last failure, if any. */
  public UnavailableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
