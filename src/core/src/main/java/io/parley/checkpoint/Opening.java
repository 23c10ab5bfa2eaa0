package io.parley.checkpoint;

import io.parley.merkle.Hash;
import io.parley.replica.BarrierCell;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The contents of an <b>opening</b>, the write that begins a checkpoint, without its writer and
 * time. It is stored as a {@link BarrierCell}. A checkpoint's headers are bound to them.
 *
 * @param id see {@link BarrierCell#requireId}
 * @param expected the nodes that must submit, see {@link BarrierCell#requireExpected}
 * @param timeoutMicros see {@link BarrierCell#requireTimeout}
 * @param automatic whether each expected node submits a snapshot of its replica by itself
 * @param series see {@link BarrierCell#requireSeries}; null: none
 */
public record Opening(
    String id,
    SortedSet<String> expected,
    long timeoutMicros,
    boolean automatic,
    @Nullable String series) {

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public Opening {
    BarrierCell.requireId(id);
    expected = BarrierCell.requireExpected(expected);
    BarrierCell.requireTimeout(timeoutMicros);
    if (series != null) {
      BarrierCell.requireSeries(series);
    }
  }

  /** An opening without a series. */
  public Opening(String id, SortedSet<String> expected, long timeoutMicros, boolean automatic) {
    this(id, expected, timeoutMicros, automatic, null);
  }

  /** What this barrier opened. */
  public static Opening of(BarrierCell barrier) {
    return new Opening(
        barrier.id(),
        barrier.expected(),
        barrier.timeoutMicros(),
        barrier.automatic(),
        barrier.series());
  }

  /** Identifies this opening in a header; {@link BarrierCell#opening} says how it is computed. */
  public Hash hash() {
    return BarrierCell.opening(id, expected, timeoutMicros, automatic, series);
  }
}
