package io.parley.client;

import org.jspecify.annotations.Nullable;

/**
 * A call failed. The subclass says what that means for a write.
 *
 * @since 1.0.0
 */
public abstract class ParleyException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ParleyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
