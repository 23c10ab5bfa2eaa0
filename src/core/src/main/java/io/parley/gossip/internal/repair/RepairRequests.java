package io.parley.gossip.internal.repair;

import io.parley.crdt.Origin;
import io.parley.gossip.Gossip;
import io.parley.gossip.Peer;
import io.parley.gossip.RepairMessage;
import io.parley.gossip.Repairs;
import io.parley.gossip.Transport;
import io.parley.gossip.internal.recovery.Retry;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.replica.Replica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Sends the requests of {@link Repairs}, a few in each tick. Each goes to a random peer, because
 * the same rows may be damaged at one of them too.
 */
public final class RepairRequests {
  /** The most items that {@link #pick} returns. */
  public static final int PER_TICK = 8;

  private final Replica replica;
  private final Gossip gossip;
  private final RoundTrips trips;
  private final Transport transport;
  private final Random random;

  /** By peer, the requests of the last tick that asked it. */
  private final Map<String, Retry> requests = new HashMap<>();

  /** The slow peers that are not asked in this tick, because their responses are on their way. */
  private final Set<String> awaited = new HashSet<>();

  public RepairRequests(
      Replica replica, Gossip gossip, RoundTrips trips, Transport transport, Random random) {
    this.replica = replica;
    this.gossip = gossip;
    this.trips = trips;
    this.transport = transport;
    this.random = random;
  }

  /** Begins a tick. A fast peer's requests have been answered or have timed out by now. */
  public void tick() {
    awaited.clear();
    requests.values().removeIf(retry -> !retry.isPending(0));
    awaited.addAll(requests.keySet());
  }

  public void responded(String peer) {
    requests.remove(peer);
  }

  /** Picks at random, so that what cannot be repaired blocks nothing else. */
  public <T> List<T> pick(Collection<T> wanted) {
    List<T> all = new ArrayList<>(wanted);
    Collections.shuffle(all, random);
    return all.subList(0, Math.min(all.size(), PER_TICK));
  }

  /**
   * Asks a random peer for an origin's entries from a sequence on, or its named cells after a
   * version. Does nothing if no peer can be asked.
   */
  public void ask(Origin origin, boolean entries, long from) {
    List<String> peers =
        gossip.peers().stream()
            .filter(peer -> peer.member() && peer.state() != Peer.State.REMOVED)
            .map(Peer::node)
            .filter(node -> !awaited.contains(node))
            .toList();
    if (!peers.isEmpty()) {
      String peer = peers.get(random.nextInt(peers.size()));
      requests.computeIfAbsent(peer, _ -> new Retry(trips, peer)).sent();
      transport.send(
          peer, new RepairMessage.Request(replica.state().current(), origin, entries, from));
    }
  }
}
