package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.cluster.WholeReports;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Limits;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tracks what peers have committed, for writes that wait until enough nodes have them (their
 * replication level).
 *
 * <p>An {@link AckRequest} is a lease: while it lasts, the peer sends an {@link Ack} after each
 * commit. So a cluster in which no write waits sends none. Digests confirm versions too, which
 * covers lost messages .
 *
 * <p>A write of a set or map must also learn of its rivals, the concurrent writes of the same key
 * (I31). Its node then asks for <b>whole</b> acknowledgements, which list all origins as a digest
 * does, and catches up with them.
 *
 * <p>Not thread-safe.
 */
public final class Acknowledgements {
  /** How often to call {@link #request} while writes wait. */
  public static final Duration RENEWAL = Duration.ofMillis(500);

  /** Outlasts a few lost renewals. */
  private static final long LEASE_MICROS = 2_000_000;

  private final Replica replica;
  private final ClusterView cluster;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Map<String, VersionVector> confirmed = new HashMap<>();

  /** By peer, when its lease ends. */
  private final Map<String, Long> leases = new TreeMap<>();

  /** The same for the leases of whole acknowledgements. */
  private final Map<String, Long> wholeLeases = new HashMap<>();

  /**
   * By peer, how far this node has caught up with it. Empty until a write here waits for its
   * rivals.
   */
  private final Map<String, WholeReports> reports = new HashMap<>();

  private Consumer<List<Confirmed>> listener = peers -> {};

  Acknowledgements(Replica replica, ClusterView cluster, Outgoing outgoing, Turn turn) {
    this.replica = replica;
    this.cluster = cluster;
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
    request(false);
  }

  /** As {@link #request}, for writes that wait for {@link Confirmed#hasShownRivals}. */
  public void requestWhole() {
    cluster
        .peers
        .members()
        .forEach(peer -> reports.computeIfAbsent(peer, same -> new WholeReports()));
    request(true);
  }

  private void request(boolean whole) {
    ReplicaState state = replica.state();
    for (String peer : cluster.peers.members()) {
      outgoing.send(
          peer,
          new AckRequest(
              state.current(), versions(state.version().above(confirmedBy(peer)).keySet()), whole));
    }
  }

  void onRequest(AckRequest request) {
    String peer = request.sender().node();
    leases.put(peer, turn.elapsed() + LEASE_MICROS);
    if (request.whole()) {
      wholeLeases.put(peer, turn.elapsed() + LEASE_MICROS);
    }
    turn.afterCommit(() -> acknowledge(peer, request.wanted().asMap().keySet()));
  }

  /** Acknowledges the commit that followed a state. */
  void committed(ReplicaState before) {
    leases.values().removeIf(end -> end < turn.elapsed());
    if (!leases.isEmpty()) {
      Set<Origin> advanced = replica.state().version().above(before.version()).keySet();
      // A push confirms its sender's own writes.
      advanced.remove(replica.state().current());
      if (!advanced.isEmpty()) {
        leases.keySet().forEach(peer -> acknowledge(peer, advanced));
      }
    }
    if (catchUp()) {
      publish();
    }
  }

  private void acknowledge(String peer, Set<Origin> origins) {

    VersionVector all = replica.state().version();
    // With more origins than fit a message, only digests report them all.
    if (wholeLeases.getOrDefault(peer, Long.MIN_VALUE) >= turn.elapsed()
        && all.size() <= Limits.MAX_MESSAGE_ORIGINS) {
      outgoing.send(peer, new Ack(replica.state().current(), all, true));
    } else if (!origins.isEmpty()) {
      outgoing.send(peer, new Ack(replica.state().current(), versions(origins)));
    }
  }

  /**
   * Compares the peers' whole reports with this node's versions, and returns whether this node has
   * now caught up with a later report of any peer.
   */
  private boolean catchUp() {
    // Do not judge while a peer sends page after page. A page skips replaced cells, so this node
    // can have passed a rival's version without the rival, or the write that replaced it.
    if (reports.isEmpty() || cluster.recovery.isFed(turn.elapsed())) {
      return false;
    }
    boolean further = false;
    for (WholeReports one : reports.values()) {
      further |= one.advance(replica.state().version());
    }
    return further;
  }

  private Optional<WholeReports> wantedReports(String peer) {
    return Optional.ofNullable(reports.get(peer));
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
    if (ack.whole()) {
      wantedReports(ack.sender().node()).ifPresent(its -> its.add(ack.committed()));
      catchUp();
    }
    publish();
  }

  void onPush(PushMessage push, WriteBatch batch) {
    raise(push.sender(), push.sender(), push.delta().to(), batch);
    publish();
  }

  private void raise(Origin peer, Origin origin, long version, WriteBatch batch) {
    VersionVector before = confirmedBy(peer.node());
    // No write waits for an origin that is unknown here, and their number has no limit (I8).
    if (version > before.get(origin) && batch.version(origin) > 0) {
      confirmed.put(peer.node(), before.with(origin, version));
    }
  }

  /** A digest replaces what was confirmed, because the peer's database may have gone back. */
  void onDigest(String peer, VersionVector versions) {
    confirmed.put(peer, versions);
    wantedReports(peer).ifPresent(its -> its.replace(versions));
    catchUp();
    publish();
  }

  /** Forgets a peer that joined, left, was registered or was removed. */
  void reset(String peer) {
    confirmed.remove(peer);
    leases.remove(peer);
    wholeLeases.remove(peer);
    reports.remove(peer);
    publish();
  }

  void round() {
    confirmed.keySet().removeIf(peer -> !cluster.peers.isKnown(peer));
    wholeLeases.values().removeIf(end -> end < turn.elapsed());
    reports.keySet().removeIf(peer -> !cluster.peers.isKnown(peer));
    catchUp();
    publish();
  }

  private VersionVector confirmedBy(String peer) {
    return confirmed.getOrDefault(peer, VersionVector.EMPTY);
  }

  private void publish() {
    listener.accept(
        cluster.peers.expected().stream()
            .map(
                peer ->
                    new Confirmed(
                        peer, confirmedBy(peer), cluster.faults.apart(peer), reached(peer)))
            .toList());
  }

  private VersionVector reached(String peer) {
    return wantedReports(peer).map(WholeReports::reached).orElse(VersionVector.EMPTY);
  }
}
