package io.parley.persistence.transaction;

import io.parley.replica.CellKey;

/** The commits that are durable, but not yet in the tables. Thread-safe. */
public interface Deferred {
  /** For a database that has each commit at once. */
  Deferred NONE = () -> {};

  /** Returns once the tables have all commits from before the call. */
  void flush();

  /** Whether the tables lack a change to the cells of this name. */
  default boolean changes(CellKey key) {
    return false;
  }

  /** Whether the tables may lack a tombstone, or a value that has expired at this time. */
  default boolean addsRemovable(long time) {
    return false;
  }

  /** Whether the tables lack the response under this idempotency key. */
  default boolean answers(String key) {
    return false;
  }
}
