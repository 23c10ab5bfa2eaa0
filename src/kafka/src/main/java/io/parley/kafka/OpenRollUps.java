package io.parley.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RollUp}s that one task is still adding to, in a Kafka Streams store. No time window
 * ever closes: a <b>flush</b> takes the roll-ups out, and a later event of the same window begins a
 * further one.
 */
final class OpenRollUps {
  static final Duration TICK = Duration.ofMillis(500);

  /**
   * The most roll-ups that one tick flushes. A larger flush takes several ticks, so that no
   * transaction times out.
   */
  private static final int TICK_ROLL_UPS = 10_000;

  private final KeyValueStore<byte[], byte[]> store;
  private final BiConsumer<byte[], byte[]> out;

  /** The due time of the flush that is under way, in milliseconds since the epoch. */
  private long flushing;

  /** The due time of the last flush that has ended; 0 before the first. */
  private long flushed;

  /** The group at which the present flush continues; null if no flush is under way. */
  private byte @Nullable [] next;

  /**
   * @param out takes a group and its roll-up
   */
  OpenRollUps(KeyValueStore<byte[], byte[]> store, BiConsumer<byte[], byte[]> out) {
    this.store = store;
    this.out = out;
  }

  static StoreBuilder<?> store(String name) {
    return Stores.keyValueStoreBuilder(
            Stores.persistentKeyValueStore(name), Serdes.ByteArray(), Serdes.ByteArray())
        .withCachingEnabled();
  }

  /**
   * Adds a roll-up to its group's. If the sum would be too large for a view, the stored one is
   * passed on first.
   */
  void add(byte[] group, byte[] rollUp) {
    byte[] stored = store.get(group);
    if (stored != null) {
      RollUp sum = RollUp.decode(stored);
      if (sum.add(RollUp.decode(rollUp), group)) {
        store.put(group, sum.encode());
        return;
      }
      out.accept(group, stored);
    }
    store.put(group, rollUp);
  }

  /**
   * Takes one tick's step, and returns the time of the last flush that has ended.
   *
   * @param due a flush begins whenever this time changes
   */
  long flush(long due, long now) {
    if (next == null && due == flushed) {
      return flushed;
    }
    flushing = next == null ? due : flushing;
    List<KeyValue<byte[], byte[]>> found = new ArrayList<>();
    try (var all = store.range(next, null)) {
      while (all.hasNext() && found.size() < TICK_ROLL_UPS) {
        found.add(all.next());
      }
      next = all.hasNext() ? all.next().key : null;
    }
    for (KeyValue<byte[], byte[]> one : found) {
      long start = RollUp.Group.startMillis(one.key);
      // A window that began between the due time and now is left for the next flush, since it is
      // still filling and would only get an extra entry. A window in the future is flushed, because
      // its events have already reached Kafka and the progress claims that they are out.
      if (start < flushing || start > now) {
        out.accept(one.key, one.value);
        store.put(one.key, null);
      }
    }
    flushed = next == null ? flushing : flushed;
    return flushed;
  }
}
