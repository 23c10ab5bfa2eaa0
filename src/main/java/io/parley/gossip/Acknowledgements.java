package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Limits;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tracks what peers have committed, for writes that wait for a replication level.
 *
 * <p>An {@link AckRequest} is a lease: while it lasts, the peer sends an {@link Ack} after each
 * commit. So a cluster in which no write waits sends none. Digests confirm versions too, which
 * covers lost messages and older peers. Not thread-safe.
 */
public final class Acknowledgements {
  /** How often to call {@link #request} while writes wait. */
  public static final Duration RENEWAL = Duration.ofMillis(500);

  /** Outlasts a few lost renewals. */
  private static final long LEASE_MICROS = 2_000_000;

  /** The protocol version that has these messages. */
  static final int SINCE = 8;

  private final Replica replica;
  private final Group group;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Map<String, VersionVector> confirmed = new HashMap<>();

  /** By peer, when its lease ends. */
  private final Map<String, Long> leases = new TreeMap<>();

  private Consumer<List<Confirmed>> listener = peers -> {};

  Acknowledgements(Replica replica, Group group, Outgoing outgoing, Turn turn) {
    this.replica = replica;
    this.group = group;
    this.outgoing = outgoing;
    this.turn = turn;
  }

  /**
   * Sets the listener, which gets every peer that counts towards a level, reachable or not. It is
   * called now, after each change and in each round, and must not block or throw.
   */
  public void listen(Consumer<List<Confirmed>> newListener) {
    listener = newListener;
    publish();
  }

  /** Asks all peers to acknowledge their commits. Call between turns. */
  public void request() {
    ReplicaState state = replica.state();
    for (String peer : group.peers.members()) {
      if (outgoing.speaks(peer, SINCE)) {
        outgoing.send(
            peer,
            new AckRequest(state.current(), versions(state.version().above(of(peer)).keySet())));
      }
    }
  }

  void onRequest(AckRequest request) {
    String peer = request.sender().node();
    leases.put(peer, turn.elapsed() + LEASE_MICROS);
    turn.afterCommit(() -> acknowledge(peer, request.wanted().asMap().keySet()));
  }

  /** Acknowledges the commit that followed a state. */
  void committed(ReplicaState before) {
    leases.values().removeIf(end -> end < turn.elapsed());
    if (!leases.isEmpty()) {
      Set<Origin> advanced = replica.state().version().above(before.version()).keySet();
      // A push confirms its sender's own writes.
      advanced.remove(replica.state().current());
      leases.keySet().forEach(peer -> acknowledge(peer, advanced));
    }
  }

  private void acknowledge(String peer, Set<Origin> origins) {
    if (!origins.isEmpty()) {
      outgoing.send(peer, new Ack(replica.state().current(), versions(origins)));
    }
  }

  /** The committed versions of as many of these origins as fit a message. */
  private VersionVector versions(Set<Origin> origins) {
    return VersionVector.of(
        origins.stream()
            .limit(Limits.MAX_MESSAGE_ORIGINS)
            .collect(Collectors.toMap(origin -> origin, replica.state()::version)));
  }

  void onAck(Ack ack, WriteBatch batch) {
    ack.committed()
        .asMap()
        .forEach((origin, version) -> raise(ack.sender(), origin, version, batch));
    publish();
  }

  void onPush(PushMessage push, WriteBatch batch) {
    raise(push.sender(), push.sender(), push.delta().to(), batch);
    publish();
  }

  private void raise(Origin peer, Origin origin, long version, WriteBatch batch) {
    VersionVector before = of(peer.node());
    // No write waits for an origin that is unknown here, and their number has no limit (I8).
    if (version > before.get(origin) && batch.version(origin) > 0) {
      confirmed.put(peer.node(), before.with(origin, version));
    }
  }

  /** A digest replaces what was confirmed, because the peer's database may have gone back. */
  void onDigest(String peer, VersionVector versions) {
    confirmed.put(peer, versions);
    publish();
  }

  /** Forgets a peer that joined, left, was registered or was removed. */
  void reset(String peer) {
    confirmed.remove(peer);
    leases.remove(peer);
    publish();
  }

  void round() {
    confirmed.keySet().removeIf(peer -> !group.peers.isKnown(peer));
    publish();
  }

  private VersionVector of(String peer) {
    return confirmed.getOrDefault(peer, VersionVector.EMPTY);
  }

  private void publish() {
    listener.accept(
        group.peers.expected().stream()
            .map(peer -> new Confirmed(peer, of(peer), group.faults.apart(peer)))
            .toList());
  }
}
