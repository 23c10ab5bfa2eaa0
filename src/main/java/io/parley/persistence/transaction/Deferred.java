package io.parley.persistence.transaction;

/** The entries that are committed, but not yet in the tables. Thread-safe. */
public interface Deferred {
  /** For a database that has each commit at once. */
  Deferred NONE = () -> {};

  /** Returns once the tables have all entries that were committed before the call. */
  void flush();
}
