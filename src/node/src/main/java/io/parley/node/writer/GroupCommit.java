package io.parley.node.writer;

import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Message;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnconfirmedException;
import io.parley.persistence.transaction.FullDisk;
import io.parley.replica.CellKey;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.Deduplicator;
import io.parley.replica.InDoubtException;
import io.parley.replica.Limits;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits the messages and writes of one turn in one transaction, and decides what each caller is
 * told. Only the {@link Writer} runs it. Any thread may read its state.
 */
public final class GroupCommit {
  private static final System.Logger LOG = System.getLogger(GroupCommit.class.getName());

  /**
   * The message for a write that is refused because the peers have reached their limit on origins,
   * and would not accept this node's new one.
   */
  public static final String NO_ROOM =
      "origins: this node's peers have reached their limit of origins, and would not accept its writes; write to a node with an older database";

  /** Why a node that has not joined takes no writes. */
  public static final String NOT_JOINED =
      "node: still joining, it takes no writes yet; try again in a moment. If this lasts, see in parley status whether its peers have removed it";

  /**
   * Dequeued writes deferred to the next turn, because the last turn reached its limit on replaced
   * bytes.
   */
  private volatile List<WriteQueue.PendingWrite<?>> deferred = List.of();

  private volatile ReplicaState state;

  /**
   * Whether the last commit failed, so that the store may have more than {@link #state} shows. For
   * example, the database may have committed just before its connection broke. Every failure sets
   * the flag, even one that wrote nothing. The next successful commit or {@link #recover probe}
   * clears it, because the state has then been read from the store again.
   *
   * <p>Meanwhile a drain does not declare the node safe to remove, and no chunks of checkpoints are
   * deleted, because a cell that the state lacks may need them.
   */
  private volatile boolean doubtful;

  /** As {@link Writer#draining()}. */
  volatile @Nullable String draining;

  /** As {@link Writer#maintain}. */
  final AtomicReference<@Nullable Predicate<WriteBatch>> maintenance = new AtomicReference<>();

  private final Gossip gossip;
  private final Committer committer;
  private final NodeClock clock;
  private final WriteFailure failure;
  private final WriterObserver observer;
  private final Supplier<GossipStatus> status;

  GroupCommit(
      Gossip gossip,
      Committer committer,
      NodeClock clock,
      WriteFailure failure,
      WriterObserver observer,
      Supplier<GossipStatus> status) {
    this.gossip = gossip;
    this.committer = committer;
    this.clock = clock;
    this.failure = failure;
    this.observer = observer;
    this.status = status;
    this.state = gossip.state();
  }

  ReplicaState state() {
    return state;
  }

  boolean doubtful() {
    return doubtful;
  }

  /** The writes that the next turn must take. */
  List<WriteQueue.PendingWrite<?>> deferred() {
    return deferred;
  }

  /** Shows what an administrator changed between turns. */
  void refresh() {
    state = gossip.state();
    observer.refreshed(state);
  }

  /** Returns the answers to the callers, also if the commit failed. */
  List<Runnable> run(List<Message> messages, List<WriteQueue.PendingWrite<?>> writes) {
    deferred = List.of();
    List<Runnable> outcomes = new ArrayList<>();
    long bytes =
        messages.stream().mapToLong(Message::weight).sum()
            + writes.stream().mapToLong(WriteQueue.PendingWrite::bytes).sum();
    try {
      failure.written(commit(messages, writes, outcomes));
      doubtful = false;
    } catch (InDoubtException e) {
      failure.failed("the store: " + e.getMessage(), bytes, e);
      fail(writes, new UnconfirmedException("store: " + e.getMessage(), e), outcomes);
    } catch (StoreException e) {
      failure.failed("the store: " + e.getMessage(), bytes, e);
      String detail =
          FullDisk.explain(e)
              .map(full -> full + "; nothing was written")
              .orElse("store: it cannot commit now, nothing was written; try again");
      fail(writes, new ReplicationException(detail, e), outcomes);
    } catch (RuntimeException | Error e) {
      committer.abandon();
      failure.failed("the writer: " + e, bytes, e);
      fail(
          writes,
          new UnconfirmedException(
              "writer: it failed unexpectedly, so the write may or may not be stored; the server's log has the cause",
              e),
          outcomes);
    }
    // The deferred writes are the last of the list, and are reported in the turn that answers
    // them.
    long now = System.nanoTime();
    writes.stream()
        .limit(writes.size() - deferred.size())
        .forEach(w -> observer.answered(now - w.since()));
    return outcomes;
  }

  /** Probes the store, because a node that is not ready may get no write to test it with. */
  void recover() {
    int bytes = failure.due();
    if (bytes == 0) {
      return;
    }
    try {
      committer.probe(clock.read(), bytes);
      // The state now includes anything that an in-doubt commit wrote.
      state = gossip.state();
      doubtful = false;
      failure.written(bytes);
    } catch (StoreException e) {
      failure.failed("the store: " + e.getMessage(), 0, e);
    }
  }

  /** Commits the messages and writes, and returns the changes. */
  private Changes commit(
      List<Message> messages, List<WriteQueue.PendingWrite<?>> writes, List<Runnable> outcomes) {
    Predicate<WriteBatch> work = maintenance.getAndSet(null);
    boolean again;
    WriteBatch batch;
    try {
      ClockReading reading = clock.read();
      batch = committer.begin(reading);
      // Beginning may have reloaded what an in-doubt commit wrote, which no observer has seen.
      observer.refreshed(gossip.state());
      // The batch's time is the one that gossip has chosen, which differs from the wall clock if
      // that is wrong (I5). Let the rest of the node use the same time.
      clock.goBy(reading, batch.now());
      String refusal = draining;
      if (refusal != null) {
        // Operations still run, so that a retry with an idempotency key gets its first response.
        batch.refuseWrites(new ReplicationException(refusal));
      }
      messages.forEach(m -> gossip.receive(m, batch));
      boolean validTime = NodeClock.fault(batch.now()).isEmpty();
      if (validTime && !messages.isEmpty() && !writes.isEmpty()) {
        // The writes must not build on a copy that is about to be taken back.
        committer.takeBack(batch);
      }
      announce(writes, batch);
      for (int i = 0; i < writes.size() && deferred.isEmpty(); i++) {
        if (batch.replacedBytes() > Limits.MAX_REPLACED_BYTES) {
          deferred = List.copyOf(writes.subList(i, writes.size()));
        } else {
          outcomes.add(stage(writes.get(i), batch));
        }
      }
      // The maintenance stages its writes here, unless the clock gives no valid timestamp. It
      // returns whether it wants another turn, which it gets only if this commit succeeds.
      again = work != null && validTime && work.test(batch);
      if (validTime) {
        committer.takeBack(batch);
      }
    } catch (StoreException e) {
      committer.abandon();
      throw e;
    }
    long before = System.nanoTime();

    Changes changes = batch.changes();
    committer.commitAndPublish(batch, () -> publish(batch, changes, writes.size(), before));
    if (again) {
      maintenance.set(work);
    }
    return changes;
  }

  /** Announces all identities and names first, so that few queries serve the whole batch. */
  private static void announce(List<WriteQueue.PendingWrite<?>> writes, WriteBatch batch) {
    List<CellKey> names = new ArrayList<>(writes.size());
    for (WriteQueue.PendingWrite<?> write : writes) {
      Deduplicator.expect(batch, write.operation().identities());
      CellKey name = write.name();
      if (name != null) {
        names.add(name);
      }
    }
    if (names.size() > 1) {
      batch.prefetch(names);
    }
  }

  private void publish(WriteBatch batch, Changes changes, int writes, long started) {
    // Even for an empty batch: beginning it reloaded anything that an in-doubt commit wrote.
    state = gossip.state();

    if (!batch.isEmpty()) {
      try {
        observer.committed(changes, state, writes, System.nanoTime() - started);
      } catch (RuntimeException e) {
        LOG.log(
            System.Logger.Level.WARNING,
            "A commit succeeded, but a part of the node failed to process it",
            e);
      }
    }
  }

  /**
   * Stages one write and returns its outcome. A refusal does not affect the other writes, and
   * neither does a damaged row. Any other failure of the store is thrown, and fails the whole turn.
   */
  private Runnable stage(WriteQueue.PendingWrite<?> write, WriteBatch batch) {
    Optional<String> unable =
        gossip.writable()
            ? NodeClock.fault(batch.now())
            : Optional.of(gossip.duplicate() ? duplicateId(batch.current().node()) : NOT_JOINED);
    // A local operation only stores records that stay on this node. It needs no version or
    // timestamp, so it may run although the node takes no replicated writes.
    boolean replicated = !write.operation().isLocal();
    if (replicated && unable.isPresent()) {
      return write.failing(new ReplicationException(unable.get()));
    }
    if (replicated && status.get().hasNoRoomFor(batch.current())) {
      return write.failing(new LimitReachedException(NO_ROOM));
    }
    try {
      return write.stage(batch);
    } catch (DamagedException e) {
      return write.failing(e);
    } catch (StoreException e) {
      throw e;
    } catch (RuntimeException e) {
      return write.failing(e);
    }
  }

  /** Replaces all outcomes of the turn with one failure, also for the writes that were deferred. */
  private void fail(
      List<WriteQueue.PendingWrite<?>> writes, RuntimeException e, List<Runnable> outcomes) {
    doubtful = true;
    deferred = List.of();
    outcomes.clear();
    writes.forEach(w -> outcomes.add(w.failing(e)));
  }

  /** Why the later of two members with one id takes no writes. */
  public static String duplicateId(String node) {
    return "parley.node-id: another member has the id "
        + node
        + " and was there before this node; restart this one with another id, which keeps its data";
  }
}
