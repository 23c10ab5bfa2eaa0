package io.parley.gossip;

import io.parley.crdt.Bucket;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.merkle.Hash;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.List;

/** Learns from a peer's digest what it has, and answers with cells or with this node's digest. */
final class DigestHandler {
  private final Replica replica;
  private final Acknowledgements acks;
  private final Joining joining;
  private final SendPause sendPause;
  private final ForkDetector forks;
  private final Reconciliation reconciliation;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Group group;
  private final Peers peers;
  private final PeerDigests digests;
  private final Faults faults;
  private final Clocks clocks;
  private final LossRecovery recovery;

  DigestHandler(
      Replica replica,
      Group group,
      Acknowledgements acks,
      Joining joining,
      SendPause sendPause,
      ForkDetector forks,
      Reconciliation reconciliation,
      Outgoing outgoing,
      Turn turn) {
    this.replica = replica;
    this.acks = acks;
    this.joining = joining;
    this.sendPause = sendPause;
    this.forks = forks;
    this.reconciliation = reconciliation;
    this.outgoing = outgoing;
    this.turn = turn;
    this.group = group;
    this.peers = group.peers;
    this.digests = group.digests;
    this.faults = group.faults;
    this.clocks = group.clocks;
    this.recovery = group.recovery;
  }

  void onDigest(DigestMessage message, WriteBatch batch) {
    clocks.heard(message.sender().node(), message.wall(), turn.now(), turn.round());
    compare(message, false, batch);
  }

  void onBrief(BriefMessage message, WriteBatch batch) {
    String from = message.sender().node();
    clocks.heard(from, message.wall(), turn.now(), turn.round());
    if (outgoing.speaksBuckets(from)) {
      digests
          .expand(message, replica.digest(), turn.elapsed(), this::request)
          .ifPresent(full -> compare(full, true, batch));
      return;
    }
    // An older node serves no buckets. It answers this node's full digest with its own.
    message
        .digest()
        .inFullByFlatHash(replica.digest())
        .ifPresentOrElse(
            full -> compare(message.with(full), false, batch),
            () -> answer(from, message.exchange(), want(from, message.want()), Answer.IF_BEHIND));
  }

  void onBuckets(BucketAnswer answer, WriteBatch batch) {
    digests
        .add(answer, replica.digest(), turn.elapsed(), this::request)
        .forEach(full -> compare(full, true, batch));
  }

  private void request(String peer, Hash digest, List<Bucket> buckets) {
    turn.afterCommit(() -> outgoing.requestBuckets(peer, digest, buckets));
  }

  /**
   * @param kept whether the sender keeps that digest, so that its hash can stand for it
   */
  private void compare(DigestMessage message, boolean kept, WriteBatch batch) {
    String from = message.sender().node();
    VersionVector theirs = message.digest().vector();
    if (message.answer() == Answer.ALWAYS) {
      // The peer has just started, perhaps from an older disk, or is about to restamp. It may no
      // longer have the cells that it pushed, and would issue their versions again.
      recovery.holdback().take(push -> push.sender().node().equals(from));
      recovery.restarted(from, message.exchange());
      faults.restarted(from);
    }
    peers.knows(from, theirs);
    peers.reports(from, message.report());
    peers.states(message.sender(), theirs.get(message.sender()));
    forks.hasOfThisNode(from, theirs.get(batch.current()), batch);
    forks.compare(from, replica.digest(), message.digest(), reconciliation.isDone(from));
    reconciliation.onDigest(from, message.digest(), batch);
    forks.confirm(from, batch.current(), replica.digest(), message.digest());
    acks.onDigest(from, theirs);
    group.reported(from, message.exchange(), theirs, replica.state().version());
    if (!joining.done()) {
      // Wait for the commit, so that any new incarnation has begun by then.
      turn.afterCommit(() -> joining.answered(from, message.exchange(), peers.members()));
    }
    turn.afterCommit(() -> sendPause.answered(from, message.exchange()));
    turn.afterCommit(() -> feed(message, kept));
    if (message.answer() == Answer.ALWAYS) {
      answer(from, message.exchange(), Want.ALL, Answer.NEVER);
    } else if (message.answer() == Answer.IF_BEHIND && !replica.digest().vector().covers(theirs)) {
      Want want = want(from, message.want());
      if (want != Want.NOTHING) {
        answer(from, message.exchange(), want, Answer.NEVER);
      }
    }
  }

  private Want want(String peer, Want theirs) {
    return theirs == Want.ALL ? Want.ALL : recovery.want(peer, turn.elapsed());
  }

  private void answer(String to, long exchange, Want want, Answer answer) {
    turn.afterCommit(() -> outgoing.digest(to, exchange, turn.now(), want, answer));
  }

  private void feed(DigestMessage asked, boolean kept) {
    String node = asked.sender().node();
    VersionVector has = asked.digest().vector();
    Outgoing.PageBase base = new Outgoing.PageBase(has, kept ? asked.digest().root() : null);
    if (recovery.sends(node, has, asked.want(), replica.state(), turn.elapsed())
        && outgoing.page(node, base, VersionVector.EMPTY, asked.want())) {
      recovery.sent(node, has, turn.elapsed());
      recovery.base(node, base);
    }
  }

  void onPageRequest(PageRequest request) {
    String node = request.sender().node();
    Outgoing.PageBase base = recovery.base(node);
    if (base != null && replica.state().version().covers(request.held())) {
      turn.afterCommit(() -> outgoing.page(node, base, request.held(), Want.ALL));
    }
  }
}
