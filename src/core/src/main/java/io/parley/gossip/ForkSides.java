package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.ForkRefusedException.Reason;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.replica.Digest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells which peers are on which side of a fork, from the digests that they sent last. It chooses
 * the peer whose side a resolution keeps, and refuses to give up the majority's side by default.
 */
final class ForkSides {
  private final Gossip gossip;
  private final Faults faults;

  ForkSides(Gossip gossip) {
    this.gossip = gossip;
    this.faults = gossip.cluster().faults;
  }

  SortedSet<Origin> origins() {
    return gossip.forks().values().stream()
        .flatMap(List::stream)
        .map(Fork::origin)
        .filter(origin -> !others(origin).isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The peers with another history, the best source first. */
  List<String> others(Origin origin) {
    Peers peers = gossip.cluster().peers;
    return gossip.forks().entrySet().stream()
        .filter(one -> one.getValue().stream().anyMatch(fork -> fork.origin().equals(origin)))
        .map(Map.Entry::getKey)
        .filter(peer -> gossip.state().version(origin) > 0 && !agrees(peer, origin))
        .sorted(
            Comparator.comparing((String peer) -> !peers.isMember(peer))
                .thenComparing(peer -> !peer.equals(origin.node()))
                .thenComparingLong(
                    peer -> -faults.summary(peer, origin).map(Digest.Summary::version).orElse(0L)))
        .toList();
  }

  private boolean agrees(String peer, Origin origin) {
    return faults
        .summary(peer, origin)
        .filter(there -> there.equals(gossip.state().digest().summaries().get(origin)))
        .isPresent();
  }

  /** The peer to compare with: the named one, or else the best. */
  String choose(Origin origin, @Nullable String named) {
    List<String> others = others(origin);
    if (others.isEmpty()) {
      throw new ForkRefusedException(
          Reason.UNKNOWN,
          "origin: got %s, want one of this node's forks: %s".formatted(origin, origins()));
    }
    if (named != null && !others.contains(named)) {
      throw new ForkRefusedException(
          Reason.UNKNOWN,
          "peer: got %s, want one with another history of %s: %s".formatted(named, origin, others));
    }
    return named == null ? others.get(0) : named;
  }

  /** Whether every live peer has said what it has of the origin. */
  boolean areKnown(Origin origin) {
    return gossip.peers().stream()
        .filter(peer -> peer.state() == Peer.State.LIVE && peer.known().get(origin) > 0)
        .allMatch(peer -> faults.summary(peer.node(), origin).isPresent());
  }

  /** Refuses to give up the side that at least half of the peers have. */
  void requireMinority(Origin origin) {
    List<String> others = others(origin);
    List<String> same =
        gossip.cluster().peers.members().stream().filter(peer -> agrees(peer, origin)).toList();
    if (same.size() >= others.size()) {
      throw new ForkRefusedException(
          Reason.UNSAFE,
          "fork: %s have this node's history of %s, and only %s another; resolve it there, or name as \"peer\" the node whose history is kept"
              .formatted(same, origin, others));
    }
  }

  void requireReadable(String peer) {
    if (!gossip.cluster().peers.isMember(peer)) {
      throw new ForkRefusedException(
          Reason.UNAVAILABLE,
          "peer %s: is away or speaks another protocol; start or upgrade it, or name another \"peer\""
              .formatted(peer));
    }
  }
}
