package io.parley.segment;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The most recently used pages of all indexes of a node. Thread-safe. */
final class PageCache {
  private record Key(PagedFile file, int number) {}

  private final Map<Key, byte[]> pages = new LinkedHashMap<>(16, 0.75f, true);
  private final long capacity;
  private final AtomicLong unstored = new AtomicLong();
  private long bytes;

  PageCache(long capacity) {
    this.capacity = capacity;
  }

  /** Counts a change of the new pages that any index holds beside the cache. */
  void countUnstored(long change) {
    unstored.addAndGet(change);
  }

  /** Whether all indexes together hold too many new pages. */
  boolean hasManyUnstored() {
    return unstored.get() > capacity / 4;
  }

  synchronized byte @Nullable [] get(PagedFile file, int number) {
    return pages.get(new Key(file, number));
  }

  synchronized void put(PagedFile file, int number, byte[] content) {
    if (pages.put(new Key(file, number), content) == null) {
      bytes += content.length;
    }
    for (var oldest = pages.values().iterator(); bytes > capacity; oldest.remove()) {
      bytes -= oldest.next().length;
    }
  }

  synchronized void remove(PagedFile file) {
    for (int number = PageFormat.pagesOf(file.length) - 1; number >= 0; number--) {
      byte[] content = pages.remove(new Key(file, number));
      bytes -= content == null ? 0 : content.length;
    }
  }
}
