package io.parley.gossip.internal.receive;

import io.parley.crdt.Bucket;
import io.parley.crdt.VersionVector;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.BucketRequest;
import io.parley.gossip.ClockReading;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.Message;
import io.parley.gossip.RemovalMessage;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.peer.RemovedPeers;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.merkle.Hash;
import io.parley.replica.Replica;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps out a removed node whose database has writes that the cluster never got. Nobody has waited
 * for those writes, so they could bring back purged values, or supersede a final statement.
 *
 * <p>A removed node that is added again is <b>screened</b>: it stays refused until this node has
 * all that one of its digests lists. A drained or empty node passes at once. Any other passes only
 * if its writes arrive another way, from a peer that has not removed it or by an import.
 *
 * <p>The writes must not come in through a node that has joined after the removal. So a {@link
 * RemovalMessage} tells a joining node whom to screen. It also tells the removed node itself, which
 * then ignores its sender, and avoids all nodes that it has never met.
 */
@NullMarked
public final class Returns {
  /** Writes that another peer passes on arrive within a few rounds. */
  static final int GRACE_ROUNDS = 3;

  /** What a refused node has said that it holds, and the round in which it did. */
  private record Claim(VersionVector versions, long round) {}

  private final Replica replica;
  private final ClusterView cluster;
  private final Peers peers;
  private final RemovedPeers removed;
  private final Outgoing outgoing;
  private final Turn turn;

  /** The earliest claim of each node. Under load, the latest one might never be reached. */
  private final Map<String, Claim> claims = new TreeMap<>();

  public Returns(Replica replica, ClusterView cluster, Outgoing outgoing, Turn turn) {
    this.replica = replica;
    this.cluster = cluster;
    this.peers = cluster.peers;
    this.removed = peers.removed;
    this.outgoing = outgoing;
    this.turn = turn;
    cluster.onReset(
        node -> {
          claims.remove(node);
          removed.forgetReports(node);
        });
  }

  /** Looks at a refused node's message, only to learn what its database holds. */
  public void onRefused(Message message) {
    String from = message.sender().node();
    if (!peers.isConnected(from)) {
      return;
    }
    for (DigestMessage digest : digestsIn(message)) {
      VersionVector theirs = digest.digest().vector();
      Claim earlier = claims.get(from);
      // A node that has less than before has another database.
      if (earlier == null || !theirs.covers(earlier.versions())) {
        claims.put(from, new Claim(theirs, turn.round()));
      }
      tell(from, List.of(from));
    }
    if (message instanceof BucketRequest request && removed.isScreened(from)) {
      answer(request);
    }
  }

  private List<DigestMessage> digestsIn(Message message) {
    if (message instanceof BriefMessage brief) {
      return cluster
          .digests
          .expand(brief, replica.digest(), turn.elapsed(), this::requestBuckets)
          .stream()
          .toList();
    }
    if (message instanceof BucketAnswer answer) {
      return cluster.digests.add(answer, replica.digest(), turn.elapsed(), this::requestBuckets);
    }
    return message instanceof DigestMessage digest ? List.of(digest) : List.of();
  }

  private void requestBuckets(String peer, Hash digest, List<Bucket> buckets) {
    turn.afterCommit(() -> outgoing.requestBuckets(peer, digest, buckets));
  }

  /** A peer that screens this node needs the buckets to read its digest. */
  private void answer(BucketRequest request) {
    turn.afterCommit(() -> outgoing.answer(request, turn.now()));
  }

  /** Takes what a peer's message says about removals, and returns whether to handle it further. */
  public boolean accepts(Message message) {
    String from = message.sender().node();
    if (message instanceof RemovalMessage removal) {
      onRemoval(from, removal.nodes());
      return false;
    }
    Answer answer =
        message instanceof DigestMessage digest
            ? digest.answer()
            : message instanceof BriefMessage brief ? brief.answer() : null;
    // Only a peer that listens to this node responds to it. Pushes and probes prove nothing.
    if (answer == Answer.NEVER && removed.readmittedBy(from)) {
      return true;
    }
    if (removed.isRefusedBy(from)) {
      if (message instanceof BucketRequest request) {
        answer(request);
      }
      return false;
    }
    if (peers.avoids(from)) {
      return false;
    }
    if (answer == Answer.ALWAYS) {
      tell(from, removed.latest(RemovalMessage.MAX_NODES));
    }
    return true;
  }

  private void onRemoval(String from, List<String> nodes) {
    for (String node : nodes) {
      if (node.equals(replica.state().current().node())) {
        removed.refusedBy(from);
      } else if (!peers.isExpected(node)) {
        // A node that this one has met stays its peer, so that no peer can cut others off (I12).
        peers.screen(node);
      }
    }
  }

  private void tell(String node, List<String> nodes) {
    if (!nodes.isEmpty()) {
      turn.afterCommit(
          () -> outgoing.send(node, new RemovalMessage(replica.state().current(), nodes)));
    }
  }

  /**
   * Admits the screened nodes that have passed. It also probes those that a removal keeps apart
   * from this one, because two nodes that screen each other would otherwise never speak.
   */
  public void round(ClockReading reading, long round, boolean quiet) {
    for (Map.Entry<String, Claim> one : new TreeMap<>(claims).entrySet()) {
      String node = one.getKey();
      Claim claim = one.getValue();
      long missing = replica.state().version().lacks(claim.versions());
      removed.unsent(node, round - claim.round() >= GRACE_ROUNDS ? missing : 0);
      if (missing == 0) {
        claims.remove(node);
        if (peers.pass(node, round)) {
          cluster.changed(node);
        }
      }
    }
    if (!quiet) {
      for (String node : peers.apart()) {
        outgoing.digest(node, cluster.trips.exchange(), reading, Want.NOTHING, Answer.IF_BEHIND);
      }
    }
  }
}
