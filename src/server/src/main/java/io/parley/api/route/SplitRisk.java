package io.parley.api.route;

import io.parley.gossip.Peer;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Optional;

/**
 * What can go wrong with a kind of change while the node does not reach a peer. The node accepts
 * the change all the same, because it cannot tell a peer that is stopped from one that is cut off.
 */
public enum SplitRisk {
  POLICY(
      "Until it does, the earlier policy applies there, also to erasures. A lower limit then drops entries there too, which this node cannot count"),
  ACCESS(
      "Until it does, the earlier passwords, rights and tokens work there. To end them sooner, repeat the change there"),
  GROUP(
      "If the group is also created there, the earlier creation wins, and the settings of the other are dropped");

  /** Has the warning as {@code code: message}, because some of these responses have no body. */
  public static final String HEADER = "Parley-Warning";

  /** The most peers that a message names, because servers limit the size of headers. */
  private static final int NAMED = 5;

  private final String consequence;

  SplitRisk(String consequence) {
    this.consequence = consequence;
  }

  /** Empty if all peers are live. A member that has never spoken is not part of the cluster. */
  public Optional<Warning> warning(List<Peer> peers) {
    List<String> unreached =
        peers.stream()
            .filter(peer -> peer.expected() && peer.state() == Peer.State.STALE)
            .map(Peer::node)
            .sorted()
            .toList();
    if (unreached.isEmpty()) {
      return Optional.empty();
    }
    String names =
        String.join(", ", unreached.subList(0, Math.min(NAMED, unreached.size())))
            + (unreached.size() > NAMED ? " and " + (unreached.size() - NAMED) + " more" : "");
    return Optional.of(
        new Warning("peers-unreached", "This node does not reach " + names + ". " + consequence));
  }
}
