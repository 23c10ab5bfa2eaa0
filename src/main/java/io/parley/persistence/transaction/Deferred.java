package io.parley.persistence.transaction;

import io.parley.merkle.Hash;

/** The entries that are committed, but not yet in the tables. Thread-safe. */
public interface Deferred {
  /** For a database that has each commit at once. */
  Deferred NONE =
      new Deferred() {
        @Override
        public void flush() {}

        @Override
        public boolean has(Hash identity) {
          return false;
        }
      };

  /** Returns once the tables have all entries that were committed before the call. */
  void flush();

  /** Whether one of the entries has this identity. */
  boolean has(Hash identity);
}
