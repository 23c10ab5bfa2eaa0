package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.cluster.WholeReports;
import io.parley.replica.ReplicaState;
import java.util.Set;

/**
 * What a peer has confirmed since it last joined.
 *
 * @param forked origins whose versions cannot be compared with this peer's
 * @param caughtUp the latest of the peer's {@linkplain WholeReports reports} of which this node has
 *     every write
 */
public record Confirmed(
    String node, VersionVector versions, Set<Origin> forked, VersionVector caughtUp) {
  /** The confirmations of a peer that this node has not caught up with. */
  public Confirmed(String node, VersionVector versions, Set<Origin> forked) {
    this(node, versions, forked, VersionVector.EMPTY);
  }

  /** Copies the set. */
  public Confirmed {
    forked = Set.copyOf(forked);
  }

  /**
   * Whether the peer holds all that this node held in a state. This node's own writes are not
   * enough, because a request can be satisfied by another node's write, such as a higher maximum.
   */
  public boolean holds(ReplicaState state) {
    if (forked.isEmpty()) {
      return versions.covers(state.version());
    }
    // The versions of a forked origin prove nothing, so the peer may be behind in those
    // origins, and in no others. If this node's own origin is forked, the peer cannot
    // confirm its writes.
    return !forked.contains(state.current())
        && forked.containsAll(state.version().above(versions).keySet());
  }

  /**
   * Whether the peer holds a state, and this node has all that the peer had received before it. If
   * that is so for a majority, this node has every concurrent write that reached a majority first,
   * because two majorities share a node (I31).
   */
  public boolean hasShownRivals(ReplicaState state) {
    return forked.isEmpty() && holds(state) && caughtUp.covers(state.version());
  }
}
