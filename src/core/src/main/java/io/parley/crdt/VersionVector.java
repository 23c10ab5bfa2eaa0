package io.parley.crdt;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a replica has: for each origin the version up to which all of its cells are here. An origin
 * that is absent has version 0.
 *
 * <p>Immutable; no version in it is below 1. Merges by the maximum of each origin. A changed copy
 * shares most of its memory with the original.
 *
 * <p>Source: Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", 1983.
 */
public final class VersionVector {

  public static final VersionVector EMPTY = new VersionVector(OriginMap.of(Map.of()));

  private static final OriginMap.Fold<Long, Long> LOWEST =
      OriginMap.Fold.of(Long.MAX_VALUE, version -> version, Math::min);

  private static final int MAX_KEPT_SORTED = 64;

  private final OriginMap<Long> versions;

  /** Computed on demand. Racing threads compute the same value. */
  private @Nullable SortedMap<Origin, Long> sorted;

  private VersionVector(OriginMap<Long> versions) {
    this.versions = versions;
  }

  /** The vector of a replica that has nothing. */
  public static VersionVector empty() {
    return EMPTY;
  }

  /**
   * A vector of the given versions; version 0 is the same as none.
   *
   * @throws IllegalArgumentException if a version is negative
   */
  public static VersionVector of(Map<Origin, Long> versions) {
    Map<Origin, Long> present = new HashMap<>();
    versions.forEach(
        (origin, version) -> {
          requireFrom(origin, version, 0);
          if (version > 0) {
            present.put(origin, version);
          }
        });
    return new VersionVector(OriginMap.of(present));
  }

  /** As {@link #of(Map)}, sharing the map's memory. */
  public static VersionVector of(OriginMap<Long> versions) {
    // The map can be shared only if it has no version below 1. The other way drops or refuses
    // those.
    return versions.fold(Bucket.ALL, LOWEST) > 0
        ? new VersionVector(versions)
        : of(versions.sorted(Bucket.ALL));
  }

  private static void requireFrom(Origin origin, long version, long present) {
    if (version < present) {
      throw new IllegalArgumentException(
          "version of %s: got %d, want >= %d".formatted(origin, version, present));
    }
  }

  /** The number of origins. */
  public int size() {
    return versions.size();
  }

  /** The version of {@code origin}, 0 when it is absent. */
  public long get(Origin origin) {
    Long version = versions.get(origin);
    return version == null ? 0 : version;
  }

  /**
   * This vector with {@code origin} at {@code version}.
   *
   * @throws IllegalArgumentException if {@code version} is negative or below the present one
   */
  public VersionVector with(Origin origin, long version) {
    long present = get(origin);
    requireFrom(origin, version, present);
    return version == present ? this : new VersionVector(versions.with(origin, version));
  }

  /** The least vector that covers both. */
  public VersionVector merge(VersionVector other) {
    if (other.covers(this)) {
      return other;
    }
    Map<Origin, Long> higher = other.above(this);
    return higher.isEmpty() ? this : new VersionVector(versions.withAll(higher));
  }

  /** The greatest vector that both cover. */
  public VersionVector minimum(VersionVector other) {
    if (other.covers(this)) {
      return this;
    }
    if (covers(other)) {
      return other;
    }
    Map<Origin, Long> least = new HashMap<>(asMap());
    above(other).keySet().forEach(origin -> least.put(origin, other.get(origin)));
    return of(least);
  }

  /** The versions that are higher here than in the other vector, as a new map. */
  public SortedMap<Origin, Long> above(VersionVector other) {
    SortedMap<Origin, Long> higher = new TreeMap<>();
    for (Map.Entry<Origin, Long> entry : versions.differences(other.versions)) {
      if (entry.getValue() > other.get(entry.getKey())) {
        higher.put(entry.getKey(), entry.getValue());
      }
    }
    return higher;
  }

  /** Whether this vector is at or above {@code other} for every origin. */
  public boolean covers(VersionVector other) {
    for (Map.Entry<Origin, Long> entry : other.versions.differences(versions)) {
      if (get(entry.getKey()) < entry.getValue()) {
        return false;
      }
    }
    return true;
  }

  /** How many versions {@code other} has that this vector lacks. */
  public long lacks(VersionVector other) {
    long lacking = 0;
    for (Map.Entry<Origin, Long> entry : other.versions.differences(versions)) {
      lacking += Math.max(0, entry.getValue() - get(entry.getKey()));
    }
    return lacking;
  }

  /** The versions of the origins that are present, in the origins' order; unmodifiable. */
  public SortedMap<Origin, Long> asMap() {
    SortedMap<Origin, Long> known = sorted;
    if (known == null) {
      known = versions.sorted(Bucket.ALL);
      // Only a small vector keeps its sorted copy. Large vectors share most of their buckets with
      // each other, but each copy would take the full memory.
      sorted = size() <= MAX_KEPT_SORTED ? known : null;
    }
    return known;
  }

  /** The versions of one node's incarnations. */
  public VersionVector ofNode(String node) {
    Map<Origin, Long> own = new HashMap<>();
    versions.forEach(
        (origin, version) -> {
          if (origin.node().equals(node)) {
            own.put(origin, version);
          }
        });
    return of(own);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VersionVector that && versions.equals(that.versions);
  }

  @Override
  public int hashCode() {
    return versions.hashCode();
  }

  @Override
  public String toString() {
    return versions.toString();
  }
}
