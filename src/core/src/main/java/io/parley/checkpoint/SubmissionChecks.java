package io.parley.checkpoint;

import io.parley.checkpoint.CheckpointRefusedException.Reason;
import io.parley.replica.CheckpointCells;
import io.parley.replica.HeaderCell;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Decides whether a checkpoint accepts a participant's state, and throws a {@link
 * CheckpointRefusedException} if not. {@link Checkpoints} explains the terms.
 */
final class SubmissionChecks {
  private SubmissionChecks() {}

  /** Refuses a repeated submission that differs from the first. */
  static void requireSame(
      HeaderCell header, String id, String node, long logicalTime, StateHead head) {
    if (header.logicalTime() != logicalTime
        || header.size() != head.size()
        || !header.root().equals(head.root())) {
      throw new CheckpointRefusedException(
          Reason.CONFLICT,
          "state of %s in \"%s\": got logical time %d, %d bytes, root %s; it submitted %d, %d bytes, root %s; want the same. A participant submits only one state to a checkpoint, so open a new one for this state."
              .formatted(
                  node,
                  id,
                  logicalTime,
                  head.size(),
                  head.root(),
                  header.logicalTime(),
                  header.size(),
                  header.root()));
    }
  }

  /** The header that a node has submitted already. Refuses a node that is not expected. */
  static Optional<HeaderCell> earlierHeader(Checkpoint checkpoint, String node) {
    if (!checkpoint.expected().contains(node)) {
      throw new CheckpointRefusedException(
          Reason.NOT_EXPECTED,
          "node: got \"%s\", want one that \"%s\" expects: %s"
              .formatted(node, checkpoint.id(), abbreviated(checkpoint.expected())));
    }
    return Optional.ofNullable(checkpoint.headers().get(node));
  }

  /** Refuses a first submission that comes too late, or whose logical time has gone back. */
  static void requireAcceptable(
      CheckpointCells cells, Checkpoint checkpoint, String node, long logicalTime, long now) {
    Checkpoint.Status status = checkpoint.status(now);
    if (status != Checkpoint.Status.COLLECTING) {
      throw new CheckpointRefusedException(Reason.STALE, whyClosed(checkpoint, status, now));
    }
    String series = checkpoint.series();
    long floor =
        series == null
            ? floor(cells, node, checkpoint.barrier().automatic())
            : floorInSeries(cells, series, node);
    if (logicalTime < floor) {
      throw new CheckpointRefusedException(
          Reason.STALE,
          "logical time of %s: got %d, want >= %d, that of its last complete checkpoint %s"
              .formatted(
                  node, logicalTime, floor, series == null ? "of this kind" : "in this series"));
    }
  }

  private static String whyClosed(Checkpoint checkpoint, Checkpoint.Status status, long now) {
    String cause =
        switch (status) {
          case EXPIRED ->
              "has expired. Its deadline was %s, and this node's time is %s"
                  .formatted(instant(checkpoint.deadline()), instant(now));
          case ABORTED -> "was aborted";
          case CONFLICTED ->
              "is conflicted, because contradicting requests reached different nodes";
          case COMPLETE, COLLECTING -> "is complete";
        };
    return "The checkpoint \"%s\" %s. It takes no more states, so open a new checkpoint."
        .formatted(checkpoint.id(), cause);
  }

  private static Instant instant(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  /** As {@link Checkpoints#floor}. */
  static long floor(CheckpointCells cells, String node, boolean automatic) {
    return Checkpoint.all(cells).stream()
        .filter(c -> c.isIn(null) && c.barrier().automatic() == automatic)
        .filter(c -> c.complete() && c.expected().contains(node))
        .filter(c -> !automatic || header(c, node).origin().node().equals(node))
        .max(Comparator.comparingLong(Checkpoint::completedAt).thenComparing(Checkpoint::id))
        .map(c -> header(c, node).logicalTime())
        .orElse(0L);
  }

  /**
   * The floor in a series. It comes from the complete checkpoint that was opened last, and not from
   * the one that was completed last, because a participant may finish an old checkpoint late.
   */
  private static long floorInSeries(CheckpointCells cells, String series, String node) {
    return Checkpoint.all(cells).stream()
        .filter(c -> c.isIn(series) && c.complete() && c.expected().contains(node))
        .findFirst()
        .map(c -> header(c, node).logicalTime())
        .orElse(0L);
  }

  /** The header of an expected node in a complete checkpoint. */
  private static HeaderCell header(Checkpoint complete, String node) {
    return Objects.requireNonNull(complete.headers().get(node), node);
  }

  private static String abbreviated(SortedSet<String> nodes) {
    return nodes.size() <= 20
        ? nodes.toString()
        : nodes.stream().limit(20).toList() + " and " + (nodes.size() - 20) + " more";
  }
}
