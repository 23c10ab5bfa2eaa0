package io.parley.bench;

import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;

/** Writes a log in which every entry has a stream, a key and an id. */
final class IndexedLog {
  /** How many entries {@link #STREAM}, {@link #KEY} and each hour have. */
  static final int SELECTED = 1000;

  static final String STREAM = "orders.berlin";
  static final String KEY = "customer-42";
  static final long START = 1_700_000_000_000_000L;
  static final long HOUR = 3_600_000_000L;

  private static final int OTHER_STREAMS = 8;

  private IndexedLog() {}

  /**
   * Spreads the selected stream and key evenly over the log. All other keys occur once.
   *
   * @param size a multiple of {@link #SELECTED}
   */
  static void write(Replica replica, int size) {
    for (int hour = 0; hour < size / SELECTED; hour++) {
      WriteBatch batch = replica.begin(START + hour * HOUR);
      for (int i = hour * SELECTED; i < (hour + 1) * SELECTED; i++) {
        boolean selected = i % (size / SELECTED) == 0;
        batch.append(
            new NewEntry(
                selected ? STREAM : "other." + i % OTHER_STREAMS,
                "application/octet-stream",
                new byte[100],
                new EntryAttributes(selected ? KEY : "key-" + i, Identity.of("id-" + i), "bench")));
      }
      replica.store().write(batch.changes());
      replica.install(batch);
    }
  }
}
