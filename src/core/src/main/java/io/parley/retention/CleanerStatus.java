package io.parley.retention;

import java.util.List;

/**
 * What retention and erasure wait for, as of the last step. Immutable.
 *
 * @param pendingErasures the number of erasures that may still cover bodies here; all are checked
 *     again after a start
 * @param missingBodies the number of bodies that are absent although no record removes them, and
 *     are being fetched from peers
 * @param reconciling whether this node may hold values whose deletion it has missed
 */
public record CleanerStatus(
    List<Hold> holds, int pendingErasures, int missingBodies, boolean reconciling) {

  /** Before the first step. */
  public static final CleanerStatus IDLE = new CleanerStatus(List.of(), 0, 0, false);

  /** Copies the list. */
  public CleanerStatus {
    holds = List.copyOf(holds);
  }
}
