package io.parley.crdt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One bucket of an {@link OriginMap}: a leaf with sorted entries, or a branch with 16 children. The
 * shape depends only on the origins, not on the order of changes. Immutable.
 *
 * <p>Source: Bagwell, "Ideal Hash Trees", 2001, with path copying.
 */
@SuppressWarnings(
    "ReferenceEquality") // Shared subtrees and cached functions are found by identity.
final class OriginTrie<V> {
  /** A bucket with more origins is split, unless it is one of the deepest. */
  private static final int MAX_LEAF = 16;

  /** The result of a fold or a mapping of this subtree, as one link of a list. */
  private record Cached(Object function, Object result, @Nullable Cached next) {}

  private final List<Map.Entry<Origin, V>> entries;
  private final List<OriginTrie<V>> children;
  private final int size;

  /** Racing threads may lose a result and compute it again. */
  private @Nullable Cached cached;

  private OriginTrie(List<Map.Entry<Origin, V>> entries, List<OriginTrie<V>> children) {
    this.entries = entries;
    this.children = children;
    int sum = entries.size();
    for (OriginTrie<V> child : children) {
      sum += child.size;
    }
    this.size = sum;
  }

  /** Takes ownership of the entries, which are sorted by origin. */
  static <V> OriginTrie<V> of(List<Map.Entry<Origin, V>> entries, int depth) {
    OriginTrie<V> leaf = new OriginTrie<>(entries, List.of());
    return entries.size() <= MAX_LEAF || depth == Bucket.MAX_DEPTH
        ? leaf
        : new OriginTrie<>(List.of(), leaf.children(depth));
  }

  int size() {
    return size;
  }

  boolean isLeaf() {
    return children.isEmpty();
  }

  /** A leaf makes its children on demand. */
  List<OriginTrie<V>> children(int depth) {
    if (!isLeaf()) {
      return children;
    }
    List<List<Map.Entry<Origin, V>>> shares = new ArrayList<>();
    for (int i = 0; i < Bucket.WIDTH; i++) {
      shares.add(new ArrayList<>());
    }
    entries.forEach(entry -> shares.get(Bucket.index(entry.getKey(), depth)).add(entry));
    return shares.stream().map(share -> of(share, depth + 1)).toList();
  }

  @Nullable V get(Origin origin, int depth) {
    if (!isLeaf()) {
      return children.get(Bucket.index(origin, depth)).get(origin, depth + 1);
    }
    int at = position(origin);
    return holds(at, origin) ? entries.get(at).getValue() : null;
  }

  /** The number of entries before this origin. */
  private int position(Origin origin) {
    int low = 0;
    for (int high = entries.size(); low < high; ) {
      int middle = (low + high) / 2;
      if (entries.get(middle).getKey().compareTo(origin) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean holds(int at, Origin origin) {
    return at < entries.size() && entries.get(at).getKey().compareTo(origin) == 0;
  }

  OriginTrie<V> with(Origin origin, V value, int depth) {
    if (!isLeaf()) {
      return withChild(
          Bucket.index(origin, depth), depth, child -> child.with(origin, value, depth + 1));
    }
    List<Map.Entry<Origin, V>> changed = new ArrayList<>(entries);
    int at = position(origin);
    if (holds(at, origin)) {
      changed.remove(at);
    }
    changed.add(at, Map.entry(origin, value));
    return of(changed, depth);
  }

  OriginTrie<V> with(Bucket bucket, OriginTrie<V> content, int depth) {
    return depth == bucket.depth()
        ? content
        : withChild(bucket.index(depth), depth, child -> child.with(bucket, content, depth + 1));
  }

  private OriginTrie<V> withChild(int index, int depth, UnaryOperator<OriginTrie<V>> change) {
    List<OriginTrie<V>> changed = new ArrayList<>(children(depth));
    changed.set(index, change.apply(changed.get(index)));
    OriginTrie<V> branch = new OriginTrie<>(List.of(), changed);
    // A bucket with few origins must be a leaf, so that equal maps have the same shape.
    return branch.size > MAX_LEAF ? branch : of(new ArrayList<>(branch.sorted().entrySet()), depth);
  }

  void forEach(BiConsumer<Origin, V> action) {
    entries.forEach(entry -> action.accept(entry.getKey(), entry.getValue()));
    children.forEach(child -> child.forEach(action));
  }

  NavigableMap<Origin, V> sorted() {
    NavigableMap<Origin, V> sorted = new TreeMap<>();
    forEach(sorted::put);
    return sorted;
  }

  /** Collects the entries that the other trie lacks or has with another value. */
  void differences(OriginTrie<V> other, int depth, List<Map.Entry<Origin, V>> into) {
    if (this == other) {
      return;
    }
    // A branch has only children, and a leaf only entries, so just one of the loops runs. If the
    // other side is a leaf, it holds the origins of all these children.
    for (int i = 0; i < children.size(); i++) {
      children.get(i).differences(other.isLeaf() ? other : other.children.get(i), depth + 1, into);
    }
    for (int i = 0; i < entries.size(); i++) {
      Map.Entry<Origin, V> entry = entries.get(i);
      // Both leaves usually have the same origins, so the same index is tried before a search.
      V there =
          other.holds(i, entry.getKey())
              ? other.entries.get(i).getValue()
              : other.get(entry.getKey(), depth);
      if (!entry.getValue().equals(there)) {
        into.add(entry);
      }
    }
  }

  <W> OriginTrie<W> map(Function<V, W> function) {
    return cached(
        function,
        () -> {
          List<Map.Entry<Origin, W>> values = new ArrayList<>(entries.size());
          entries.forEach(
              entry -> values.add(Map.entry(entry.getKey(), function.apply(entry.getValue()))));
          List<OriginTrie<W>> below = new ArrayList<>(children.size());
          children.forEach(child -> below.add(child.map(function)));
          return new OriginTrie<>(values, below);
        });
  }

  <R> R fold(OriginMap.Fold<V, R> fold) {
    return cached(
        fold,
        () ->
            isLeaf()
                ? fold.leaf().apply(Collections.unmodifiableList(entries))
                : fold.branch().apply(children.stream().map(child -> child.fold(fold)).toList()));
  }

  @SuppressWarnings("unchecked") // A function always has the same type of result.
  private <R> R cached(Object function, Supplier<R> compute) {
    Cached first = cached;
    for (Cached one = first; one != null; one = one.next()) {
      if (one.function() == function) {
        return (R) one.result();
      }
    }
    R result = compute.get();
    cached = new Cached(function, result, first);
    return result;
  }
}
