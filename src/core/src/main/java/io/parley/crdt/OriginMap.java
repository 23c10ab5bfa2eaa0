package io.parley.crdt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from origins to values. A changed copy shares all other {@link Bucket}s with the
 * original. So changes, comparisons and derived values cost as much as what has changed, however
 * many origins are idle. Thread-safe.
 */
public final class OriginMap<V> {
  /**
   * Computes one result from all entries, bucket by bucket. Keep each fold in a constant, because
   * buckets cache their results by its identity.
   *
   * @param leaf gets the entries of a bucket that is not split, sorted by origin
   * @param branch gets the results of the 16 children of a bucket that is split
   */
  public record Fold<V, R>(
      Function<List<Map.Entry<Origin, V>>, R> leaf, Function<List<R>, R> branch) {
    /** Combines one number or other result for each value. The order must not matter. */
    public static <V, R> Fold<V, R> of(R zero, Function<V, R> each, BinaryOperator<R> combine) {
      return new Fold<>(
          entries -> {
            // Each change of a counter passes here, where a stream would cost more than the sum.
            R result = zero;
            for (Map.Entry<Origin, V> one : entries) {
              result = combine.apply(result, each.apply(one.getValue()));
            }
            return result;
          },
          results -> results.stream().reduce(zero, combine));
    }
  }

  private final OriginTrie<V> root;

  private OriginMap(OriginTrie<V> root) {
    this.root = root;
  }

  /** A copy of a map. */
  public static <V> OriginMap<V> of(Map<Origin, V> values) {
    List<Map.Entry<Origin, V>> entries = new ArrayList<>(values.size());
    values.forEach((origin, value) -> entries.add(Map.entry(origin, value)));
    entries.sort(Map.Entry.comparingByKey());
    return new OriginMap<>(OriginTrie.of(entries, 0));
  }

  /** The number of origins. */
  public int size() {
    return root.size();
  }

  /** The value of an origin; null if there is none. */
  public @Nullable V get(Origin origin) {
    return root.get(origin, 0);
  }

  /** This map with a value set. */
  public OriginMap<V> with(Origin origin, V value) {
    return value.equals(get(origin)) ? this : new OriginMap<>(root.with(origin, value, 0));
  }

  /** This map with one bucket as it is in another map. */
  public OriginMap<V> with(Bucket bucket, OriginMap<V> source) {
    return new OriginMap<>(root.with(bucket, source.at(bucket), 0));
  }

  /** This map with several values set. */
  public OriginMap<V> withAll(Map<Origin, V> values) {
    OriginMap<V> changed = this;
    for (Map.Entry<Origin, V> one : values.entrySet()) {
      changed = changed.with(one.getKey(), one.getValue());
    }
    return changed;
  }

  /**
   * The entries that the other map lacks or has with another value, in the order of their buckets.
   */
  public List<Map.Entry<Origin, V>> differences(OriginMap<V> other) {
    List<Map.Entry<Origin, V>> differences = new ArrayList<>();
    root.differences(other.root, 0, differences);
    return differences;
  }

  /** The same origins with derived values. Keep the function in a constant, like a {@link Fold}. */
  public <W> OriginMap<W> map(Function<V, W> function) {
    return new OriginMap<>(root.map(function));
  }

  /** The result of a fold over one bucket. */
  public <R> R fold(Bucket bucket, Fold<V, R> fold) {
    return at(bucket).fold(fold);
  }

  /** Whether a bucket has children: it holds more than 16 origins and is not one of the deepest. */
  public boolean isSplit(Bucket bucket) {
    return !at(bucket).isLeaf();
  }

  /** A sorted, unmodifiable copy of a bucket's entries. */
  public SortedMap<Origin, V> sorted(Bucket bucket) {
    return Collections.unmodifiableSortedMap(at(bucket).sorted());
  }

  /** Visits all entries, in the order of their buckets. */
  public void forEach(BiConsumer<Origin, V> action) {
    root.forEach(action);
  }

  private OriginTrie<V> at(Bucket bucket) {
    OriginTrie<V> trie = root;
    for (int depth = 0; depth < bucket.depth(); depth++) {
      trie = trie.children(depth).get(bucket.index(depth));
    }
    return trie;
  }

  @Override
  @SuppressWarnings("unchecked") // Values are only compared.
  public boolean equals(@Nullable Object other) {
    return other instanceof OriginMap<?> that
        && size() == that.size()
        && differences((OriginMap<V>) that).isEmpty();
  }

  @Override
  public int hashCode() {
    return root.sorted().hashCode();
  }

  @Override
  public String toString() {
    return root.sorted().toString();
  }
}
