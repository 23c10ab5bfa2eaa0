package io.parley.gossip.internal.cluster;

import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.Coverage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Finds the <b>stable</b> versions: every peer has reported them, and this node has caught up with
 * each of those reports.
 *
 * <p>So everything that a peer wrote before it knew of a stable cell is already here, and no
 * concurrent write can arrive later. Retention, the archive and statements rely on this in place of
 * consensus.
 */
public final class Stability {
  /** By peer, the last report that this node has caught up with. */
  private final Map<String, VersionVector> reached = new HashMap<>();

  /** By peer, the report to catch up with. Under load, the latest one might never be reached. */
  private final Map<String, VersionVector> awaited = new HashMap<>();

  /** By peer, when those two reports arrived. */
  private final Map<String, Long> reachedAt = new HashMap<>();

  private final Map<String, Long> awaitedAt = new HashMap<>();

  private final LongSupplier time;
  private VersionVector stable = VersionVector.EMPTY;
  private Coverage coverage = Coverage.NONE;

  /**
   * @param time this node's time in microseconds
   */
  public Stability(LongSupplier time) {
    this.time = time;
  }

  public Coverage coverage() {
    return coverage;
  }

  public VersionVector stable() {
    return stable;
  }

  /**
   * Takes the versions in a peer's digest. They become the awaited report only if none is awaited.
   *
   * @param here the versions that this node has
   */
  public void reported(String peer, VersionVector versions, VersionVector here) {
    if (!versions.covers(awaited.getOrDefault(peer, reached.getOrDefault(peer, versions)))) {
      // The peer reports less than before, so its database may have been restored from an older
      // copy. Its earlier reports no longer prove what it has.
      forget(peer);
    }
    advance(peer, here);
    awaited.putIfAbsent(peer, versions);
    awaitedAt.putIfAbsent(peer, time.getAsLong());
  }

  /** Nothing is stable until this peer reports again, because it may have lost its database. */
  void forget(String peer) {
    reached.remove(peer);
    awaited.remove(peer);
    reachedAt.remove(peer);
    awaitedAt.remove(peer);
    stable = VersionVector.EMPTY;
    coverage = Coverage.NONE;
  }

  /**
   * Computes the stable versions: for each origin, the least that this node and the reached report
   * of each of these peers have. One peer without a reached report leaves nothing stable. The
   * {@link Coverage} gets the arrival time of the oldest of those reports.
   */
  public void round(Collection<String> peers, VersionVector here) {
    VersionVector least = here;
    long until = Long.MAX_VALUE;
    for (String peer : peers) {
      advance(peer, here);
      least = least.minimum(reached.getOrDefault(peer, VersionVector.EMPTY));
      until = Math.min(until, reachedAt.getOrDefault(peer, 0L));
    }
    stable = least;
    coverage = new Coverage(Set.copyOf(peers), until);
  }

  private void advance(String peer, VersionVector here) {
    VersionVector next = awaited.get(peer);
    if (next != null && here.covers(next)) {
      awaited.remove(peer);
      reached.put(peer, next);
      reachedAt.put(peer, Objects.requireNonNull(awaitedAt.remove(peer)));
    }
  }

  /** The peer's last report that this node has caught up with. */
  public Optional<VersionVector> reached(String peer) {
    return Optional.ofNullable(reached.get(peer));
  }
}
