package io.parley.gossip.internal.peer;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Digest;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides, in a fork of another node's writes, whether this node alone is on the wrong side. It
 * compares the histories that the peers report.
 *
 * <p>The <b>writer</b> is the node whose origin has forked. If it lies, it can give each node a
 * different history, so the peers must agree with each other.
 *
 * <p>Normally that takes three peers. With two, a lying writer n3 could give n1 and n2 different
 * histories, and then report n2's to n1, and n1's to n2. Each honest node would see two peers
 * united against it. Two are therefore enough only if one of them is the writer, and this node got
 * none of its own history from the writer directly.
 */
public final class Witnesses {
  private final Map<Origin, Map<String, Hash>> histories = new HashMap<>();

  /** Origins that arrived since this node started, and only through nodes other than the writer. */
  private final Set<Origin> relayed = new HashSet<>();

  /** Records that a peer supplied an origin's cells after version {@code from}. */
  public void supplied(String peer, Origin origin, long from) {
    if (origin.node().equals(peer)) {
      relayed.remove(origin);
    } else if (from == 0) {
      relayed.add(origin);
    }
  }

  /**
   * Records one hash that stands for a peer's history of an origin whose history here is in doubt.
   */
  public void reported(String peer, Origin origin, Digest.Summary here, Digest.Summary there) {
    // If the logs differ, the log's root stands for the history. The hash of the other cells
    // is used only if the logs are equal, because it changes whenever any node replaces one
    // of those cells, so honest peers can differ in it for a while.
    Hash history = there.log().equals(here.log()) ? there.cells() : there.log().root();
    histories.computeIfAbsent(origin, o -> new HashMap<>()).put(peer, history);
  }

  /** Whether the live peers all have the same history of the origin, and are enough to trust. */
  boolean areUnanimous(Origin origin, Collection<String> live) {
    Map<String, Hash> byPeer = histories.getOrDefault(origin, Map.of());
    int needed = relayed.contains(origin) && live.contains(origin.node()) ? 2 : 3;
    return live.size() >= needed
        && byPeer.keySet().containsAll(live)
        && live.stream().map(byPeer::get).distinct().count() == 1;
  }

  void retain(Set<Origin> doubted) {
    histories.keySet().retainAll(doubted);
  }

  void forget(String peer) {
    histories.values().forEach(byPeer -> byPeer.remove(peer));
  }
}
