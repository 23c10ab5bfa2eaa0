package io.parley.gossip.internal.receive;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Incarnations;
import io.parley.gossip.internal.join.OriginGuard;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Digest;
import io.parley.replica.LogHead;
import io.parley.replica.OriginState;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects two faults from peers' messages. One is a fork: a peer has another history of an origin
 * at the same version (I6). The other is an outdated database: a peer has more of this node's own
 * writes than this node has, so a new incarnation must begin (I7).
 */
public final class ForkDetector {
  private final Incarnations incarnations;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Faults faults;
  private final Trust trust;
  private final OriginGuard guard;

  public ForkDetector(
      ClusterView cluster, Incarnations incarnations, Outgoing outgoing, Turn turn) {
    this.incarnations = incarnations;
    this.outgoing = outgoing;
    this.turn = turn;
    this.faults = cluster.faults;
    this.trust = cluster.trust;
    this.guard = cluster.guard;
  }

  /**
   * As much of this node's digest as {@link #compare} and {@link #confirm} need. They ignore an
   * origin whose version differs at the peer, and the hash of a busy origin is expensive.
   */
  Digest comparable(ReplicaState state, Digest theirs) {
    // With many origins, the digest is a tree of buckets, and is used whole. Leaving origins out is
    // only a saving, which the results do not depend on.
    if (state.states().isSplit(Bucket.ALL)) {
      return state.digest();
    }
    Map<Origin, OriginState> needed = new HashMap<>(state.origins());
    theirs
        .summaries()
        .forEach(
            (origin, there) -> {
              if (there.version() != state.version(origin) && !faults.doubted().contains(origin)) {
                needed.remove(origin);
              }
            });
    return needed.size() == state.states().size()
        ? state.digest()
        : new ReplicaState(state.current(), needed).digest();
  }

  /**
   * Reports a fork for each origin that has the same version in both digests, but other hashes.
   *
   * @param reconciled false while missed deletions could still explain a difference in named cells
   */
  void compare(String from, Digest ours, Digest theirs, boolean reconciled) {
    faults.ageClaims(from);
    boolean sameVersions = reconciled && ours.vector().equals(theirs.vector());
    for (Map.Entry<Origin, Digest.Summary> one : theirs.summaries().differences(ours.summaries())) {
      Digest.Summary there = one.getValue();
      Digest.Summary here = ours.summaries().get(one.getKey());
      if (here == null
          || here.version() != there.version()
          || here.log().equals(LogHead.UNKNOWN)
          || there.log().equals(LogHead.UNKNOWN)) {
        continue;
      }
      if (!here.log().equals(there.log())) {
        found(from, new Fork(one.getKey(), here.version(), here.log().root(), there.log().root()));
      } else if (sameVersions) {
        faults.differs(
            from,
            new Fork(one.getKey(), here.version(), here.cells(), there.cells()),
            turn.round());
      }
    }
    for (Origin origin : faults.doubted()) {
      Digest.Summary here = ours.summaries().get(origin);
      Digest.Summary there = theirs.summaries().get(origin);
      if (here == null || there == null) {
        continue;
      }
      faults.witnesses.reported(from, origin, here, there);
      faults.reported(from, origin, there);
      if (here.equals(there)) {
        faults.agrees(from, origin);
      }
    }
    faults
        .some(from, turn.round())
        .forEach(fork -> turn.afterCommit(() -> outgoing.fork(from, fork)));
  }

  /**
   * Records that a peer has exactly this node's own history, which rules out a fork up to that
   * version.
   */
  void confirm(String from, Origin own, Digest ours, Digest theirs) {
    Digest.Summary here = ours.summaries().get(own);
    if (here != null && here.equals(theirs.summaries().get(own))) {
      faults.confirms(from, own, here.version());
    }
  }

  /** Counts a refused delta, and notes the fork if that was the reason. */
  public void refused(RefusedException e, String from) {
    turn.refuse(e.reason());
    e.mismatch()
        .ifPresent(m -> found(from, new Fork(e.origin(), m.version(), m.here(), m.there())));
  }

  /** If a peer knows more of this node than it does itself, the database is an older copy (I7). */
  void checkOwnVersion(String peer, long version, WriteBatch batch) {
    if (Incarnations.outgrown(version, batch)) {
      startIncarnation(peer, batch);
    }
  }

  private void startIncarnation(String peer, WriteBatch batch) {
    // This holds even if the peer has used up its budget.
    guard.giveUp();
    if (trust.mayStartIncarnation(peer, turn.elapsed())) {
      incarnations.start(batch);
    } else {
      turn.refuse(Refusal.TOO_MANY_ORIGINS);
    }
  }

  private void found(String peer, Fork fork) {
    if (faults.fork(peer, fork)) {
      turn.afterCommit(() -> outgoing.fork(peer, fork));
    }
  }

  /**
   * Records a peer's claim of a fork, unless the origin is unknown here. If it is this node's
   * current origin, the node stops extending the disputed history and starts a new incarnation.
   */
  public void onFork(ForkMessage message, WriteBatch batch) {
    Fork fork = message.fork().reversed();
    if (batch.version(fork.origin()) == 0) {
      return;
    }
    faults.claim(message.sender().node(), fork);
    if (fork.origin().equals(batch.current())) {
      startIncarnation(message.sender().node(), batch);
    }
  }
}
