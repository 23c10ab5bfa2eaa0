package io.parley.app.view.columns;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReader;
import org.jspecify.annotations.Nullable;

/**
 * A cache of results that were computed from Lucene segments. A result stays until its segment is
 * closed, or until others need its room. Thread-safe.
 */
final class SegmentCache {
  private record Name(IndexReader.CacheKey segment, Object what) {}

  private record Sized(Object value, int bytes) {}

  private final Cache<Name, Sized> entries;

  /** There is only one, so that a segment keeps it once, however often it is added. */
  private final IndexReader.ClosedListener forget;

  private final long capacity;

  SegmentCache(long capacity) {
    this.capacity = capacity;
    this.entries =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(capacity)
            .<Name, Sized>weigher((_, sized) -> sized.bytes())
            .build();
    this.forget =
        closed -> entries.asMap().keySet().removeIf(name -> name.segment().equals(closed));
  }

  <T> @Nullable T get(LeafReader segment, Object what, Class<T> type) {
    Sized found = entries.getIfPresent(new Name(segment.getCoreCacheHelper().getKey(), what));
    return found == null ? null : type.cast(found.value());
  }

  boolean hasRoomFor(long more) {
    return entries.policy().eviction().orElseThrow().weightedSize().orElseThrow() + more
        <= capacity;
  }

  /** Whether a value of this size leaves room for those of other segments. */
  boolean isWorthKeeping(long size) {
    return size <= capacity / 4;
  }

  /**
   * Caches a value of {@code size} bytes. It adds 256 for the key and the map's entry, so that
   * values without a size are limited too.
   */
  void put(LeafReader segment, Object what, Object value, long size) {
    IndexReader.CacheHelper core = segment.getCoreCacheHelper();
    entries.put(
        new Name(core.getKey(), what),
        new Sized(value, Math.clamp(size + 256, 0, Integer.MAX_VALUE)));
    core.addClosedListener(forget);
  }
}
