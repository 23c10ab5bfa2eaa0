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
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The operations on checkpoints. A checkpoint binds the states of several participants under one
 * hash, without a coordinator. Each call stages its change on a batch, or throws {@link
 * CheckpointRefusedException} and stages nothing.
 *
 * <h2>Terms</h2>
 *
 * <p>A <b>participant</b>, which the API calls a node, submits a <b>state</b>: any bytes, with a
 * <b>logical time</b> that measures its progress. In an <b>automatic</b> checkpoint, each node
 * submits a {@link Snapshot} of its replica by itself. A <b>series</b> is the checkpoints of one
 * application. It has its own logical times, retention and limits, and so have the checkpoints
 * without a series. All series share the ids.
 *
 * <h2>Protocol</h2>
 *
 * <p>Each step writes a cell, at any node, and gossip replicates it. Every node derives the same
 * {@link Checkpoint} from the same cells.
 *
 * <ol>
 *   <li>{@code open} writes a {@link BarrierCell}, the <b>opening</b>, with the expected
 *       participants and a timeout.
 *   <li>{@link #submit} writes a {@link HeaderCell} with the size and Merkle root of one state. The
 *       bytes are stored beforehand, and the other nodes fetch them by {@link Transfer}.
 *   <li>The checkpoint is complete once each participant has a header that was written by the
 *       deadline. Its {@link CombinedTree} then gives the one hash.
 *   <li>{@link #end} writes an {@link AbortCell} while the checkpoint is collecting, and otherwise
 *       a {@link RemovalCell}. {@link Retention} removes old checkpoints.
 * </ol>
 *
 * <h2>Hard cases</h2>
 *
 * <ul>
 *   <li>A request is repeated, perhaps at another node. Equal openings count as one, and so do
 *       equal headers of a participant.
 *   <li>Nodes that are cut off from each other accept contradicting requests. Both cells stay, and
 *       every node reports the checkpoint as conflicted.
 *   <li>A header is written in time, but arrives after the deadline. Its timestamp decides, so an
 *       expired checkpoint can still become complete.
 *   <li>A participant comes back with an outdated state. A logical time below that of its last
 *       complete checkpoint is refused ({@link #floor}).
 *   <li>A cell arrives after its checkpoint was removed. The removal stays as a tombstone, and
 *       covers that cell too ({@link SharedRemovals}).
 * </ul>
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
   * The limit on expected nodes over all checkpoints of callers. Each expected node keeps one
   * header cell in memory. It allows the maximum number of checkpoints with 64 nodes each.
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
        return requireSameOpening(known.get(), expected, timeout, automatic);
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

  private static BarrierCell requireSameOpening(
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

  /** The checkpoint with this id. Refuses an unknown id with {@link Reason#UNKNOWN}. */
  public static Checkpoint require(CheckpointCells cells, String id) {
    return Checkpoint.of(cells, id)
        .orElseThrow(
            () ->
                new CheckpointRefusedException(
                    Reason.UNKNOWN,
                    "checkpoint: got \""
                        + id
                        + "\", want one that is known here. Check the id. Retention may have removed it, or its opening may not have reached this node yet."));
  }

  /**
   * Submits a node's state. Repeating a submission gives the same answer.
   *
   * @param head the size and root of the state, whose bytes must be stored already
   */
  public static Submitted submit(
      WriteBatch batch, String id, String node, long logicalTime, StateHead head) {
    Checkpoint checkpoint = require(batch.checkpoints(), id);
    Optional<HeaderCell> earlier = SubmissionChecks.earlierHeader(checkpoint, node);
    if (earlier.isPresent()) {
      HeaderCell header = earlier.get();
      SubmissionChecks.requireSame(header, id, node, logicalTime, head);
      return new Submitted(
          header, checkpoint.missing().isEmpty() && checkpoint.lastHeader().equals(header));
    }
    SubmissionChecks.requireAcceptable(
        batch.checkpoints(), checkpoint, node, logicalTime, batch.nextTimestamp());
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
    if (SubmissionChecks.earlierHeader(checkpoint, node).isEmpty()) {
      SubmissionChecks.requireAcceptable(cells, checkpoint, node, logicalTime, nowMicros);
    }
  }

  /**
   * The logical time of a node in the last complete checkpoint that expected it; 0: none. Automatic
   * checkpoints count separately, because a log position and an application's own measure are not
   * comparable. For the same reason, an automatic checkpoint counts only if the node itself
   * submitted to it. Series do not count.
   */
  public static long floor(CheckpointCells cells, String node, boolean automatic) {
    return SubmissionChecks.floor(cells, node, automatic);
  }

  /** Aborts an open checkpoint, removes a finished one. */
  public static Ended end(WriteBatch batch, String id) {
    Checkpoint checkpoint = require(batch.checkpoints(), id);
    if (checkpoint.status(batch.nextTimestamp()) == Checkpoint.Status.COLLECTING) {
      batch.write(
          stamp -> new AbortCell(stamp, id, checkpoint.latestOpened(), checkpoint.series()));
      return Ended.ABORTED;
    }
    remove(batch, checkpoint);
    return Ended.REMOVED;
  }

  static void remove(WriteBatch batch, Checkpoint checkpoint) {
    batch.write(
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
}
