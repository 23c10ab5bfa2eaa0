package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Snapshot;
import io.parley.checkpoint.TornSnapshotException;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.persistence.FrozenStore;
import io.parley.persistence.JpaStore;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Submits a snapshot of this node's replica to the automatic checkpoints that wait for it.
 *
 * <p>The snapshot reads a {@link FrozenStore}, so writes go on meanwhile.
 */
final class SnapshotSubmitter {
  private static final System.Logger LOG = System.getLogger(SnapshotSubmitter.class.getName());

  /** After a slower snapshot than this, the submitter rests, because it may have delayed writes. */
  private static final long QUICK_MICROS = 1_000_000;

  /**
   * The length of that rest, as a multiple of the snapshot's duration. Checkpoints opened meanwhile
   * share one snapshot. The rest ends in time for their deadlines.
   */
  private static final int REST = 4;

  /** The limit on submissions per commit. Callers' writes run between these commits. */
  private static final int AT_ONCE = 32;

  private static final Duration COMMIT = Duration.ofSeconds(30);

  private final Writer writer;
  private final JpaStore replica;
  private final CheckpointService checkpoints;
  private final ChunkStore store;
  private final Pins pins;
  private final NodeClock clock;

  /**
   * The elapsed time when this node started. The node may learn the correct wall time only later.
   */
  private final long started;

  /** The elapsed time in microseconds at which the last snapshot ended, and how long it took. */
  private long ended;

  private long took;

  /** Checkpoints to which this node cannot submit, whatever it tries. */
  private final Set<String> hopeless = new HashSet<>();

  SnapshotSubmitter(
      Writer writer,
      JpaStore replica,
      CheckpointService checkpoints,
      ChunkStore store,
      Pins pins,
      NodeClock clock) {
    this.writer = writer;
    this.replica = replica;
    this.checkpoints = checkpoints;
    this.store = store;
    this.pins = pins;
    this.clock = clock;
    this.started = clock.elapsed();
  }

  /** A snapshot that is stored, and the position in the log that it was taken at. */
  private record Taken(StateWriter.Stored stored, long logicalTime) {}

  /**
   * Takes one snapshot for all waiting checkpoints, unless the last one was too recent. Blocks
   * until it is submitted. For one thread at a time.
   */
  void run() {
    ReplicaState state = writer.state();
    String self = state.current().node();
    // While this node is getting its own lost writes back, it may have submitted to older
    // checkpoints without knowing it, and a second snapshot would conflict. So it serves only those
    // that were opened since its start, which is converted to wall time here.
    long openedAfter =
        writer.status().lacksOwn(state) || writer.status().importing()
            ? clock.time() - (clock.elapsed() - started)
            : 0;
    List<Checkpoint> due =
        Checkpoints.awaiting(state.checkpoints(), self, clock.time()).stream()
            .filter(checkpoint -> checkpoint.openedAt() > openedAfter)
            .filter(checkpoint -> !hopeless.contains(checkpoint.id()))
            .toList();
    List<String> awaiting = due.stream().map(Checkpoint::id).toList();
    hopeless.retainAll(state.checkpoints().ids());
    // Also wait while the node is fetching a lost log, and has fewer entries than it once
    // submitted.
    if (awaiting.isEmpty()
        || state.entries() < Checkpoints.floor(state.checkpoints(), self, true)
        || rests(due)) {
      return;
    }
    long begin = clock.elapsed();
    Taken taken;
    try {
      taken = take();
    } catch (IllegalArgumentException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "This node submits no snapshot to " + awaiting + ": " + e.getMessage());
      hopeless.addAll(awaiting);
      return;
    } catch (TornSnapshotException | StoreException | UncheckedIOException e) {
      LOG.log(System.Logger.Level.WARNING, "The snapshot will be tried again: " + e.getMessage());
      return;
    } finally {
      ended = clock.elapsed();
      took = ended - begin;
    }
    try {
      for (int from = 0; from < awaiting.size(); from += AT_ONCE) {
        submit(awaiting.subList(from, Math.min(awaiting.size(), from + AT_ONCE)), self, taken);
      }
    } finally {
      taken.stored().pin().close();
    }
  }

  /** Leaves three times the last snapshot's duration before the first deadline. */
  private boolean rests(List<Checkpoint> due) {
    return took > QUICK_MICROS
        && clock.elapsed() < ended + REST * took
        && due.stream().allMatch(one -> one.deadline() - clock.time() > 3 * took);
  }

  private Taken take() {
    try (FrozenStore past = writer.control(gossip -> replica.freeze(gossip.state())).join();
        StateWriter out = new StateWriter(store, pins)) {
      Snapshot.write(past.state(), past, piece -> out.write(piece, 0, piece.length));
      return new Taken(out.finish(), past.state().entries());
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void submit(List<String> ids, String self, Taken taken) {
    // Keep the pin until all submissions are answered, even after the wait times out.
    Pins.Pin pin = pins.pin(taken.stored().head().root());
    CompletableFuture<Void> answered =
        CompletableFuture.allOf(
                ids.stream()
                    .map(id -> submit(id, self, taken))
                    .toArray(CompletableFuture<?>[]::new))
            .whenComplete((all, failure) -> pin.close());
    try {
      answered.get(COMMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.log(System.Logger.Level.DEBUG, "Not submitted now: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private CompletableFuture<?> submit(String id, String self, Taken taken) {
    return checkpoints
        .submit(id, self, taken.logicalTime(), taken.stored().head())
        .toCompletableFuture();
  }
}
