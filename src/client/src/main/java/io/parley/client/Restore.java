package io.parley.client;

import java.util.List;

/**
 * What a {@link Processor} found when it took over a partition and looked for its latest usable
 * checkpoint.
 *
 * @param number of the restored checkpoint; 0 if there is none
 * @param bytes the size of its states
 * @param skipped the later checkpoints that could not be used, newest first
 * @since 1.0.0
 */
public record Restore(
    int partition, Result result, long number, long bytes, List<Skipped> skipped) {
  /**
   * Whether there was a checkpoint to continue from.
   *
   * @since 1.0.0
   */
  public enum Result {
    /** A checkpoint has verified. */
    RESTORED,
    /** There is none, so the partition begins at the group's start. */
    NONE,
    /** The stored bytes do not match their root. */
    DAMAGED,
    /** The bytes have not reached this node. */
    UNAVAILABLE
  }

  /**
   * A checkpoint that could not be used.
   *
   * @param reason {@link Result#DAMAGED} or {@link Result#UNAVAILABLE}
   * @since 1.0.0
   */
  public record Skipped(long number, Result reason, String detail) {}
}
