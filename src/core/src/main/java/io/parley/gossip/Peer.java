package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.Admission;
import java.util.Optional;

/**
 * What this node knows of another one.
 *
 * @param address where its transport is; empty if it was never a member
 * @param member whether it is a member of the transport now, and is not being screened
 * @param expected whether checkpoints expect it by default: it was registered, or has sent a
 *     message. A member that never spoke delays no checkpoint
 * @param lastHeardRound this node's round in which something was last heard from it; -1: never
 * @param lastHeardMicros this node's time when it was last heard; 0: never
 * @param known the versions that it last reported; empty: never
 * @param clock how its clock compares with the time that this node uses
 * @param report what it said about itself in its last digest; empty: nothing
 * @param admission for Parley's other packages. Programs cannot use its type
 */
public record Peer(
    String node,
    String address,
    State state,
    boolean member,
    boolean expected,
    long lastHeardRound,
    long lastHeardMicros,
    VersionVector known,
    PeerClock clock,
    Optional<NodeReport> report,
    Admission admission) {

  /** A peer that no removal keeps apart from this node. */
  public Peer(
      String node,
      String address,
      State state,
      boolean member,
      boolean expected,
      long lastHeardRound,
      long lastHeardMicros,
      VersionVector known,
      PeerClock clock,
      Optional<NodeReport> report) {
    this(
        node,
        address,
        state,
        member,
        expected,
        lastHeardRound,
        lastHeardMicros,
        known,
        clock,
        report,
        Admission.NONE);
  }

  /** The same peer with this clock. */
  Peer with(PeerClock other) {
    return new Peer(
        node,
        address,
        state,
        member,
        expected,
        lastHeardRound,
        lastHeardMicros,
        known,
        other,
        report,
        admission);
  }

  /** The state of a peer. */
  public enum State {
    /** Heard from recently, or just joined. */
    LIVE,
    /**
     * Silent for {@link GossipSettings#staleRounds} rounds, or gone from the membership; still
     * tried now and then.
     */
    STALE,
    /** Removed by an administrator: not spoken to and not listened to. */
    REMOVED
  }
}
