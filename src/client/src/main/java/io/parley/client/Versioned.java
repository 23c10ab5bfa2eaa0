package io.parley.client;

import java.util.List;

/**
 * What a map has under a key.
 *
 * @param value the latest value, or all values combined by the map's {@linkplain ParleyMap#merging
 *     merge function}
 * @param version names the values that were read. A write or a removal with it leaves later ones
 * @param values each of the concurrent writes, the latest first
 * @param <V> the values
 * @since 1.2.0
 */
public record Versioned<V>(V value, String version, List<Stored<V>> values) {
  /** Copies the list. */
  public Versioned {
    values = List.copyOf(values);
  }

  /**
   * Whether concurrent writes have left several values. The next write with this version ends it.
   */
  public boolean hasConflict() {
    return values.size() > 1;
  }
}
