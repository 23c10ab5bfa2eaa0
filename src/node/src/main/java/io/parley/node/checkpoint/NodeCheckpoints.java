package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.StateHead;
import io.parley.checkpoint.TransferStatistics;
import io.parley.checkpoint.TransferTransport;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.state.StorageLimits;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.persistence.CheckpointTotals;
import io.parley.persistence.CompletedCheckpoint;
import io.parley.persistence.GlobalCheckpoints;
import io.parley.persistence.JpaStore;
import io.parley.replica.Changes;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Wires together a node's checkpoint components. Thread-safe. */
public final class NodeCheckpoints {
  private final CheckpointService checkpoints;
  private final StateUploads uploads;
  private final StoredStates states;
  private final CheckpointCounts counts;
  private final KeptStates kept;
  private final StateStorage storage;
  private final Pins pins;
  private final ChunkStore store;
  private final ChunkReader chunks;
  private final GlobalCheckpoints completed;
  private final Transfers transfers;
  private final CheckpointScheduler scheduler;
  private final Executor executor;
  private final Map<String, CompletableFuture<CheckpointReport>> verifying = new HashMap<>();
  private CompletableFuture<CheckpointReport> lastVerification =
      CompletableFuture.completedFuture(null);

  /**
   * @param transport carries transfer messages
   * @param mail supplies the received transfer messages
   */
  public NodeCheckpoints(
      Settings settings,
      Writer writer,
      JpaStore replica,
      ChunkStore store,
      GlobalCheckpoints completed,
      TransferTransport transport,
      StateStorage.Mail mail,
      Random random,
      NodeClock clock,
      Executor executor) {
    this.store = store;
    this.completed = completed;
    this.executor = executor;
    this.checkpoints = new CheckpointService(writer, replica, clock);
    this.kept = new KeptStates(replica, replica::loads);
    StateHost host = StateHost.of(writer, kept, replica.health()::losses);
    this.storage = new StateStorage(store, host, transport, mail, random, executor);
    this.pins = storage.pins;
    this.counts = storage.counts;
    this.uploads =
        new StateUploads(
            checkpoints,
            store,
            pins,
            counts,
            StorageLimits.of(settings).counting(replica.answers()).bytes(),
            settings.get(LimitSettings.MAX_UPLOADS));
    this.transfers = storage.transfers;
    this.chunks = storage.chunks;
    this.states = new StoredStates(checkpoints, chunks, pins);
    this.scheduler =
        new CheckpointScheduler(
            writer,
            checkpoints,
            new SnapshotSubmitter(writer, replica, checkpoints, store, pins, clock),
            storage,
            clock,
            executor);
  }

  /** Opens, aborts and removes checkpoints. */
  public CheckpointService service() {
    return checkpoints;
  }

  /** Takes states that applications submit. */
  public StateUploads uploads() {
    return uploads;
  }

  /** Reads states and proofs. */
  public StoredStates states() {
    return states;
  }

  /** The bytes of all states. */
  public StateStorage storage() {
    return storage;
  }

  /** The states that groups keep. */
  public KeptStates.View kept() {
    return kept.view();
  }

  /** The counts since this node started. */
  public CheckpointCounts counts() {
    return counts;
  }

  /** How much is stored. */
  public CheckpointTotals totals() {
    return completed.totals();
  }

  /** The states whose bytes are all here, as of a moment ago. */
  public List<StateHead> held() {
    return transfers.tracked.held();
  }

  /**
   * The peers that have confirmed that they hold all bytes of these states. Does not block. Peers
   * are asked for a few seconds after each call.
   */
  public Set<String> holders(Collection<StateHead> heads) {
    return transfers.tracked.holders(heads);
  }

  /** Sets what runs when the result of {@link #holders} may have changed. */
  public void onHolders(Runnable listener) {
    transfers.tracked.listen(listener);
  }

  /** Statistics of state transfers. */
  public TransferStatistics transferred() {
    return transfers.statistics();
  }

  /**
   * Verifies one checkpoint at a time, because each run saturates the disk. Concurrent calls for
   * the same id share one run.
   */
  public CompletionStage<CheckpointReport> verify(String id) {
    Checkpoint checkpoint = checkpoints.find(id).checkpoint();
    synchronized (verifying) {
      CompletableFuture<CheckpointReport> running = verifying.get(id);
      if (running != null) {
        return running;
      }
      CompletableFuture<CheckpointReport> mine =
          lastVerification.handleAsync(
              (before, failure) ->
                  new CheckpointVerification(store, chunks, transfers, pins)
                      .run(checkpoint, completionRecord(id)),
              executor);
      verifying.put(id, mine);
      lastVerification = mine;
      return mine.whenComplete((report, failure) -> verified(id));
    }
  }

  private void verified(String id) {
    synchronized (verifying) {
      verifying.remove(id);
    }
  }

  private Optional<CompletedCheckpoint> completionRecord(String id) {
    return completed.all().stream().filter(one -> one.id().equals(id)).findFirst();
  }

  /** The timer's beat. */
  public void beat() {
    transfers.tick();
    scheduler.beat();
  }

  /** Messages have arrived. */
  public void mail() {
    transfers.look();
  }

  /** Reacts at once to committed checkpoint changes. */
  public void committed(Changes changes) {
    if (kept.committed(changes)) {
      transfers.look();
    }
    if (!changes.checkpoints().isEmpty()) {
      transfers.look();
      scheduler.beat();
    }
  }

  /** Stops the background tasks. Returns when they have ended, or after the deadline. */
  public void stop(Duration deadline) {
    scheduler.stop(deadline);
    transfers.stop(deadline);
  }
}
