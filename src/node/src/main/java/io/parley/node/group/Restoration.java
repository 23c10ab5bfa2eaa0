package io.parley.node.group;

import io.parley.replica.PartitionCheckpoint;
import java.util.List;
import java.util.Optional;

/**
 * The checkpoint from which the new owner of a consumer group's partition continues. A checkpoint
 * <b>verifies</b> if this node can get the bytes of all its states, and they match their hashes.
 *
 * @param checkpoint the latest one that verifies; empty if none does
 * @param skipped the later checkpoints, which do not verify, newest first
 */
public record Restoration(Optional<PartitionCheckpoint> checkpoint, List<Skipped> skipped) {
  /** The outcome for a partition, or the reason for skipping one checkpoint. */
  public enum Result {
    RESTORED,
    /** There is no checkpoint to continue from, so the owner starts with empty states. */
    NONE,
    DAMAGED,
    /** Only unreachable nodes have the bytes, so the owner should try again. */
    UNAVAILABLE
  }

  /** A checkpoint that does not verify at this node. */
  public record Skipped(PartitionCheckpoint checkpoint, Result reason, String detail) {}

  /**
   * The outcome. If the partition's very first checkpoint was skipped too, and none is damaged, the
   * result is {@code NONE}, and the owner starts afresh. The empty state came before checkpoint
   * number 1, so that is one more step back. If number 1 is no longer kept, nothing is known to
   * precede the skipped ones, and the result is {@code UNAVAILABLE}.
   */
  public Result result() {
    if (checkpoint.isPresent()) {
      return Result.RESTORED;
    }
    if (skipped.stream().anyMatch(one -> one.reason() == Result.DAMAGED)) {
      return Result.DAMAGED;
    }
    return skipped.isEmpty() || skipped.stream().anyMatch(one -> one.checkpoint().number() == 1)
        ? Result.NONE
        : Result.UNAVAILABLE;
  }
}
