package io.parley.node.admin;

import io.parley.gossip.Fork;
import io.parley.gossip.Peer;
import java.util.List;
import java.util.OptionalInt;

/**
 * A peer compared with this node.
 *
 * @param behind versions that this node has and the peer is not known to have
 * @param ahead versions that the peer has and this node lacks
 * @param protocol the protocol version in use; empty if the peer is not a member or shares no
 *     version
 * @param duplicate whether several members use its id
 * @param forks origins whose history differs between the peer and this node
 */
public record PeerView(
    Peer peer, long behind, long ahead, OptionalInt protocol, boolean duplicate, List<Fork> forks) {
  /** Copies the list. */
  public PeerView {
    forks = List.copyOf(forks);
  }

  /** Whether both nodes are known to have the same versions. */
  public boolean inSync() {
    return behind == 0 && ahead == 0;
  }
}
