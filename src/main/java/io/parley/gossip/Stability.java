package io.parley.gossip;

import io.parley.crdt.VersionVector;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the stable versions: every peer has reported them, and this node has caught up with each of
 * those reports. So all that a peer wrote without knowing a stable cell is here.
 */
final class Stability {
  /** By peer, the last report that this node has caught up with. */
  private final Map<String, VersionVector> reached = new HashMap<>();

  /** By peer, the report to catch up with. Under load, the latest one might never be reached. */
  private final Map<String, VersionVector> awaited = new HashMap<>();

  private VersionVector stable = VersionVector.EMPTY;

  VersionVector stable() {
    return stable;
  }

  void reported(String peer, VersionVector versions, VersionVector here) {
    if (!versions.covers(awaited.getOrDefault(peer, reached.getOrDefault(peer, versions)))) {
      // Its database may have gone back.
      forget(peer);
    }
    advance(peer, here);
    awaited.putIfAbsent(peer, versions);
  }

  /** Nothing is stable until this peer reports again, because it may have lost its database. */
  void forget(String peer) {
    reached.remove(peer);
    awaited.remove(peer);
    stable = VersionVector.EMPTY;
  }

  void round(Collection<String> peers, VersionVector here) {
    VersionVector least = here;
    for (String peer : peers) {
      advance(peer, here);
      least = least.minimum(reached.getOrDefault(peer, VersionVector.EMPTY));
    }
    stable = least;
  }

  private void advance(String peer, VersionVector here) {
    VersionVector next = awaited.get(peer);
    if (next != null && here.covers(next)) {
      awaited.remove(peer);
      reached.put(peer, next);
    }
  }

  /** The peer's last report that this node has caught up with. */
  Optional<VersionVector> reached(String peer) {
    return Optional.ofNullable(reached.get(peer));
  }
}
