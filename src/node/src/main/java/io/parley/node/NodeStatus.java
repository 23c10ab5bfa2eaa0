package io.parley.node;

import io.parley.gossip.Peer;
import io.parley.node.monitor.ReplicaLag;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The current state of a node. Unless the node is running, {@link #started}, {@link #joined} and
 * {@link #ready} are false and the other methods fail like {@link Service#get}.
 */
public interface NodeStatus {

  /** Whether the node has started and not yet stopped. */
  boolean started();

  /** Whether the node accepts writes. It does once it has learned what others know about it. */
  boolean joined();

  /** Whether the node has joined and nothing is wrong with it. */
  boolean ready();

  /** Empty unless the node is running, and was far behind its peers at the last check. */
  default Optional<ReplicaLag> lag() {
    return Optional.empty();
  }

  /** The peers as of the last round. There are none unless the node is running. */
  default List<Peer> peers() {
    return List.of();
  }

  /** Whether this node and the peers that it reaches are no majority of the cluster. */
  boolean isCutOff();

  /** The rule of {@link #isCutOff}. A member that has never spoken is not part of the cluster. */
  static boolean lacksMajority(List<Peer> peers) {
    // The margin is the reachable nodes less the unreachable ones, beginning with this node.
    int margin = 1;
    for (Peer peer : peers) {
      if (peer.expected()) {
        margin += peer.state() == Peer.State.LIVE ? 1 : -1;
      }
    }
    return margin <= 0;
  }

  /** The state as of the last commit. */
  ReplicaState state();

  /** The time that the node goes by, in microseconds since the epoch. */
  long time();

  /** As {@link #time}, but no earlier than any write that the node has. */
  default long hybridTime() {
    List<OriginState> latest = state().latestWritten();
    return latest.isEmpty() ? time() : Math.max(time(), latest.getFirst().timestamp());
  }

  /** The API addresses of the node and the other members, by node id; empty text for none. */
  SortedMap<String, String> httpAddresses();
}
