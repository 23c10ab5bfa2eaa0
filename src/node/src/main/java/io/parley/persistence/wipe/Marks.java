package io.parley.persistence.wipe;

import java.util.Map;

/**
 * Stores named numbers that record how far the steps of erasures have come. Both methods may throw
 * a {@code StoreException}.
 */
public interface Marks {
  /** Returns the mark with this name, or 0 if none was stored. */
  long get(String name);

  void put(String name, long mark);

  /** Keeps the marks in a map, for a node without a database. */
  static Marks in(Map<String, Long> marks) {
    return new Marks() {
      @Override
      public long get(String name) {
        return marks.getOrDefault(name, 0L);
      }

      @Override
      public void put(String name, long mark) {
        marks.put(name, mark);
      }
    };
  }
}
