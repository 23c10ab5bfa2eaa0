package io.parley.node.checkpoint;

import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.LastOpening;
import io.parley.checkpoint.Retention;
import io.parley.concurrent.SerialTask;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.replica.BarrierCell;
import io.parley.replica.ReplicaState;
import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/**
 * Submits snapshots, opens checkpoints according to the policy and removes old ones. Runs on each
 * beat and after each commit that changes checkpoints. Thread-safe.
 */
final class CheckpointScheduler {
  /** The limit on removals per transaction. */
  private static final int REMOVALS = 32;

  private final Writer writer;
  private final CheckpointService checkpoints;
  private final SnapshotSubmitter submitter;
  private final StateStorage storage;
  private final NodeClock clock;
  private final SerialTask task;

  /** Says when it is this node's turn to open a checkpoint. The next field does so for removals. */
  private final RankedDelay opening = new RankedDelay();

  private final RankedDelay removing = new RankedDelay();

  private final LastOpening last = new LastOpening();

  CheckpointScheduler(
      Writer writer,
      CheckpointService checkpoints,
      SnapshotSubmitter submitter,
      StateStorage storage,
      NodeClock clock,
      Executor executor) {
    this.writer = writer;
    this.checkpoints = checkpoints;
    this.submitter = submitter;
    this.storage = storage;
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
    if (!writer.status().writable()) {
      return;
    }
    if (writer.draining() == null) {
      followPolicy();
    }
    if (storage.sweep()) {
      task.ask();
    }
  }

  private void followPolicy() {
    submitter.run();
    last.saw(
        Checkpoints.lastAutomatic(writer.state().checkpoints()), clock.time(), clock.elapsed());
    if (writer.status().awaitsPeers()) {
      return;
    }
    CheckpointPolicy policy = checkpoints.policy();
    int rank = rank(writer.status(), writer.state());
    open(policy, rank);
    remove(policy.retain(), rank);
  }

  /**
   * How many live nodes have a lower id and so come before this one. If two nodes think that it is
   * their turn, two checkpoints are opened, or one removal is written twice.
   */
  private static int rank(GossipStatus status, ReplicaState state) {
    String self = state.current().node();
    return (int)
        status.peers().stream()
            .filter(peer -> peer.state() == Peer.State.LIVE)
            .filter(peer -> peer.node().compareTo(self) < 0)
            .count();
  }

  private void open(CheckpointPolicy policy, int rank) {
    long now = clock.elapsed();
    if (!opening.mine(policy.due(last.age(now)), rank, now)) {
      return;
    }
    // The writer checks again, because a peer's automatic checkpoint may arrive before this write.
    long opened = last.timestamp();
    TreeSet<String> expected = new TreeSet<>(checkpoints.registered());
    Duration timeout = checkpoints.defaultTimeout(null, true);
    var _ =
        writer.<BarrierCell>submit(
            CheckpointService.granted(
                batch ->
                    Checkpoints.lastAutomatic(batch.checkpoints()) <= opened
                        ? Checkpoints.openByPolicy(batch, expected, timeout)
                        : null),
            CheckpointService.CELL_BYTES);
  }

  private void remove(int retain, int rank) {
    boolean due =
        Retention.due(writer.state().checkpoints(), retain, checkpoints::retain, clock.time());
    if (removing.mine(due, rank, clock.elapsed())) {
      var _ =
          writer.submit(
              batch -> {
                Retention.apply(batch, retain, checkpoints::retain, REMOVALS);
                return true;
              },
              CheckpointService.CELL_BYTES * REMOVALS);
    }
  }
}
