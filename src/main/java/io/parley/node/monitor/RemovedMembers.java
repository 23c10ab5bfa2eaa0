package io.parley.node.monitor;

import io.parley.gossip.Peer;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Optional;

/** Tells an administrator of a node that runs although it was removed, and what to do about it. */
public final class RemovedMembers {
  private RemovedMembers() {}

  static List<Warning> warnings(List<Peer> peers) {
    return peers.stream()
        .flatMap(peer -> problem(peer).stream())
        .map(text -> new Warning("peer-removed-running", "peers: " + text))
        .toList();
  }

  private static Optional<String> problem(Peer peer) {
    if (peer.admission().unsent() > 0) {
      return Optional.of(refusal(peer));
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

  /** Why a removed node with unsent writes may not return. */
  public static String refusal(Peer peer) {
    long unsent = peer.admission().unsent();
    return "%1$s was removed, and its database has at least %2$d %3$s that this node never got. It is refused, because such writes can bring back deleted values or supersede a final statement. Its database is intact: copy what you need from it, start %1$s with an empty database, and run parley peers add %1$s. To take all its writes despite that risk, export them there and import them here instead"
        .formatted(peer.node(), unsent, unsent == 1 ? "write" : "writes");
  }
}
