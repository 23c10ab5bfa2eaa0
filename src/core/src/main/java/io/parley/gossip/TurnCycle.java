package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Incarnations;
import io.parley.gossip.internal.join.StartMarking;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.send.SendPause;
import io.parley.gossip.internal.turn.CommitHooks;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.CounterBaselines;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Does gossip's work at each stage of a turn, which is one transaction of the node's writer.
 *
 * <p>{@link Committer} calls {@link #begun} first, and {@link #staged} once the batch has all
 * messages and writes. It then calls {@link #committing} before it writes a batch that is not
 * empty, and {@link #committed} afterwards, or {@link #abandoned} if the turn fails. Messages that
 * a turn causes wait in {@link CommitHooks} until {@link #committed}, so no peer learns of a write
 * that may still be lost (I1).
 */
final class TurnCycle {
  private final Replica replica;
  private final Random random;
  private final ClusterView cluster;
  private final HeadChannel heads;
  private final Turn turn;
  private final CommitHooks hooks;
  private final Incarnations incarnations;
  private final SendPause sendPause;
  private final Outgoing outgoing;
  private final Incoming incoming;
  private final Rounds rounds;

  /** Whether an older member has this node's id, so that this node must stay silent. */
  private final BooleanSupplier duplicate;

  private ClockReading lastReading = Turn.NO_READING;

  /** Whether the next turn must start a new incarnation; see {@link #endIncarnation}. */
  private boolean incarnationDue;

  /** Null without a {@link ForkResolver}. */
  private @Nullable CounterBaselines baselines;

  private @Nullable StartMarking starts;

  TurnCycle(
      Replica replica,
      Random random,
      ClusterView cluster,
      HeadChannel heads,
      Turn turn,
      Incarnations incarnations,
      SendPause sendPause,
      Outgoing outgoing,
      Incoming incoming,
      Rounds rounds,
      BooleanSupplier duplicate) {
    this.replica = replica;
    this.random = random;
    this.cluster = cluster;
    this.heads = heads;
    this.turn = turn;
    this.hooks = turn.hooks();
    this.incarnations = incarnations;
    this.sendPause = sendPause;
    this.outgoing = outgoing;
    this.incoming = incoming;
    this.rounds = rounds;
    this.duplicate = duplicate;
  }

  /**
   * Prepares a new batch: sets the timestamps that it accepts, and the origin that it writes as.
   */
  void begun(ClockReading reading, WriteBatch batch) {
    lastReading = reading;
    sendPause.expire(reading.elapsed());
    turn.begin(reading, rounds.number());
    cluster.trips.advance(reading.elapsed());
    heads.observe(replica.state());
    // Committer has just read the clocks. The limit follows them before the batch takes it over.
    cluster.timestamps.advance(reading);
    batch.acceptUpTo(cluster.timestamps.get());
    // The batch's origin must be settled before any local write.
    incarnations.begin(batch);
    if (incarnationDue) {
      incarnationDue = false;
      incarnations.start(batch);
    }
    cluster.guard.cover(batch);
  }

  /** Settles the origin of a batch that has all its messages and writes. */
  void staged(WriteBatch batch) {
    cluster.guard.uncover(batch);
  }

  /** Adds to a batch with local writes the records that a later resolution of a fork would need. */
  void committing(WriteBatch batch) {
    Origin own = batch.current();
    cluster.guard.committing(batch);
    if (baselines != null && starts != null && batch.version(own) > replica.state().version(own)) {
      starts.mark(batch);
      baselines.attach(batch, () -> cluster.faults.confirmed(cluster.peers.expected(), own));
    }
  }

  /**
   * Sends what follows from a batch that is in the store and in the replica. Acknowledgements go
   * first, then the push, and then the responses to the turn's messages.
   *
   * @param before the state before the batch
   */
  void committed(ReplicaState before, WriteBatch batch) {
    // Each call of first() puts its send at the front, so the push is added before the
    // acknowledgements in order to run after them.
    if (!batch.isEmpty() && !cluster.isPaused()) {
      cluster.recovery.committed(before, lastReading.elapsed());
      hooks.first(() -> outgoing.push(batch));
    }
    if (!batch.isEmpty()) {
      hooks.first(() -> incoming.acks.committed(before));
    }
    heads.observe(replica.state());
    incoming.feeder.committed(batch.version(batch.current()) > before.version(batch.current()));
    // Probes go last. The response to one then shows that all messages of this turn were handled or
    // are lost.
    hooks.add(
        () ->
            incoming.probes.send(
                lastReading, rounds.number(), cluster.isPaused() || duplicate.getAsBoolean()));
    hooks.run();
  }

  /** Drops the pending messages of a batch that will not be committed. */
  void abandoned() {
    hooks.clear();
  }

  /** The turn that was begun last. */
  Turn current() {
    return turn;
  }

  /** The latest reading of the clocks, from a turn, a round or a restamping. */
  ClockReading lastReading() {
    return lastReading;
  }

  /** Records a reading of the clocks that was taken between turns. */
  void observe(ClockReading reading) {
    lastReading = reading;
  }

  /** Makes each later commit update these baselines, and mark the start if that is due. */
  void keep(CounterBaselines kept, StartMarking marking) {
    starts = marking;
    baselines = kept;
  }

  /** Starts a new incarnation in this batch, which must have no local writes yet. */
  void startIncarnation(WriteBatch batch) {
    incarnations.start(batch);
  }

  /** Makes the next turn start a new incarnation. */
  void endIncarnation() {
    incarnationDue = true;
  }

  /** Withdraws an {@link #endIncarnation} that no turn has carried out yet. */
  void keepIncarnation() {
    incarnationDue = false;
  }

  /** Draws the number of a new incarnation, without starting it. */
  long newIncarnation() {
    return random.nextLong();
  }

  /** How many incarnations this process has started. */
  long incarnationsStarted() {
    return incarnations.started();
  }
}
