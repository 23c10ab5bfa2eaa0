package io.parley.app.threshold.service;

import io.parley.crdt.VersionVector;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.node.writer.Reports;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds notices back until this node has what its live peers had. A node that is catching up gets
 * old events before the {@link Marks} of their notices, and would write those notices again. For
 * one thread at a time.
 */
final class PeerGate {
  private final Supplier<ReplicaState> state;
  private final Supplier<GossipStatus> status;

  /** The peers that were live at the last call of {@link #opens}. */
  private Set<String> peers = Set.of();

  /**
   * What the peers had when this node was found to be behind them; null while it is not behind. The
   * goal does not rise with later reports, because busy peers are always a little ahead and would
   * never be reached. It is set anew only when the set of live peers changes.
   */
  private @Nullable VersionVector goal;

  PeerGate(Supplier<ReplicaState> state, Supplier<GossipStatus> status) {
    this.state = state;
    this.status = status;
  }

  /** Whether notices may be written now: the node has reached its goal, and takes writes. */
  boolean opens() {
    List<Peer> live = live();
    VersionVector reported =
        live.stream().map(Peer::known).reduce(VersionVector.EMPTY, VersionVector::merge);
    // An earlier goal is lowered to what the peers report now. A peer that has lost its
    // database no longer has all that it had reported, so the old goal might never be
    // reached.
    VersionVector wanted =
        goal != null && names(live).equals(peers) ? goal.minimum(reported) : reported;
    boolean reached = state.get().version().covers(wanted);
    peers = names(live);
    goal = reached ? null : wanted;
    // The assumed number of nodes, 1, has no effect on isWritable.
    return reached && new Reports(status.get(), () -> 1).isWritable();
  }

  /**
   * Whether no peer has become live since the last call of {@link #opens}. A new one may have marks
   * that this node lacks.
   */
  boolean isStillOpen() {
    return peers.containsAll(names(live()));
  }

  /** The live peers that have reported having any writes. */
  private List<Peer> live() {
    return status.get().peers().stream()
        .filter(peer -> peer.state() == Peer.State.LIVE && peer.known().size() > 0)
        .toList();
  }

  private static Set<String> names(List<Peer> some) {
    return some.stream().map(Peer::node).collect(Collectors.toSet());
  }
}
