package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.ReplicaState;
import java.util.Set;

/**
 * What a peer has confirmed since it last joined.
 *
 * @param forked origins whose versions cannot be compared with this peer's
 */
public record Confirmed(String node, VersionVector versions, Set<Origin> forked) {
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
    return !forked.contains(state.current())
        && forked.containsAll(state.version().above(versions).keySet());
  }
}
