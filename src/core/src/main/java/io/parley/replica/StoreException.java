package io.parley.replica;

import org.jspecify.annotations.Nullable;

/** The store is unavailable. Nothing is known to be written, and it is safe to try again. */
public class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** With the store's own error as the cause. */
  public StoreException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
