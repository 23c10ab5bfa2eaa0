package io.parley.gossip.internal.receive;

import io.parley.crdt.Bucket;
import io.parley.crdt.VersionVector;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.clock.Clocks;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.cluster.PeerDigests;
import io.parley.gossip.internal.join.Joining;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.send.PageFeeder;
import io.parley.gossip.internal.send.Probes;
import io.parley.gossip.internal.send.SendPause;
import io.parley.gossip.internal.turn.Turn;
import io.parley.merkle.Hash;
import io.parley.replica.Digest;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Handles a peer's digest. It measures the peer's clock and delay, checks for forks, records what
 * the peer has, and responds.
 *
 * <p>A digest makes two independent requests. Its {@link Want} asks for cells, which {@link
 * PageFeeder} sends. Its {@link Answer} asks for this node's digest in return. Suppose that n1
 * sends a digest with {@code LOST} and {@code IF_BEHIND} to this node, and each has missed a push
 * of the other. This node sends n1 the cells that n1 lacks. It is behind too, so it also sends its
 * own digest, which asks n1 for cells. That digest says {@code NEVER}, which ends the exchange.
 *
 * <p>A digest comes in full ({@link #onDigest}) or shortened to hashes ({@link #onBrief}). If no
 * known digest fits the hashes, the parts that differ, called buckets, are fetched first ({@link
 * #onBuckets}). All three ways lead to {@link #compareAndRespond}.
 */
public final class DigestHandler {
  private final Replica replica;

  /** Takes the versions that a peer has committed. */
  private final BiConsumer<String, VersionVector> acks;

  private final Joining joining;
  private final SendPause sendPause;
  private final ForkDetector forks;
  private final Reconciliation reconciliation;
  private final PageFeeder feeder;
  private final Outgoing outgoing;
  private final Turn turn;
  private final ClusterView cluster;
  private final Peers peers;
  private final PeerDigests digests;
  private final Faults faults;
  private final Clocks clocks;
  private final LossRecovery recovery;

  public DigestHandler(
      Replica replica,
      ClusterView cluster,
      BiConsumer<String, VersionVector> acks,
      Joining joining,
      SendPause sendPause,
      ForkDetector forks,
      Reconciliation reconciliation,
      PageFeeder feeder,
      Outgoing outgoing,
      Turn turn) {
    this.replica = replica;
    this.acks = acks;
    this.joining = joining;
    this.sendPause = sendPause;
    this.forks = forks;
    this.reconciliation = reconciliation;
    this.feeder = feeder;
    this.outgoing = outgoing;
    this.turn = turn;
    this.cluster = cluster;
    this.peers = cluster.peers;
    this.digests = cluster.digests;
    this.faults = cluster.faults;
    this.clocks = cluster.clocks;
    this.recovery = cluster.recovery;
  }

  public void onDigest(DigestMessage message, WriteBatch batch) {
    String from = message.sender().node();
    boolean wasSlow = cluster.trips.isSlow(from);
    measureClock(from, message.exchange(), message.wall());
    digests.add(message);
    compareAndRespond(message, /* senderKeepsDigest= */ false, batch);
    resumeRequests(from, wasSlow);
  }

  /** Handles a digest that was shortened to hashes, at once if it can be expanded. */
  public void onBrief(BriefMessage message, WriteBatch batch) {
    String from = message.sender().node();
    boolean wasSlow = cluster.trips.isSlow(from);
    measureClock(from, message.exchange(), message.wall());

    Optional<DigestMessage> full =
        digests.expand(message, replica.digest(), turn.elapsed(), this::requestBuckets);
    if (full.isPresent()) {
      compareAndRespond(full.get(), /* senderKeepsDigest= */ true, batch);
    } else if (isProbe(message.want(), message.answer())) {
      // The comparison must wait for buckets. A probe measures the round trip, so its response
      // must not wait with it.
      sendDigest(from, message.exchange(), Want.NOTHING, Answer.NEVER);
    }
    resumeRequests(from, wasSlow);
  }

  /**
   * Records the digest's clock and delay. Asks for a probe if a late digest cannot be told from a
   * clock that is behind.
   */
  private void measureClock(String from, long exchange, long wall) {
    RoundTrips trips = cluster.trips;
    clocks.heard(from, wall, turn.now(), turn.round());
    trips.responded(from, exchange).ifPresent(sent -> clocks.responded(from, sent));
    trips.late(from, clocks.lateness(from));
    if (clocks.isInDoubt(from) || trips.isSlow(from)) {
      trips.doubt(from);
    }
  }

  /**
   * Asks for missing cells once a slow peer is fast again. After a split, for example, the peer's
   * queued digests arrive late, so it counts as slow and {@link LossRecovery} holds requests to it
   * back. The first punctual digest ends that, and this node asks without waiting for its next
   * round.
   */
  private void resumeRequests(String from, boolean wasSlow) {
    if (wasSlow
        && !cluster.trips.isSlow(from)
        && !replica.state().version().covers(peers.known(from))) {
      Want want = recovery.want(from, turn.elapsed());
      if (want != Want.NOTHING) {
        sendDigest(from, cluster.trips.exchange(), want, Answer.NEVER);
      }
    }
  }

  /**
   * Whether a digest is one of the {@link Probes}, which gets a response even if nothing differs.
   */
  private static boolean isProbe(Want want, Answer answer) {
    return want == Want.NOTHING && answer == Answer.IF_BEHIND;
  }

  public void onBuckets(BucketAnswer answer, WriteBatch batch) {
    digests
        .add(answer, replica.digest(), turn.elapsed(), this::requestBuckets)
        .forEach(full -> compareAndRespond(full, /* senderKeepsDigest= */ true, batch));
  }

  private void requestBuckets(String peer, Hash digest, List<Bucket> buckets) {
    turn.afterCommit(() -> outgoing.requestBuckets(peer, digest, buckets));
  }

  /**
   * Compares a peer's full digest with this node's state, and responds.
   *
   * @param senderKeepsDigest whether the sender keeps that digest, so that a page can refer to it
   *     by its hash
   */
  private void compareAndRespond(
      DigestMessage message, boolean senderKeepsDigest, WriteBatch batch) {
    String from = message.sender().node();
    VersionVector theirs = message.digest().vector();
    if (message.answer() == Answer.ALWAYS) {
      // ALWAYS is treated as a restart, because a node sends it when it has just started, perhaps
      // from an older disk, or is about to restamp. It may then no longer have the cells that it
      // sent, and would issue their versions again. So its held pushes and pages are dropped, and
      // its forks forgotten. Polls use ALWAYS too; see Rounds.poll.
      recovery.holdback().take(push -> push.sender().node().equals(from));
      recovery.restarted(from, message.exchange());
      faults.restarted(from);
    }
    peers.knows(from, theirs);
    peers.reports(from, message.report());
    peers.states(message.sender(), theirs.get(message.sender()));
    forks.checkOwnVersion(from, theirs.get(batch.current()), batch);
    // Forks are recorded first. Reconciliation, acknowledgements and stability all leave out what
    // has forked with this peer.
    Digest ours = forks.comparable(replica.state(), message.digest());
    forks.compare(from, ours, message.digest(), reconciliation.isDone(from));
    reconciliation.onDigest(from, message.digest(), batch);
    forks.confirm(from, batch.current(), ours, message.digest());
    acks.accept(from, theirs);
    cluster.reported(from, message.exchange(), theirs, replica.state().version());
    if (cluster.guard.wantsAnswers() && message.exchange() == joining.exchange()) {
      turn.afterCommit(() -> cluster.guard.answered(from, message.report()));
    }
    if (!joining.done()) {
      // Wait for the commit, so that any new incarnation has begun by then.
      turn.afterCommit(() -> joining.answered(from, message.exchange(), peers.members()));
    }
    // Before it restamps, this node asks all peers for their digests. This may be such a response.
    turn.afterCommit(() -> sendPause.answered(from, message.exchange()));
    feeder.onDigest(
        from,
        new Outgoing.PageBase(theirs, senderKeepsDigest ? message.digest().root() : null),
        message.want());
    sendDigestIfAsked(from, message, theirs);
  }

  /**
   * Sends this node's digest if the peer's {@link Answer} calls for it. With {@code IF_BEHIND},
   * being behind is not enough: the digest would be of no use while {@link LossRecovery} wants
   * nothing, as when another peer is already sending the cells.
   */
  private void sendDigestIfAsked(String from, DigestMessage message, VersionVector theirs) {
    if (message.answer() == Answer.ALWAYS) {
      sendDigest(from, message.exchange(), recovery.wantAll(from, turn.elapsed()), Answer.NEVER);
    } else if (message.answer() == Answer.IF_BEHIND) {
      Want want =
          LossRecovery.vector(replica.state()).covers(theirs)
              ? Want.NOTHING
              : wantInReturn(from, message.want());
      // A paused node begins no exchange, so its peers hear from it only by such responses.
      if (want != Want.NOTHING || isProbe(message.want(), message.answer()) || cluster.isPaused()) {
        sendDigest(from, message.exchange(), want, Answer.NEVER);
      }
    }
  }

  /**
   * What this node's response asks for. The usual request is for cells that are old enough to be
   * lost, and is subject to a backoff. If the peer has asked for all cells, however recent, this
   * node does the same, so that one exchange levels both sides.
   */
  private Want wantInReturn(String peer, Want theirs) {
    return theirs == Want.ALL
        ? recovery.wantAll(peer, turn.elapsed())
        : recovery.want(peer, turn.elapsed());
  }

  private void sendDigest(String to, long exchange, Want want, Answer answer) {
    turn.afterCommit(() -> outgoing.digest(to, exchange, turn.now(), want, answer));
  }
}
