package io.parley.gossip.internal.cluster;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockReading;
import io.parley.gossip.CutDamage;
import io.parley.gossip.ForkResolver;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Repairs;
import io.parley.gossip.RetentionPeers;
import io.parley.gossip.internal.clock.Clocks;
import io.parley.gossip.internal.clock.TimestampLimit;
import io.parley.gossip.internal.head.SignedHeads;
import io.parley.gossip.internal.join.OriginGuard;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.replica.Replica;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What this node knows of the other nodes: who they are, their clocks and faults, how far to trust
 * them, and what was sent to them. The parts of {@link Gossip} share one instance, and use its
 * fields directly.
 */
public final class ClusterView {
  /**
   * After this long, a node that has reached no peer applies retention anyway, or its disk would
   * fill.
   */
  private static final long ALONE_MICROS = 3_600_000_000L;

  public final Peers peers = new Peers(this::forget);
  public final Faults faults = new Faults();
  public final SignedHeads heads;
  public final Stability stability;
  public final MissingWrites missing = new MissingWrites(peers, faults);

  /** For each log that must expire here before it can jump to a cut, the peer that sent the cut. */
  public final Map<Origin, RetentionPeers.Cut> cuts = new TreeMap<>();

  /**
   * Selects the {@link #cuts} that this node may follow. A {@link ForkResolver} checks them.
   * Without one, they are all followed.
   */
  public UnaryOperator<Map<Origin, RetentionPeers.Cut>> confirmCuts = UnaryOperator.identity();

  /**
   * For each log, damaged entries that a peer has already cut. {@link Repairs} adds them, and the
   * cleaner takes them to cut the log here too.
   */
  public final Map<Origin, CutDamage> cutDamage = new TreeMap<>();

  /** Whether the repairs know of damaged or missing named cells, or have yet to look for them. */
  public BooleanSupplier cellDamage = () -> false;

  /** As {@link #cellDamage}, but only what reads have found. Asking starts no search. */
  public BooleanSupplier foundCellDamage = () -> false;

  /** The cuts that come from a file, and so prove no fork with a peer. */
  public final Set<RetentionPeers.Cut> importedCuts = new HashSet<>();

  /** Until when the rest of a partly imported file is expected; 0: none is. */
  public long importingUntil;

  public final Clocks clocks;
  public final TimestampLimit timestamps;
  public final Trust trust;
  public final RoundTrips trips;
  public final PeerDigests digests;
  public final LossRecovery recovery;
  public final OriginGuard guard;
  private final List<Consumer<String>> resets = new ArrayList<>();
  private final Supplier<GossipSettings> settings;
  private OptionalLong firstRound = OptionalLong.empty();

  /** See {@link #isInformed}. Once it is true, it stays true. */
  private boolean informed;

  /**
   * @param random seeded by the caller
   */
  public ClusterView(
      Replica replica, SignedHeads heads, Random random, Supplier<GossipSettings> settings) {
    long maxAhead = replica.maxAhead();
    this.guard = new OriginGuard(replica, peers, random);
    this.heads = heads;
    this.settings = settings;
    this.trips = new RoundTrips(random.nextLong());
    this.digests = new PeerDigests(trips);
    this.recovery = new LossRecovery(trips);
    this.clocks = new Clocks(maxAhead);
    this.stability = new Stability(clocks::time);
    this.timestamps = new TimestampLimit(maxAhead, clocks, peers);
    this.trust = new Trust(peers, trips, settings);
  }

  /** The peers that were heard from recently. */
  public List<String> live(long round) {
    return peers.live(settings.get(), round);
  }

  /** Takes the versions of a peer's digest, after it was checked for forks. */
  public void reported(String node, long exchange, VersionVector versions, VersionVector here) {
    missing.reported(node, exchange, versions, here);
    recovery.reported(node, versions, theirs -> covers(node, here, theirs), trips.now());
    if (peers.isMember(node) && faults.apart(node).isEmpty()) {
      stability.reported(node, versions, here);
      informed |= here.covers(versions) || stability.reached(node).isPresent();
    } else {
      stability.forget(node);
    }
  }

  /** A peer has joined, left, or was registered or removed, so its reports no longer count. */
  public void changed(String node) {
    stability.forget(node);
    missing.peersChanged();
  }

  /** Forgets a peer that was removed, or evicted from {@link Peers}. */
  private void forget(String node) {
    changed(node);
    guard.giveUp();
    faults.forget(node);
    clocks.forget(node);
    trust.forget(node);
    reset(node);
  }

  /** Forgets what was on its way to a peer or from it, because its connection has ended. */
  public void reset(String node) {
    digests.forget(node);
    recovery.forget(node);
    trips.forget(node);
    resets.forEach(action -> action.accept(node));
  }

  /** Registers an action that {@link #reset} runs too. */
  public void onReset(Consumer<String> action) {
    resets.add(action);
  }

  /** Begins a round and forgets outdated clock samples, refusals, fetches and held pushes. */
  public void round(long round, ClockReading reading, int staleRounds) {
    firstRound = OptionalLong.of(firstRound.orElse(reading.elapsed()));
    informed |= reading.elapsed() - firstRound.getAsLong() >= ALONE_MICROS;
    guard.round(reading.elapsed());
    clocks.time(reading);
    clocks.round(round, staleRounds);
    timestamps.advance(reading);
    timestamps.round(round, staleRounds);
    faults.round(round, staleRounds);
    digests.expire();
    recovery.holdback().expire(reading.elapsed() - trips.allowance());
  }

  /** Whether one vector covers another, apart from the origins that have forked with a peer. */
  public boolean covers(String peer, VersionVector has, VersionVector wanted) {
    return faults.apart(peer).containsAll(wanted.above(has).keySet());
  }

  /** Whether this node has caught up with a peer since its start, or has given up waiting. */
  public boolean isInformed() {
    return informed;
  }

  public boolean hasForks() {
    return !faults.forks(settings.get().staleRounds()).isEmpty();
  }

  public boolean isImporting() {
    return importingUntil > 0 && clocks.time() < importingUntil;
  }

  public boolean isPaused() {
    return settings.get().paused();
  }
}
