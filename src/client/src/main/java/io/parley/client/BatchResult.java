package io.parley.client;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * What an {@link AtomicBatch} has written, as the responding node saw it. Values that the user may
 * not read are left out.
 *
 * @param entries the ids of the appended entries, in order
 * @param counters the new value of each changed counter, by name
 * @param maxima the value of each maximum, by name
 * @param stamps the stamp of the last write to each register, by name
 * @param elements the adds to sets and the writes of maps, in order. Since 1.2.0
 * @since 1.0.0
 */
public record BatchResult(
    List<Appended> entries,
    Map<String, BigInteger> counters,
    Map<String, Long> maxima,
    Map<String, String> stamps,
    List<Written> elements) {
  /** The result of a batch without sets and maps. */
  public BatchResult(
      List<Appended> entries,
      Map<String, BigInteger> counters,
      Map<String, Long> maxima,
      Map<String, String> stamps) {
    this(entries, counters, maxima, stamps, List.of());
  }

  /**
   * Copies the collections.
   *
   * @since 1.2.0
   */
  public BatchResult {
    entries = List.copyOf(entries);
    counters = Map.copyOf(counters);
    maxima = Map.copyOf(maxima);
    stamps = Map.copyOf(stamps);
    elements = List.copyOf(elements);
  }
}
