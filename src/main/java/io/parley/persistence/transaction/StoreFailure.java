package io.parley.persistence.transaction;

import io.parley.replica.StoreException;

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
        : new StoreException("Cannot " + doing + ": " + innermost(cause).getMessage(), cause);
  }

  /** The root cause, because the driver's message is the most useful. */
  private static Throwable innermost(Throwable error) {
    Throwable inner = error;
    // Bounded, because a chain of causes can have a cycle.
    for (int depth = 0; depth < 20 && inner.getCause() != null; depth++) {
      inner = inner.getCause();
    }
    return inner;
  }
}
