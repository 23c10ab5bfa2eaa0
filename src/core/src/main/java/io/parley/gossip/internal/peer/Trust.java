package io.parley.gossip.internal.peer;

import io.parley.crdt.Origin;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.limit.TokenBuckets;
import io.parley.replica.Delta;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Limits how much of other nodes' histories this node accepts from one peer (I12). A peer is who it
 * says it is, but it may invent what it says about others.
 *
 * <p>This node accepts a live node's current incarnation only up to the version that the live node
 * itself has reported. Suppose that n2 has announced version 10, and n3 relays n2's writes up to
 * 12. This node takes those up to 10, and the rest once n2 announces them. So nobody can extend the
 * history of a reachable node. If n3 keeps sending 12 and n2 stays at 10, one of the two is wrong,
 * and nobody can tell which. The origin is then <b>disputed</b>: it is accepted only from its own
 * node, and nothing else waits for it.
 *
 * <p>New origins count against a budget, unless several peers have them. Once this node has joined,
 * nothing waits for an origin that is over the budget. Otherwise a peer that received too many
 * origins could deliver nothing more.
 */
public final class Trust {
  /** Several times what a node sends to one peer with the shortest interval of rounds. */
  public static final int MESSAGES_PER_SECOND = 200;

  private final Peers peers;
  private final RoundTrips trips;
  private final Supplier<GossipSettings> settings;
  private final NewOrigins newOrigins = new NewOrigins();
  private final TokenBuckets requests = messageBudget();
  private final TokenBuckets forkClaims = messageBudget();

  /** Counts each peer's dropped messages. A peer that uses up this budget too is flooding. */
  private final TokenBuckets excess = messageBudget();

  private final TokenBuckets uselessPages = messageBudget();
  private final Map<Origin, Insisted> insisted = new TreeMap<>();

  /**
   * An origin is disputed after this multiple of the rounds that make a peer stale. The node itself
   * is asked meanwhile. Its answers may be late, and old messages may make it look live.
   */
  private static final long DISPUTE_FACTOR = 4;

  /** The most that a node's delay adds to that. A lying node can feign any delay. */
  private static final long MAX_DISPUTE_DELAY_MICROS = 600_000_000;

  /**
   * A run of deltas in which peers sent more of an origin than its node has announced.
   *
   * @param version where the first of those deltas ended
   * @param since when it arrived, by {@link RoundTrips#now}
   */
  private record Insisted(long version, long since, long firstRound, long lastRound) {}

  public Trust(Peers peers, RoundTrips trips, Supplier<GossipSettings> settings) {
    this.trips = trips;
    this.peers = peers;
    this.settings = settings;
  }

  /**
   * Limits one kind of message from each peer (I12). Excess messages are dropped as if they were
   * lost. They cost the receiver more than the sender, so thousands would delay everyone.
   */
  private static TokenBuckets messageBudget() {
    return new TokenBuckets(MESSAGES_PER_SECOND, 1_000_000 / MESSAGES_PER_SECOND);
  }

  /** Whether to accept another digest or request from this peer; if so, charges its budget. */
  public boolean admitsRequest(String peer, long elapsed) {
    return requests.tryTake(peer, elapsed);
  }

  /** Whether to accept another fork claim from this peer; if so, charges its budget. */
  public boolean admitsForkClaim(String peer, long elapsed) {
    return forkClaims.tryTake(peer, elapsed);
  }

  /**
   * Counts a dropped message and returns whether the peer is flooding. After a long stall even a
   * healthy peer has many messages queued here, but a flood has more.
   */
  public boolean isFlood(String peer, long elapsed) {
    return !excess.tryTake(peer, elapsed);
  }

  /**
   * Whether to accept another page from this peer. It charges nothing, so that catching up is not
   * slowed. Only {@link #chargeUselessPage} uses up this budget.
   */
  public boolean admitsPage(String peer, long elapsed) {
    return uselessPages.available(peer, elapsed) > 0;
  }

  /** Charges the peer for a page that brought nothing new. */
  public void chargeUselessPage(String peer, long elapsed) {
    uselessPages.charge(peer, elapsed);
  }

  /**
   * How much of some deltas may be accepted.
   *
   * @param unknown the origins that are new here
   * @param admitted those of them that the peer may introduce
   * @param paid those of them that count against its budget, because no other peer has them
   * @param written the version of each origin that its own node has announced
   */
  public record VersionLimit(
      Set<Origin> unknown, Set<Origin> admitted, Set<Origin> paid, ToLongFunction<Origin> written)
      implements ToLongFunction<Origin> {

    /** The highest acceptable version of this origin. */
    @Override
    public long applyAsLong(Origin origin) {
      return isOverBudget(origin) ? 0 : written.applyAsLong(origin);
    }

    public boolean isOverBudget(Origin origin) {
      return unknown.contains(origin) && !admitted.contains(origin);
    }
  }

  /**
   * How much of these deltas may be accepted from this peer, by both its budget of new origins and
   * {@link #witnessed}. Call {@link #taken} after merging them, which charges that budget.
   */
  public VersionLimit limit(
      String peer, List<Delta> deltas, WriteBatch batch, long elapsed, long round) {
    Set<Origin> unknown =
        deltas.stream()
            .filter(delta -> NewOrigins.isNew(delta, batch))
            .map(Delta::origin)
            .collect(Collectors.toSet());
    Set<Origin> admitted =
        unknown.stream()
            .filter(origin -> peers.othersHave(peer, origin))
            .collect(Collectors.toCollection(TreeSet::new));
    Set<Origin> paid = newOrigins.admit(peer, deltas, admitted, batch, elapsed);
    admitted.addAll(paid);
    return new VersionLimit(unknown, admitted, paid, origin -> witnessed(peer, origin, round));
  }

  /** The highest version of an origin to accept from this peer, whatever its budget. */
  public long witnessed(String peer, Origin origin, long round) {
    return origin.node().equals(peer)
        ? Long.MAX_VALUE
        : peers.written(origin, settings.get(), round);
  }

  /** Charges the peer for the new origins that were accepted within a limit. */
  public void taken(String peer, VersionLimit limit, WriteBatch batch, long elapsed) {
    limit.paid().stream()
        .filter(origin -> batch.version(origin) > 0)
        .forEach(origin -> newOrigins.spend(peer, origin, elapsed));
  }

  /** Whether this origin is new here, and the one peer that has it cannot bring it now. */
  public boolean isOverBudget(String peer, Origin origin, WriteBatch batch, long elapsed) {
    return batch.version(origin) == 0
        && !newOrigins.mayBring(peer, origin, elapsed)
        && !peers.othersHave(peer, origin);
  }

  /**
   * Whether this node may start a new incarnation because of what this peer says; if so, charges
   * its budget.
   */
  public boolean mayStartIncarnation(String peer, long elapsed) {
    return newOrigins.takeIncarnation(peer, elapsed);
  }

  /**
   * Records that a peer has sent more of an origin than the origin's own node has announced. While
   * such claims go on, the version of the first one stays. An honest writer soon announces that
   * version, which ends the claim. The latest claim would not do, because relayed writes of a busy
   * node can always be ahead of its announcements.
   */
  public void insisted(Delta delta, long round) {
    Insisted before = insisted.get(delta.origin());
    insisted.put(
        delta.origin(),
        before != null && round - before.lastRound() < settings.get().staleRounds()
            ? new Insisted(before.version(), before.since(), before.firstRound(), round)
            : new Insisted(delta.to(), trips.now(), round, round));
  }

  /**
   * Origins of which peers keep sending more than the origin's own live node says it wrote. A claim
   * is dropped once peers stop repeating it, or the node has announced that version or is no longer
   * live. It becomes a dispute after {@link #DISPUTE_FACTOR} times the rounds that make a peer
   * stale, and not before the node has had two of its round trips to answer.
   */
  public Set<Origin> disputed(long round) {
    insisted
        .entrySet()
        .removeIf(
            one ->
                round - one.getValue().lastRound() >= settings.get().staleRounds()
                    || peers.written(one.getKey(), settings.get(), round)
                        >= one.getValue().version());
    return insisted.entrySet().stream()
        .filter(
            one ->
                round - one.getValue().firstRound()
                    >= DISPUTE_FACTOR * settings.get().staleRounds())
        .filter(
            one ->
                trips.now() - one.getValue().since()
                    >= Math.min(2 * trips.measured(one.getKey().node()), MAX_DISPUTE_DELAY_MICROS))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public void forget(String peer) {
    newOrigins.forget(peer);
    requests.forget(peer);
    forkClaims.forget(peer);
    excess.forget(peer);
    uselessPages.forget(peer);
  }
}
