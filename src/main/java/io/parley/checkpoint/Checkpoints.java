package io.parley.checkpoint;

import io.parley.checkpoint.CheckpointRefusedException.Reason;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.AbortCell;
import io.parley.replica.BarrierCell;
import io.parley.replica.CheckpointCells;
import io.parley.replica.HeaderCell;
import io.parley.replica.RemovalCell;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The operations on checkpoints. Each call stages its change on a batch, or throws {@link
 * CheckpointRefusedException} and stages nothing.
 *
 * <p>A series is the checkpoints of one application. It has its own logical times, retention and
 * limits, and so have the checkpoints without a series. Ids are global. Only an opening in a series
 * waits for older nodes. The later cells do not, because such a node could not catch up anyway.
 */
public final class Checkpoints {
  /**
   * The most checkpoints without a series, opened by callers, that may exist at once, in any
   * status. All are in memory.
   */
  public static final int MAX = 1000;

  /**
   * The policy's checkpoints have their own limit, so that callers and the policy cannot block each
   * other. It covers all retained checkpoints, complete or not, and some that are collecting.
   */
  public static final int MAX_BY_POLICY = 2 * CheckpointPolicy.MAX_RETAIN + 100;

  /**
   * The limit on expected nodes over all checkpoints of callers. Each node means a header in
   * memory. It allows the maximum number of checkpoints with 64 nodes each.
   */
  static final int MAX_EXPECTED = 64 * MAX;

  /**
   * The most removals of single checkpoints in memory; see {@link SharedRemovals}. Enough for five
   * openings a second for an hour.
   */
  static final int MAX_REMOVED = 20_000;

  /** The id prefix reserved for checkpoints that the policy opens. */
  static final String POLICY_PREFIX = "policy-";

  /** Words that paths use in place of an id. */
  private static final Set<String> RESERVED = Set.of("latest", "policy");

  private Checkpoints() {}

  /**
   * The result of a submission.
   *
   * @param header the header that counts for the node
   * @param completed whether this submission made the checkpoint complete
   */
  public record Submitted(HeaderCell header, boolean completed) {}

  /** How a checkpoint was ended. */
  public enum Ended {
    /** It was open. */
    ABORTED,
    /** It was finished. */
    REMOVED
  }

  /**
   * Opens a checkpoint. If one exists with this id and the same contents, returns it unchanged.
   *
   * @param id null: a fresh one
   * @return the first opening of this id
   */
  public static BarrierCell open(
      WriteBatch batch,
      @Nullable String id,
      SortedSet<String> expected,
      Duration timeout,
      boolean automatic) {
    return open(batch, null, id, expected, timeout, automatic);
  }

  /**
   * As {@link #open(WriteBatch, String, SortedSet, Duration, boolean)}, in a series.
   *
   * @param series null: none
   * @throws io.parley.replica.UnknownKindException if another node would not understand a series
   */
  public static BarrierCell open(
      WriteBatch batch,
      @Nullable String series,
      @Nullable String id,
      SortedSet<String> expected,
      Duration timeout,
      boolean automatic) {
    if (id != null) {
      requireUnreserved(id);
      Optional<Checkpoint> known = Checkpoint.of(batch.checkpoints(), id);
      if (known.isPresent()) {
        requireIn(series, known.get());
        return same(known.get(), expected, timeout, automatic);
      }
    }
    if (series == null) {
      Room.requireForCallers(batch.checkpoints());
    } else {
      Room.requireInSeries(batch.checkpoints(), series);
    }
    String name = id != null ? id : batch.freshId();
    long micros = TimeUnit.MICROSECONDS.convert(timeout);
    return batch.write(stamp -> new BarrierCell(stamp, name, expected, micros, automatic, series));
  }

  private static void requireUnreserved(String id) {
    if (RESERVED.contains(BarrierCell.requireId(id))) {
      throw new InvalidInputException(
          "checkpoint id: got \"" + id + "\", want none of " + RESERVED);
    }
    if (id.startsWith(POLICY_PREFIX)) {
      throw new InvalidInputException(
          "checkpoint id: got \"%s\", want none that begins with %s, as those that the policy opens"
              .formatted(id, POLICY_PREFIX));
    }
  }

  /** The message does not name the other series, which the caller may have no right to read. */
  private static void requireIn(@Nullable String series, Checkpoint known) {
    if (!known.isIn(series)) {
      String where =
          known.series() == null
              ? "without a series"
              : series == null ? "in a series" : "in another series";
      throw new CheckpointRefusedException(
          Reason.CONFLICT,
          "The checkpoint \"%s\" exists already %s. All series share the ids, so begin each id with the name of its series."
              .formatted(known.id(), where));
    }
  }

  /** Opens an automatic checkpoint because the policy says so. */
  public static BarrierCell openByPolicy(
      WriteBatch batch, SortedSet<String> expected, Duration timeout) {
    Room.requireForPolicy(batch.checkpoints());
    return batch.open(POLICY_PREFIX + batch.freshId(), expected, timeout, true);
  }

  private static BarrierCell same(
      Checkpoint known, SortedSet<String> expected, Duration timeout, boolean automatic) {
    BarrierCell there = known.barrier();
    if (there.automatic() != automatic
        || !there.expected().equals(expected)
        || there.timeoutMicros() != TimeUnit.MICROSECONDS.convert(timeout)) {
      throw new CheckpointRefusedException(
          Reason.CONFLICT,
          "checkpoint \"%s\": got nodes %s, timeout %s, automatic %s; it is open with %s, %s, %s; want the same or another id"
              .formatted(
                  known.id(),
                  expected,
                  timeout,
                  automatic,
                  there.expected(),
                  timeout(there),
                  there.automatic()));
    }
    return there;
  }

  private static Duration timeout(BarrierCell barrier) {
    return Duration.ofNanos(barrier.timeoutMicros() * 1000);
  }

  /** The checkpoint of this id, or {@link Reason#UNKNOWN}. */
  public static Checkpoint require(CheckpointCells cells, String id) {
    return Checkpoint.of(cells, id)
        .orElseThrow(
            () ->
                new CheckpointRefusedException(
                    Reason.UNKNOWN, "checkpoint: got \"" + id + "\", want one that is known here"));
  }

  /**
   * Submits a node's state. Repeating a submission gives the same answer.
   *
   * @param head of bytes that are stored already
   */
  public static Submitted submit(
      WriteBatch batch, String id, String node, long logicalTime, StateHead head) {
    Checkpoint checkpoint = require(batch.checkpoints(), id);
    Optional<HeaderCell> earlier = expected(checkpoint, node);
    if (earlier.isPresent()) {
      HeaderCell header = earlier.get();
      if (header.logicalTime() != logicalTime
          || header.size() != head.size()
          || !header.root().equals(head.root())) {
        throw new CheckpointRefusedException(
            Reason.CONFLICT,
            "state of %s in \"%s\": got logical time %d, %d bytes, root %s; it submitted %d, %d bytes, root %s; want the same"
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
      return new Submitted(
          header, checkpoint.missing().isEmpty() && checkpoint.lastHeader().equals(header));
    }
    checkOpen(batch.checkpoints(), checkpoint, node, logicalTime, batch.nextTimestamp());
    HeaderCell header =
        batch.submit(checkpoint.barrier(), node, logicalTime, head.size(), head.root());
    return new Submitted(header, require(batch.checkpoints(), id).complete());
  }

  /**
   * Runs the checks that are possible before the bytes arrive. Does not compare with the node's
   * earlier submission.
   */
  public static void checkSubmission(
      CheckpointCells cells, String id, String node, long logicalTime, long nowMicros) {
    Checkpoint checkpoint = require(cells, id);
    if (expected(checkpoint, node).isEmpty()) {
      checkOpen(cells, checkpoint, node, logicalTime, nowMicros);
    }
  }

  private static Optional<HeaderCell> expected(Checkpoint checkpoint, String node) {
    if (!checkpoint.expected().contains(node)) {
      throw new CheckpointRefusedException(
          Reason.NOT_EXPECTED,
          "node: got \"%s\", want one that \"%s\" expects: %s"
              .formatted(node, checkpoint.id(), some(checkpoint.expected())));
    }
    return Optional.ofNullable(checkpoint.headers().get(node));
  }

  private static void checkOpen(
      CheckpointCells cells, Checkpoint checkpoint, String node, long logicalTime, long now) {
    Checkpoint.Status status = checkpoint.status(now);
    if (status != Checkpoint.Status.COLLECTING) {
      throw new CheckpointRefusedException(
          Reason.STALE,
          "checkpoint \"%s\": is %s, its deadline %d, the time here %d (microseconds); want one that is collecting"
              .formatted(
                  checkpoint.id(),
                  status.name().toLowerCase(Locale.ROOT),
                  checkpoint.deadline(),
                  now));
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

  /**
   * The logical time of a node in the last complete checkpoint that expected it; 0: none. Automatic
   * checkpoints count separately, because a log position and an application's own measure are not
   * comparable. For the same reason, an automatic checkpoint counts only if the node itself
   * submitted to it. Series do not count.
   */
  public static long floor(CheckpointCells cells, String node, boolean automatic) {
    return Checkpoint.all(cells).stream()
        .filter(c -> c.isIn(null) && c.barrier().automatic() == automatic)
        .filter(c -> c.complete() && c.expected().contains(node))
        .filter(c -> !automatic || header(c, node).origin().node().equals(node))
        .max(Comparator.comparingLong(Checkpoint::completedAt).thenComparing(Checkpoint::id))
        .map(c -> header(c, node).logicalTime())
        .orElse(0L);
  }

  /** A series is in the order of its openings, because a participant may finish an old one late. */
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

  /** Aborts an open checkpoint, removes a finished one. */
  public static Ended end(WriteBatch batch, String id) {
    Checkpoint checkpoint = require(batch.checkpoints(), id);
    if (checkpoint.status(batch.nextTimestamp()) == Checkpoint.Status.COLLECTING) {
      batch.writeImplied(
          stamp -> new AbortCell(stamp, id, checkpoint.latestOpened(), checkpoint.series()));
      return Ended.ABORTED;
    }
    remove(batch, checkpoint);
    return Ended.REMOVED;
  }

  static void remove(WriteBatch batch, Checkpoint checkpoint) {
    batch.writeImplied(
        stamp ->
            new RemovalCell(
                stamp, checkpoint.id(), checkpoint.latestOpened(), checkpoint.series()));
  }

  /** The open automatic checkpoints to which this node has not submitted yet, oldest first. */
  public static List<Checkpoint> awaiting(CheckpointCells cells, String node, long nowMicros) {
    return Checkpoint.all(cells).stream()
        .filter(c -> c.barrier().automatic() && c.missing().contains(node))
        .filter(c -> c.status(nowMicros) == Checkpoint.Status.COLLECTING)
        .sorted(Comparator.comparingLong(Checkpoint::openedAt))
        .toList();
  }

  /** When the last automatic checkpoint was opened; 0: never. */
  public static long lastAutomatic(CheckpointCells cells) {
    return Checkpoint.all(cells).stream()
        .filter(c -> c.barrier().automatic())
        .mapToLong(Checkpoint::openedAt)
        .max()
        .orElse(0);
  }

  /** The states that are needed, those of the latest checkpoint first; each once. */
  public static List<StateHead> states(CheckpointCells cells) {
    return Checkpoint.all(cells).stream()
        .flatMap(c -> cells.of(c.id()).stream())
        .filter(HeaderCell.class::isInstance)
        .map(HeaderCell.class::cast)
        .map(header -> new StateHead(header.size(), header.root()))
        .distinct()
        .toList();
  }

  private static String some(SortedSet<String> nodes) {
    return nodes.size() <= 20
        ? nodes.toString()
        : nodes.stream().limit(20).toList() + " and " + (nodes.size() - 20) + " more";
  }
}
