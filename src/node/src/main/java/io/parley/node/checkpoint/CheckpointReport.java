package io.parley.node.checkpoint;

import java.util.List;

/**
 * The result of verifying a checkpoint's states.
 *
 * @param valid whether everything matches
 * @param chunks that were read
 * @param mismatches what does not match, each in one sentence; at most {@link #MAX} of them
 */
public record CheckpointReport(boolean valid, long chunks, List<String> mismatches) {
  /** The limit on reported mismatches; nobody would read more. */
  public static final int MAX = 1000;

  /** Copies the list. */
  public CheckpointReport {
    mismatches = List.copyOf(mismatches);
  }
}
