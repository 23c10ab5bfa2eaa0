package io.parley.node.monitor;

import io.parley.gossip.Peer;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Optional;

/** Tells an administrator of a node that runs although it was removed, and what to do about it. */
final class RemovedMembers {
  private RemovedMembers() {}

  static List<Warning> warnings(List<Peer> peers) {
    return peers.stream()
        .flatMap(peer -> problem(peer).stream())
        .map(text -> new Warning("peer-removed-running", "peers: " + text))
        .toList();
  }

  private static Optional<String> problem(Peer peer) {
    if (peer.admission().unsent() > 0) {
      return Optional.of(peer.admission().refusal(peer.node()));
    }
    if (peer.admission().refusesThisNode()) {
      return Optional.of(
          "%1$s has removed this node, and refuses its messages. Run parley status at %1$s to see whether this node can return"
              .formatted(peer.node()));
    }
    return peer.state() == Peer.State.REMOVED && peer.member()
        ? Optional.of(
            "%1$s was removed, but is running. Stop it, or run parley peers add %1$s"
                .formatted(peer.node()))
        : Optional.empty();
  }
}
