package io.parley.archive;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Keeps recently decoded objects, and lets concurrent readers share one request. Thread-safe. */
final class ObjectCache<T> {
  private record Value<T>(T decoded, int bytes) {}

  /** What even a tiny object costs. */
  private static final int OVERHEAD_BYTES = 1024;

  private final ObjectStore objects;
  private final long capacity;
  private final Map<String, Value<T>> values = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<String, CompletableFuture<T>> loading = new HashMap<>();
  private long bytes;

  /**
   * Creates an empty cache.
   *
   * @param capacity in stored bytes; decoded objects take up to four times as much
   */
  ObjectCache(ObjectStore objects, long capacity) {
    this.objects = objects;
    this.capacity = capacity;
  }

  /** Returns the decoded object, and throws if it is missing. A failure is not cached. */
  T get(String key, Function<byte[], T> decode) {
    CompletableFuture<T> mine = new CompletableFuture<>();
    CompletableFuture<T> other;
    synchronized (this) {
      Value<T> known = values.get(key);
      if (known != null) {
        return known.decoded();
      }
      other = loading.putIfAbsent(key, mine);
    }
    if (other != null) {
      return objects.await(other);
    }
    try {
      byte[] stored =
          objects
              .get(key)
              .orElseThrow(() -> ArchiveException.needsRestore(objects, key, "is missing"))
              .bytes();
      T decoded = decode.apply(stored);
      add(key, new Value<>(decoded, stored.length + OVERHEAD_BYTES));
      mine.complete(decoded);
      return decoded;
    } catch (RuntimeException | Error e) {
      mine.completeExceptionally(e);
      throw e;
    } finally {
      synchronized (this) {
        loading.remove(key);
      }
    }
  }

  private synchronized void add(String key, Value<T> value) {
    values.put(key, value);
    bytes += value.bytes();
    while (bytes > capacity) {
      remove(values.keySet().iterator().next());
    }
  }

  synchronized void remove(String key) {
    Value<T> removed = values.remove(key);
    bytes -= removed == null ? 0 : removed.bytes();
  }
}
