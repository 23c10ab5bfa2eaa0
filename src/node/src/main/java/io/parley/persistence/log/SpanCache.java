package io.parley.persistence.log;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.log.LogTree.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Caches recently verified parts ({@link Span}s) of the logs' Merkle trees. A reader compares a
 * cached root with the root that it expects, so nothing has to be invalidated when a log is
 * rewritten. Thread-safe.
 */
final class SpanCache {
  /** In hashes: about 4 MiB, or the upper levels of 16 million entries. */
  static final int CAPACITY = 1 << 16;

  /** The memory of a key and a map entry, in hashes. */
  private static final int OVERHEAD = 4;

  record Subtree(Hash root, List<Hash> hashes) {
    static Subtree of(List<Hash> hashes) {
      return new Subtree(MerkleTree.root(hashes), List.copyOf(hashes));
    }
  }

  private record Key(int originNo, Span span) {}

  private final Map<Key, Subtree> subtrees = new LinkedHashMap<>(16, 0.75f, true);
  private final int capacity;
  private int weight;

  SpanCache(int capacity) {
    this.capacity = capacity;
  }

  synchronized Optional<Subtree> get(int originNo, Span span) {
    return Optional.ofNullable(subtrees.get(new Key(originNo, span)));
  }

  synchronized void put(int originNo, Span span, Subtree subtree) {
    if (subtrees.put(new Key(originNo, span), subtree) == null) {
      weight += span.count() + OVERHEAD;
    }
    // Evict the least recently used spans until the rest fits. The body takes the next one,
    // and the loop's update removes it.
    for (var oldest = subtrees.keySet().iterator(); weight > capacity; oldest.remove()) {
      weight -= oldest.next().span().count() + OVERHEAD;
    }
  }
}
