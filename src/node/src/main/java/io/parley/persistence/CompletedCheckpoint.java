package io.parley.persistence;

import io.parley.merkle.Hash;
import io.parley.replica.BarrierCell;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stored summary of a checkpoint for which this node has every participant's header.
 *
 * @param combinedRoot the Merkle root over the headers of all participants
 * @param opened the timestamp of its opening
 * @param completed the timestamp from which it was complete
 * @param nodes the number of participants, at least 1
 * @param stateBytes the sizes of all their states together
 * @param minLogicalTime the least logical time in its headers
 * @param maxLogicalTime the greatest logical time in its headers
 * @param series the checkpoint's series, or null if it belongs to none
 */
public record CompletedCheckpoint(
    String id,
    Hash combinedRoot,
    long opened,
    long completed,
    int nodes,
    long stateBytes,
    long minLogicalTime,
    long maxLogicalTime,
    @Nullable String series) {

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public CompletedCheckpoint {
    BarrierCell.requireId(id);
    Objects.requireNonNull(combinedRoot, "combinedRoot");
    if (nodes < 1) {
      throw new IllegalArgumentException("nodes: got " + nodes + ", want >= 1");
    }
    if (stateBytes < nodes) {
      throw new IllegalArgumentException(
          "state bytes: got " + stateBytes + ", want >= 1 for each of " + nodes + " nodes");
    }
    if (minLogicalTime > maxLogicalTime) {
      throw new IllegalArgumentException(
          "logical times: got " + minLogicalTime + " to " + maxLogicalTime + ", want min <= max");
    }
  }

  /** A checkpoint without a series. */
  public CompletedCheckpoint(
      String id,
      Hash combinedRoot,
      long opened,
      long completed,
      int nodes,
      long stateBytes,
      long minLogicalTime,
      long maxLogicalTime) {
    this(
        id,
        combinedRoot,
        opened,
        completed,
        nodes,
        stateBytes,
        minLogicalTime,
        maxLogicalTime,
        null);
  }
}
