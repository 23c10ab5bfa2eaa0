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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Global checkpoints: opening, submitting, ending, reading, and the policy. Thread-safe.
 *
 * <p>A refused request fails with {@link UnknownNameException}, {@link NodeNotRegisteredException},
 * {@link StaleStateException}, {@link MergeConflictException} or {@link LimitReachedException}, and
 * changes nothing.
 */
public final class CheckpointService {
  /** What a waiting write of a checkpoint weighs. */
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
   * @param automatic defaults to true
   */
  public record OpeningRequest(
      @Nullable String id,
      @Nullable Collection<String> expected,
      @Nullable Duration timeout,
      @Nullable Boolean automatic) {}

  /** Opens a checkpoint. Repeating a request gives the same answer. */
  public CompletionStage<CheckpointView> open(OpeningRequest opening) {
    return writer.submit(opening(opening).operation(), CELL_BYTES);
  }

  /** As {@link #open}, for the caller to commit. */
  public Write<CheckpointView> opening(OpeningRequest opening) {
    Duration timeout = opening.timeout() == null ? policy().timeout() : opening.timeout();
    // The policy's bounds hold for every opening.
    CheckpointPolicy checked = new CheckpointPolicy(Optional.empty(), timeout, 1);
    return new Write<>(
        granted(
            batch -> {
              BarrierCell barrier =
                  Checkpoints.open(
                      batch,
                      opening.id(),
                      expected(opening.expected()),
                      checked.timeout(),
                      opening.automatic() == null || opening.automatic());
              return view(Checkpoints.require(batch.checkpoints(), barrier.id()));
            }),
        CELL_BYTES);
  }

  /** Runs on the writer, so the expected nodes are checked when the opening is written. */
  private SortedSet<String> expected(@Nullable Collection<String> asked) {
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
   */
  CompletionStage<Checkpoints.Submitted> submitWithin(
      Limit bytes, String id, String node, long logicalTime, StateHead head) {
    return writer.submit(
        granted(
            batch -> {
              if (!Checkpoints.require(batch.checkpoints(), id).headers().containsKey(node)) {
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
    return new Write<>(granted(batch -> Checkpoints.end(batch, id)), CELL_BYTES);
  }

  /** The checkpoint with this id. */
  public CheckpointView find(String id) {
    return Checkpoint.of(writer.state().checkpoints(), id)
        .map(this::view)
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "checkpoint: got \"" + id + "\", want one that is known at this node"));
  }

  /** All checkpoints, most recently opened first. */
  public List<CheckpointView> all() {
    return Checkpoint.all(writer.state().checkpoints()).stream().map(this::view).toList();
  }

  /** The most recently completed checkpoint, if any. */
  public Optional<CheckpointView> latest() {
    return all().stream()
        .filter(view -> view.status() == Checkpoint.Status.COMPLETE)
        .max(Comparator.comparingLong(view -> view.checkpoint().completedAt()));
  }

  private CheckpointView view(Checkpoint checkpoint) {
    return new CheckpointView(
        checkpoint,
        checkpoint.status(clock.time()),
        checkpoint.complete() ? Optional.of(checkpoint.combined().root()) : Optional.empty());
  }

  // ---- policy ----

  /** The current policy. */
  public CheckpointPolicy policy() {
    return policy(name -> store.only(RegisterCell.KIND, name));
  }

  private static CheckpointPolicy policy(Function<String, Optional<RegisterCell>> registers) {
    CheckpointPolicy policy =
        with(
            CheckpointPolicy.DEFAULT,
            registers.apply(CheckpointPolicy.REGISTER),
            CheckpointPolicy::withLines);
    for (Field field : Field.values()) {
      policy =
          with(
              policy,
              registers.apply(field.register()),
              (before, text) -> before.with(field, text));
    }
    return policy;
  }

  private static CheckpointPolicy with(
      CheckpointPolicy before,
      Optional<RegisterCell> register,
      BiFunction<CheckpointPolicy, String, CheckpointPolicy> change) {
    if (register.isEmpty() || register.get().deleted()) {
      return before;
    }
    try {
      return change.apply(before, new String(register.get().value(), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      // A later release may allow values that this one does not. Keep the previous value.
      return before;
    }
  }

  /**
   * Changes these fields on all nodes and returns the resulting policy at this node. Fails with
   * {@link IllegalArgumentException} if a value is not allowed.
   *
   * @param fields as {@link CheckpointPolicy#text} writes them
   */
  public Write<CheckpointPolicy> changing(Map<Field, String> fields) {
    return new Write<>(
        batch -> {
          CheckpointPolicy after = policy(batch::register);
          for (Map.Entry<Field, String> field : fields.entrySet()) {
            after = after.with(field.getKey(), field.getValue());
          }
          for (Field field : fields.keySet()) {
            batch.put(
                field.register(), "text/plain", after.text(field).getBytes(StandardCharsets.UTF_8));
          }
          return after;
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
