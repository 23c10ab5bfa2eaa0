package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.CheckpointPolicy.Field;
import io.parley.checkpoint.CheckpointRefusedException;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHead;
import io.parley.gossip.Peer;
import io.parley.node.config.Limit;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.NodeNotRegisteredException;
import io.parley.node.error.ParleyException;
import io.parley.node.error.StaleStateException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.BarrierCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens, ends and reads checkpoints, takes their participants' states, and keeps their policies. A
 * checkpoint puts the states of several nodes or applications under one hash. Thread-safe.
 *
 * <p>A refused request fails with {@link UnknownNameException}, {@link NodeNotRegisteredException},
 * {@link StaleStateException}, {@link MergeConflictException} or {@link LimitReachedException}, and
 * changes nothing.
 */
public final class CheckpointService {
  /** The bytes that a write of one checkpoint cell counts for in the writer's queue. */
  static final int CELL_BYTES = 400;

  private final Writes writer;
  private final Store store;
  private final NodeClock clock;

  public CheckpointService(Writes writer, Store store, NodeClock clock) {
    this.writer = writer;
    this.store = store;
    this.clock = clock;
  }

  /**
   * A request to open a checkpoint. A null field takes its default.
   *
   * @param id defaults to a fresh id
   * @param expected defaults to this node and its peers that are not removed
   * @param timeout defaults to the policy's timeout
   * @param automatic defaults to true, and in a series to false
   * @param series defaults to none
   */
  public record OpeningRequest(
      @Nullable String id,
      @Nullable Collection<String> expected,
      @Nullable Duration timeout,
      @Nullable Boolean automatic,
      @Nullable String series) {
    /** A request without a series. */
    public OpeningRequest(
        @Nullable String id,
        @Nullable Collection<String> expected,
        @Nullable Duration timeout,
        @Nullable Boolean automatic) {
      this(id, expected, timeout, automatic, null);
    }
  }

  /** Opens a checkpoint. Repeating a request gives the same answer. */
  public CompletionStage<CheckpointView> open(OpeningRequest opening) {
    return writer.submit(opening(opening).operation(), CELL_BYTES);
  }

  /** As {@link #open}, for the caller to commit. */
  public Write<CheckpointView> opening(OpeningRequest opening) {
    String series = opening.series();
    Duration asked = opening.timeout();
    boolean automatic = opening.automatic() == null ? series == null : opening.automatic();
    // This policy is built only so that its constructor checks the timeout's bounds. Its other two
    // values are placeholders.
    Duration timeout =
        new CheckpointPolicy(
                Optional.empty(), asked == null ? defaultTimeout(series, automatic) : asked, 1)
            .timeout();
    return new Write<>(
        granted(
            batch -> {
              BarrierCell barrier =
                  Checkpoints.open(
                      batch,
                      series,
                      opening.id(),
                      expected(opening),
                      asked == null ? joinedTimeout(batch, opening).orElse(timeout) : timeout,
                      automatic);
              return view(Checkpoints.require(batch.checkpoints(), barrier.id()));
            }),
        CELL_BYTES);
  }

  /**
   * The policy's timeout. If that is the default one, snapshots get as long again for every 100,000
   * names, which a busy node needs to write them.
   */
  Duration defaultTimeout(@Nullable String series, boolean automatic) {
    Duration timeout = policy(series).timeout();
    return automatic && timeout.equals(CheckpointPolicy.DEFAULT.timeout())
        ? timeout.multipliedBy(1 + Math.min(1_000, writer.state().usage().names() / 100_000))
        : timeout;
  }

  /**
   * The timeout that a checkpoint of a series already has. A participant that opens it again after
   * a change of the policy must use the same one, or its opening would conflict.
   */
  private static Optional<Duration> joinedTimeout(WriteBatch batch, OpeningRequest opening) {
    return Optional.ofNullable(opening.id())
        .filter(id -> opening.series() != null)
        .flatMap(id -> Checkpoint.of(batch.checkpoints(), id))
        .map(known -> Duration.of(known.barrier().timeoutMicros(), ChronoUnit.MICROS));
  }

  /** Runs on the writer, so the expected nodes are checked when the opening is written. */
  private SortedSet<String> expected(OpeningRequest opening) {
    Collection<String> asked = opening.expected();
    if (asked != null && opening.series() != null) {
      return new TreeSet<>(asked);
    }
    SortedSet<String> registered = registered();
    if (asked == null) {
      return registered;
    }
    for (String node : asked) {
      if (!registered.contains(node)) {
        throw new NodeNotRegisteredException(
            "expectedNodes: got \"" + node + "\", want some of " + registered);
      }
    }
    return new TreeSet<>(asked);
  }

  /** This node, and its peers that are not removed and have sent at least one message. */
  SortedSet<String> registered() {
    TreeSet<String> registered = new TreeSet<>();
    registered.add(writer.state().current().node());
    writer.status().peers().stream()
        .filter(Peer::expected)
        .forEach(peer -> registered.add(peer.node()));
    return registered;
  }

  /**
   * Like {@link #submit}, for an API caller. A state that is new to the checkpoint must fit within
   * the storage limit.
   *
   * @param guard throws if the caller may not submit. It runs on the writer, because the id may
   *     have passed to another series during the upload
   */
  CompletionStage<Checkpoints.Submitted> submitWithin(
      Limit bytes,
      Consumer<Checkpoint> guard,
      String id,
      String node,
      long logicalTime,
      StateHead head) {
    return writer.submit(
        granted(
            batch -> {
              Checkpoint checkpoint = Checkpoints.require(batch.checkpoints(), id);
              guard.accept(checkpoint);
              if (!checkpoint.headers().containsKey(node)) {
                bytes.require(batch.usage().bytes(), head.size());
              }
              return Checkpoints.submit(batch, id, node, logicalTime, head);
            }),
        CELL_BYTES);
  }

  /** Submits a state whose bytes are in the store; see {@link Checkpoints#submit}. */
  public CompletionStage<Checkpoints.Submitted> submit(
      String id, String node, long logicalTime, StateHead head) {
    return writer.submit(
        granted(batch -> Checkpoints.submit(batch, id, node, logicalTime, head)), CELL_BYTES);
  }

  /** Runs the checks that are possible before the bytes arrive. */
  void checkSubmission(String id, String node, long logicalTime) {
    try {
      Checkpoints.checkSubmission(
          writer.state().checkpoints(), id, node, logicalTime, clock.time());
    } catch (CheckpointRefusedException e) {
      throw translated(e);
    }
  }

  /** Aborts an open checkpoint, or removes a finished one. */
  public Write<Checkpoints.Ended> ending(String id) {
    return ending(id, checkpoint -> {});
  }

  /** As {@link #ending(String)}, unless the guard throws. */
  public Write<Checkpoints.Ended> ending(String id, Consumer<Checkpoint> guard) {
    return new Write<>(
        granted(
            batch -> {
              guard.accept(Checkpoints.require(batch.checkpoints(), id));
              return Checkpoints.end(batch, id);
            }),
        CELL_BYTES);
  }

  /** The checkpoint with this id. */
  public CheckpointView find(String id) {
    return Checkpoint.of(writer.state().checkpoints(), id)
        .map(this::view)
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "checkpoint: got \""
                        + id
                        + "\", want one that is known at this node; \"parley checkpoints\" lists them"));
  }

  /** The checkpoints of all series and of none, most recently opened first. */
  public List<CheckpointView> all() {
    return Checkpoint.all(writer.state().checkpoints()).stream().map(this::view).toList();
  }

  /** As {@link Checkpoint#ofSeries}. */
  public List<CheckpointView> ofSeries(@Nullable String series) {
    return Checkpoint.ofSeries(writer.state().checkpoints(), series).stream()
        .map(this::view)
        .toList();
  }

  /** The most recently completed checkpoint without a series, if any. */
  public Optional<CheckpointView> latest() {
    return latest(null);
  }

  /** In a series, the complete checkpoint that was opened last; for null, as {@link #latest()}. */
  public Optional<CheckpointView> latest(@Nullable String series) {
    Stream<Checkpoint> complete =
        Checkpoint.all(writer.state().checkpoints()).stream()
            .filter(one -> one.isIn(series) && one.complete());
    return (series == null
            ? complete.max(Comparator.comparingLong(Checkpoint::completedAt))
            : complete.findFirst())
        .map(this::view);
  }

  private CheckpointView view(Checkpoint checkpoint) {
    return new CheckpointView(
        checkpoint,
        checkpoint.status(clock.time()),
        checkpoint.complete() ? Optional.of(checkpoint.combined().root()) : Optional.empty());
  }

  // ---- policy ----

  /** The cluster's policy. */
  public CheckpointPolicy policy() {
    return policy(null);
  }

  /** The policy that holds in a series; for null, the cluster's. */
  public CheckpointPolicy policy(@Nullable String series) {
    return PolicyRegisters.read(name -> store.only(RegisterCell.KIND, name), series);
  }

  /** How many checkpoints a series keeps. */
  public int retain(String series) {
    return policy(series).retain();
  }

  /**
   * Changes these fields on all nodes and returns the resulting policy at this node. Fails with
   * {@link IllegalArgumentException} if a value is not allowed.
   *
   * @param fields as {@link CheckpointPolicy#text} writes them
   */
  public Write<CheckpointPolicy> changing(Map<Field, String> fields) {
    return changing(null, fields);
  }

  /** As {@link #changing(Map)}, for a series. An empty value makes it follow the cluster again. */
  public Write<CheckpointPolicy> changing(@Nullable String series, Map<Field, String> fields) {
    return changing(series, fields, dropped -> {});
  }

  /** The same, but {@code check} gets the checkpoints that would go at once, and may throw. */
  public Write<CheckpointPolicy> changing(
      @Nullable String series, Map<Field, String> fields, Consumer<List<Checkpoint>> check) {
    return new Write<>(
        batch -> {
          check.accept(
              PolicyRegisters.dropped(
                  batch::register, batch.checkpoints(), batch.now(), series, fields));
          return PolicyRegisters.change(batch, series, fields);
        },
        Field.values().length * CELL_BYTES);
  }

  /** Translates the core's refusals into this layer's exceptions. */
  static <T> Operation<T> granted(Function<WriteBatch, T> operation) {
    return batch -> {
      try {
        return operation.apply(batch);
      } catch (CheckpointRefusedException e) {
        throw translated(e);
      }
    };
  }

  private static ParleyException translated(CheckpointRefusedException e) {
    return switch (e.reason()) {
      case UNKNOWN -> new UnknownNameException(e.getMessage());
      case NOT_EXPECTED -> new NodeNotRegisteredException(e.getMessage());
      case STALE -> new StaleStateException(e.getMessage());
      case CONFLICT -> new MergeConflictException(e.getMessage());
      case TOO_MANY -> new LimitReachedException(e.getMessage());
    };
  }
}
