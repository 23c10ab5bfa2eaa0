package io.parley.node.checkpoint;

import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.LastOpening;
import io.parley.checkpoint.Retention;
import io.parley.concurrent.SerialTask;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.merkle.Hash;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.replica.BarrierCell;
import io.parley.replica.CheckpointCells;
import io.parley.replica.ReplicaState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Submits snapshots, opens checkpoints according to the policy and removes old ones. Runs on each
 * beat and after each commit that changes checkpoints. Thread-safe.
 */
final class CheckpointScheduler {
  /** The limit on removals per transaction. */
  private static final int REMOVALS = 32;

  /** How many chunks one step sweeps. Writes and other due work run between steps. */
  private static final int SWEPT_CHUNKS = 64;

  /** How often to sweep unused chunks even if nothing changed, because a crash may leave some. */
  private static final int SWEEP_EVERY_BEATS = 60;

  private final Writer writer;
  private final CheckpointService checkpoints;
  private final SnapshotSubmitter submitter;
  private final ChunkStore store;
  private final Pins pins;
  private final NodeClock clock;
  private final SerialTask task;
  private final RankedDelay opening = new RankedDelay();
  private final RankedDelay removing = new RankedDelay();

  /** The checkpoints last seen and, below, their states. Null forces another check. */
  private @Nullable CheckpointCells looked;

  private @Nullable Set<Hash> swept;

  private int beats;

  private final LastOpening last = new LastOpening();

  CheckpointScheduler(
      Writer writer,
      CheckpointService checkpoints,
      SnapshotSubmitter submitter,
      ChunkStore store,
      Pins pins,
      NodeClock clock,
      Executor executor) {
    this.writer = writer;
    this.checkpoints = checkpoints;
    this.submitter = submitter;
    this.store = store;
    this.pins = pins;
    this.clock = clock;
    this.task = new SerialTask(executor, this::run);
  }

  /** Requests a run, on the timer's beat or after a change. */
  void beat() {
    task.ask();
  }

  void stop(Duration deadline) {
    task.stop(deadline);
  }

  private void run() {
    if (!writer.status().writable() || writer.draining() != null) {
      return;
    }
    submitter.run();
    last.saw(
        Checkpoints.lastAutomatic(writer.state().checkpoints()), clock.time(), clock.elapsed());
    CheckpointPolicy policy = checkpoints.policy();
    int before = before(writer.status(), writer.state());
    open(policy, before);
    remove(policy.retain(), before);
    sweep();
  }

  /**
   * How many live nodes have a lower id and so come before this one. If two nodes think that it is
   * their turn, two checkpoints are opened, or one removal is written twice.
   */
  private static int before(GossipStatus status, ReplicaState state) {
    String self = state.current().node();
    return (int)
        status.peers().stream()
            .filter(peer -> peer.state() == Peer.State.LIVE)
            .filter(peer -> peer.node().compareTo(self) < 0)
            .count();
  }

  private void open(CheckpointPolicy policy, int before) {
    long now = clock.elapsed();
    if (!opening.mine(policy.due(last.age(now)), before, now)) {
      return;
    }
    long opened = last.timestamp();
    TreeSet<String> expected = new TreeSet<>(checkpoints.registered());
    var unused =
        writer.<BarrierCell>submit(
            CheckpointService.granted(
                batch ->
                    Checkpoints.lastAutomatic(batch.checkpoints()) <= opened
                        ? Checkpoints.openByPolicy(batch, expected, policy.timeout())
                        : null),
            CheckpointService.CELL_BYTES);
  }

  private void remove(int retain, int before) {
    boolean due = Retention.due(writer.state().checkpoints(), retain, clock.time());
    if (removing.mine(due, before, clock.elapsed())) {
      var unused =
          writer.submit(
              batch -> {
                Retention.apply(batch, retain, REMOVALS);
                return true;
              },
              CheckpointService.CELL_BYTES * REMOVALS);
    }
  }

  private void sweep() {
    if (writer.doubtful()) {
      return;
    }
    CheckpointCells present = writer.state().checkpoints();
    if (!present.equals(looked) && !roots(present).equals(swept)) {
      swept = null;
    }
    looked = present;
    if (swept != null && ++beats < SWEEP_EVERY_BEATS) {
      return;
    }
    beats = 0;
    if (pins.removing(this::sweep)) {
      swept = null;
      task.ask();
    } else {
      swept = roots(present);
    }
  }

  private boolean sweep(Set<Hash> pinned) {
    if (writer.doubtful()) {
      // A commit in doubt may have written headers that the state does not show yet.
      return false;
    }
    Set<Hash> keep = roots(writer.state().checkpoints());
    keep.addAll(pinned);
    return store.sweep(keep, SWEPT_CHUNKS);
  }

  /** The roots of the states that checkpoints have. */
  private static Set<Hash> roots(CheckpointCells checkpoints) {
    Set<Hash> roots = new HashSet<>();
    Checkpoints.states(checkpoints).forEach(state -> roots.add(state.root()));
    return roots;
  }
}
