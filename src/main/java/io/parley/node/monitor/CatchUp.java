package io.parley.node.monitor;

import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds when a node that has started has fetched what its live peers had when it first heard them.
 * Later writes do not count, or a busy cluster would never let it finish. Thread-safe.
 */
final class CatchUp {
  private final Map<String, VersionVector> goals = new HashMap<>();
  private boolean done;

  /**
   * How many writes are still to be fetched. Once that is 0 beside a live peer, it stays so.
   *
   * @param peers as they are known after this node has joined
   */
  synchronized long lacking(VersionVector here, List<Peer> peers) {
    if (done) {
      return 0;
    }
    VersionVector goal = VersionVector.EMPTY;
    boolean heard = false;
    for (Peer peer : peers) {
      if (peer.state() == Peer.State.LIVE
          && (peer.report().isPresent() || peer.known().size() > 0)) {
        heard = true;
        goal = goal.merge(goals.computeIfAbsent(peer.node(), node -> peer.known()));
      }
    }
    done = heard && here.covers(goal);
    if (done) {
      goals.clear();
    }
    return here.lacks(goal);
  }
}
