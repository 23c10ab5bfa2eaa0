package io.parley.node.admin;

import io.parley.gossip.Fork;
import io.parley.gossip.Peer;
import io.parley.gossip.Protocol;
import java.util.List;
import java.util.OptionalInt;

/**
 * A peer compared with this node.
 *
 * @param behind versions that this node has and the peer is not known to have
 * @param ahead versions that the peer has and this node lacks
 * @param duplicate whether several members use its id
 * @param forks origins whose history differs between the peer and this node
 */
public record PeerView(Peer peer, long behind, long ahead, boolean duplicate, List<Fork> forks) {
  /** Copies the list. */
  public PeerView {
    forks = List.copyOf(forks);
  }

  /** The protocol version in use; empty if the peer is not a member. */
  public OptionalInt protocol() {
    return peer.member() ? OptionalInt.of(Protocol.VERSION) : OptionalInt.empty();
  }

  /** Whether the peer has reported its versions recently. If not, it may have anything. */
  public boolean lagKnown() {
    return isLagKnown(peer);
  }

  static boolean isLagKnown(Peer peer) {
    // A peer's clock offset is known only if its digest arrived recently.
    return peer.state() == Peer.State.LIVE && peer.clock().offset().isPresent();
  }

  /** Whether both nodes are known to have the same writes. */
  public boolean inSync() {
    return lagKnown() && behind == 0 && ahead == 0 && forks.isEmpty();
  }

  /** What removing this peer may lose. Only one that was drained and stopped has no more writes. */
  List<String> removalLosses() {
    if (peer.state() == Peer.State.REMOVED || peer.admission().screened()) {
      return List.of();
    }
    boolean drained = peer.report().filter(r -> r.problem().equals(Drain.DRAINED)).isPresent();
    if (drained && ahead == 0) {
      return peer.member()
          ? List.of(
              "%s is drained, but still running. If it takes a write after its removal, that write is lost, and its database cannot return. Stop it first."
                  .formatted(peer.node()))
          : List.of();
    }
    return List.of(
        "%s %s, and %s. Writes that only it has would be lost, and its database could then not return. Drain and stop it first, if you can."
            .formatted(
                peer.node(),
                peer.member() ? "is running" : "is not known to be drained",
                ahead == 0
                    ? "may have writes that this node lacks"
                    : "this node lacks at least %d of its writes".formatted(ahead)));
  }
}
