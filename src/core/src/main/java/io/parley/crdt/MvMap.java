package io.parley.crdt;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A map that merges by key, and keeps all values that were written concurrently. A write or a
 * removal replaces only the values that it has seen.
 *
 * <p>Immutable, and each change copies it. Every value has a {@link Dot}, and a version vector has
 * all dots that were ever seen. A value that one side has seen and no longer holds was replaced, so
 * removed keys leave no trace. Each origin must change only the result of its own last change, or a
 * merge that includes it.
 *
 * <p>Source: Almeida, Shoker and Baquero, "Delta State Replicated Data Types", 2018.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class MvMap<K, V> {
  /** Names one write: the {@code number}th of its origin. */
  public record Dot(Origin origin, long number) implements Comparable<Dot> {
    @Override
    public int compareTo(Dot other) {
      int byOrigin = origin.compareTo(other.origin);
      return byOrigin != 0 ? byOrigin : Long.compare(number, other.number);
    }
  }

  /** No key is without a value. */
  private final Map<K, SortedMap<Dot, V>> entries;

  private final VersionVector seen;

  private MvMap(Map<K, SortedMap<Dot, V>> entries, VersionVector seen) {
    this.entries = entries;
    this.seen = seen;
  }

  /** A map that has seen no write. */
  public static <K, V> MvMap<K, V> empty() {
    return new MvMap<>(Map.of(), VersionVector.EMPTY);
  }

  /** The keys that have a value; unmodifiable. */
  public Set<K> keys() {
    return Collections.unmodifiableSet(entries.keySet());
  }

  /** A key's values by their dots; unmodifiable. There are several after concurrent writes. */
  public SortedMap<Dot, V> get(K key) {
    return Collections.unmodifiableSortedMap(
        entries.getOrDefault(key, Collections.emptySortedMap()));
  }

  /** This map with a value in place of all that the key has. */
  public MvMap<K, V> put(Origin origin, K key, V value) {
    return put(origin, key, value, get(key).keySet());
  }

  /** This map with a value in place of those that the caller has read. Later ones stay. */
  public MvMap<K, V> put(Origin origin, K key, V value, Set<Dot> read) {
    Dot dot = new Dot(origin, seen.get(origin) + 1);
    SortedMap<Dot, V> values = without(key, read);
    values.put(dot, Objects.requireNonNull(value, "value"));
    return with(key, values, seen.with(origin, dot.number()));
  }

  /** This map without a key's values. */
  public MvMap<K, V> remove(K key) {
    return remove(key, get(key).keySet());
  }

  /** This map without the values that the caller has read. Later ones stay. */
  public MvMap<K, V> remove(K key, Set<Dot> read) {
    return with(key, without(key, read), seen);
  }

  private SortedMap<Dot, V> without(K key, Set<Dot> read) {
    SortedMap<Dot, V> values = new TreeMap<>(get(key));
    values.keySet().removeAll(read);
    return values;
  }

  private MvMap<K, V> with(K key, SortedMap<Dot, V> values, VersionVector nowSeen) {
    Map<K, SortedMap<Dot, V>> changed = new HashMap<>(entries);
    changed.compute(key, (same, old) -> values.isEmpty() ? null : values);
    return new MvMap<>(changed, nowSeen);
  }

  /** The values that neither side has replaced. */
  public MvMap<K, V> merge(MvMap<K, V> other) {
    Map<K, SortedMap<Dot, V>> merged = new HashMap<>();
    keepIn(merged, other);
    other.keepIn(merged, this);
    return new MvMap<>(merged, seen.merge(other.seen));
  }

  /**
   * Adds this map's values that the other has not replaced: it has never seen them, or has them
   * too.
   */
  private void keepIn(Map<K, SortedMap<Dot, V>> merged, MvMap<K, V> other) {
    entries.forEach(
        (key, values) ->
            values.forEach(
                (dot, value) -> {
                  if (other.seen.get(dot.origin()) < dot.number()
                      || other.get(key).containsKey(dot)) {
                    merged.computeIfAbsent(key, same -> new TreeMap<>()).put(dot, value);
                  }
                }));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MvMap<?, ?> that
        && entries.equals(that.entries)
        && seen.equals(that.seen);
  }

  @Override
  public int hashCode() {
    return 31 * entries.hashCode() + seen.hashCode();
  }

  @Override
  public String toString() {
    return entries.toString();
  }
}
