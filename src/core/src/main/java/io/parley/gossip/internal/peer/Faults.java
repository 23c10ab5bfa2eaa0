package io.parley.gossip.internal.peer;

import io.parley.crdt.Origin;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkResolution;
import io.parley.replica.Digest;
import io.parley.replica.EntryRef;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks current faults between this node and its peers: forks, and timestamps that are too far
 * ahead.
 *
 * <p>This node either finds a fork itself or hears of it from a peer. One peer cannot prove which
 * side is wrong, because it may have invented its history. So a node considers itself wrong only if
 * more live nodes contradict it than agree with it, counting itself. If only one other node's
 * histories differ, {@link Witnesses} decides, because that node can tell each peer a different
 * one.
 *
 * <p>Logs that differ at the same version are a fork until they are equal again. Other cells that
 * differ at equal version vectors are a fork only if the difference lasts. A replaced cell may be
 * gone before its replacement arrives. That happens between two pages of an exchange, and while
 * cells are left out because of a clock.
 */
public final class Faults {

  /** How many forks are reported at once. */
  private static final int AT_ONCE = 8;

  /** A claim ends after this many of its peer's digests, unless the peer repeats it. */
  private static final int CLAIM_DIGESTS = 32;

  /** A peer's report, and how many digests the peer has sent since it last made it. */
  private record Claim(Fork fork, int age) {}

  /** How far ahead the refused cells of an origin were, and in which round that was last seen. */
  private record Ahead(long micros, long round) {}

  /** A difference in cells outside the log, and the rounds in which it was first and last seen. */
  private record Suspect(Fork fork, long firstRound, long lastRound) {}

  /** By peer, the forks that this node has found itself. Those in {@link #claims} are hearsay. */
  private final Map<String, Map<Origin, Fork>> forks = new TreeMap<>();

  private final Map<String, Map<Origin, Claim>> claims = new TreeMap<>();
  private final Map<String, Map<Origin, Suspect>> suspects = new TreeMap<>();

  /** For each forked origin, the peers that have the same history as this node. */
  private final Map<Origin, Set<String>> agreeing = new TreeMap<>();

  private final Map<Origin, Ahead> ahead = new TreeMap<>();

  public final Witnesses witnesses = new Witnesses();

  /** For each doubted origin, what each peer has reported last. */
  private final Map<Origin, Map<String, Digest.Summary>> summaries = new TreeMap<>();

  /** For each peer, the last version at which it had exactly this node's own history. */
  private final Map<String, EntryRef> confirmed = new TreeMap<>();

  private @Nullable ForkResolution resolving;

  /** Records what a peer's digest says about a {@link #doubted} origin, for {@code ForkSides}. */
  public void reported(String peer, Origin origin, Digest.Summary there) {
    summaries.computeIfAbsent(origin, o -> new TreeMap<>()).put(peer, there);
  }

  public Optional<Digest.Summary> summary(String peer, Origin origin) {
    return Optional.ofNullable(summaries.getOrDefault(origin, Map.of()).get(peer));
  }

  /** Records that a peer had exactly this node's history of its own origin at this version. */
  public void confirms(String peer, Origin own, long version) {
    confirmed.put(peer, new EntryRef(own, version));
  }

  /** The version of this node's origin that all these peers have confirmed; -1 if there is none. */
  public long confirmed(Collection<String> peers, Origin own) {
    return peers.stream()
        .map(confirmed::get)
        .mapToLong(last -> last != null && last.origin().equals(own) ? last.version() : -1)
        .min()
        .orElse(-1);
  }

  /**
   * Sets the fork resolution that is under way, or null. See {@link #forkedWith} for its effect.
   */
  public void resolving(@Nullable ForkResolution progress) {
    resolving = progress;
  }

  public boolean isResolving() {
    return resolving != null;
  }

  /** Forgets the forks of an origin whose history has changed here. */
  public void resolved(Origin origin) {
    for (Map<String, ? extends Map<Origin, ?>> byPeer : List.of(forks, claims, suspects)) {
      byPeer.values().forEach(byOrigin -> byOrigin.remove(origin));
      byPeer.values().removeIf(Map::isEmpty);
    }
    agreeing.remove(origin);
  }

  /** Records a fork that this node found; true if it is new. */
  public boolean fork(String peer, Fork fork) {
    return forks.computeIfAbsent(peer, p -> new TreeMap<>()).putIfAbsent(fork.origin(), fork)
        == null;
  }

  /** Records a fork that a peer reports. Keeps at most one per peer and origin. */
  public void claim(String peer, Fork fork) {
    claims
        .computeIfAbsent(peer, p -> new TreeMap<>())
        .merge(fork.origin(), new Claim(fork, 0), (first, again) -> new Claim(first.fork(), 0));
  }

  /**
   * Counts a digest from this peer, and drops the claims that it has stopped repeating. A
   * <b>claim</b> is a fork that the peer has reported to this node.
   *
   * <p>Claims must expire for this reason. Node b reports a fork to node a, and then restarts and
   * forgets it. If the report arrives late, a keeps the claim, and sends b no cells of that origin.
   * Without those cells b may never find the fork again, and so could not resolve it.
   */
  public void ageClaims(String peer) {
    Map<Origin, Claim> its = claims.get(peer);
    if (its != null) {
      // A peer repeats only AT_ONCE claims for each digest, so many claims need longer to come
      // round.
      int limit = CLAIM_DIGESTS * (1 + its.size() / AT_ONCE);
      its.replaceAll((origin, claim) -> new Claim(claim.fork(), claim.age() + 1));
      its.values().removeIf(claim -> claim.age() > limit);
      // This removes the peer only if it has no claims left.
      claims.remove(peer, Map.of());
    }
  }

  /**
   * The origins that this node must not take from the peer: those with a fork that this node has
   * found, and the one that is being resolved, unless the resolution is fetching it from this peer.
   */
  public Set<Origin> forkedWith(String peer) {
    Set<Origin> found = forks.getOrDefault(peer, Map.of()).keySet();
    if (resolving == null
        || (resolving.phase() == ForkResolution.Phase.FETCHING && resolving.peer().equals(peer))) {
      return found;
    }
    Set<Origin> all = new TreeSet<>(found);
    all.add(resolving.origin());
    return all;
  }

  /** Origins whose history differs between this node and the peer, whichever of them found it. */
  public Set<Origin> apart(String peer) {
    Set<Origin> apart = new TreeSet<>(forkedWith(peer));
    apart.addAll(claims.getOrDefault(peer, Map.of()).keySet());
    return apart;
  }

  /**
   * Forgets the forks with a peer that restarted, perhaps with another database. Remaining
   * differences will be found again.
   */
  public void restarted(String peer) {
    forks.remove(peer);
    claims.remove(peer);
    suspects.remove(peer);
    agreeing.values().forEach(peers -> peers.remove(peer));
    witnesses.forget(peer);
    summaries.values().forEach(byPeer -> byPeer.remove(peer));
  }

  /** Some of the forks that were found with this peer; each round returns the next ones. */
  public List<Fork> some(String peer, long round) {
    List<Fork> all = List.copyOf(forks.getOrDefault(peer, Map.of()).values());
    int parts = (all.size() + AT_ONCE - 1) / AT_ONCE;
    int from = parts == 0 ? 0 : (int) (round % parts) * AT_ONCE;
    return all.subList(from, Math.min(all.size(), from + AT_ONCE));
  }

  /**
   * Records that cells outside the log differ from those of a peer with the same version vector.
   */
  public void differs(String peer, Fork fork, long round) {
    suspects
        .computeIfAbsent(peer, p -> new TreeMap<>())
        .merge(
            fork.origin(),
            new Suspect(fork, round, round),
            (was, is) -> new Suspect(fork, was.firstRound(), round));
  }

  /** Records that a peer has the same state of a {@link #doubted} origin, which ends their fork. */
  public void agrees(String peer, Origin origin) {
    remove(forks, peer, origin);
    remove(claims, peer, origin);
    remove(suspects, peer, origin);
    agreeing.computeIfAbsent(origin, o -> new TreeSet<>()).add(peer);
  }

  private static <T> void remove(Map<String, Map<Origin, T>> byPeer, String peer, Origin origin) {
    Map<Origin, T> found = byPeer.get(peer);
    if (found != null && found.remove(origin) != null && found.isEmpty()) {
      byPeer.remove(peer);
    }
  }

  /** The origins of which some peer has, or seems to have, another history. */
  public Set<Origin> doubted() {
    Set<Origin> doubted = new TreeSet<>();
    Stream.of(forks, claims, suspects)
        .flatMap(byPeer -> byPeer.values().stream())
        .forEach(byOrigin -> doubted.addAll(byOrigin.keySet()));
    if (resolving != null) {
      doubted.add(resolving.origin());
    }
    return doubted;
  }

  /** Forks by peer. A suspected fork counts only once it has lasted for {@code rounds} rounds. */
  public Map<String, List<Fork>> forks(int rounds) {
    Map<String, Map<Origin, Fork>> all = new TreeMap<>();
    forks.forEach((peer, found) -> all.computeIfAbsent(peer, p -> new TreeMap<>()).putAll(found));
    suspects.forEach(
        (peer, some) ->
            some.values().stream()
                .filter(suspect -> suspect.lastRound() - suspect.firstRound() >= rounds)
                .forEach(suspect -> add(all, peer, suspect.fork())));
    claims.forEach((peer, some) -> some.values().forEach(claim -> add(all, peer, claim.fork())));
    Map<String, List<Fork>> copy = new TreeMap<>();
    all.forEach((peer, found) -> copy.put(peer, List.copyOf(found.values())));
    return copy;
  }

  private static void add(Map<String, Map<Origin, Fork>> all, String peer, Fork fork) {
    all.computeIfAbsent(peer, p -> new TreeMap<>()).putIfAbsent(fork.origin(), fork);
  }

  /**
   * Origins on which more live nodes contradict this node than agree with it, counting itself. If
   * they all belong to one other node, the live peers must also be unanimous.
   */
  public Set<Origin> contradicted(String self, Collection<String> live, int rounds) {
    Map<Origin, Set<String>> differing = new TreeMap<>();
    forks(rounds)
        .forEach(
            (peer, some) ->
                some.forEach(
                    fork ->
                        differing.computeIfAbsent(fork.origin(), o -> new TreeSet<>()).add(peer)));
    Set<Origin> contradicted = new TreeSet<>();
    differing.forEach(
        (origin, by) -> {
          Set<String> with = agreeing.getOrDefault(origin, Set.of());
          long against = live.stream().filter(by::contains).count();
          long agree = live.stream().filter(p -> with.contains(p) && !by.contains(p)).count();
          // The 1 is this node's own vote.
          if (against > agree + 1) {
            contradicted.add(origin);
          }
        });
    Set<String> writers = contradicted.stream().map(Origin::node).collect(Collectors.toSet());
    if (writers.size() != 1 || writers.contains(self)) {
      return contradicted;
    }
    // One other node has written all of these origins, and may have told each node another history.
    // This node counts as wrong only if all live peers differ from it and agree with each other.
    // That must hold for all forks, or a liar could single out each node with a different origin.
    boolean alone =
        differing.entrySet().stream()
            .filter(fork -> !Collections.disjoint(fork.getValue(), live))
            .allMatch(
                fork ->
                    fork.getValue().containsAll(live)
                        && witnesses.areUnanimous(fork.getKey(), live));
    return alone ? contradicted : Set.of();
  }

  /** Forgets a peer that was removed. */
  public void forget(String peer) {
    confirmed.remove(peer);
    restarted(peer);
  }

  /** Records that a cell of this origin was left out because its timestamp is this far ahead. */
  public void ahead(Origin origin, long micros, long round) {
    ahead.put(origin, new Ahead(micros, round));
  }

  /** Records that cells of this origin are accepted. */
  public void taken(Origin origin) {
    ahead.remove(origin);
  }

  /** Forgets refusals that are not repeated, and the votes on forks that have ended. */
  public void round(long round, int staleRounds) {
    ahead.values().removeIf(one -> round - one.round() >= staleRounds);
    Set<Origin> doubted = doubted();
    agreeing.keySet().retainAll(doubted);
    witnesses.retain(doubted);
    summaries.keySet().retainAll(doubted);
  }

  /** How far ahead the given node's refused cells are. */
  public OptionalLong ahead(String node) {
    return ahead.entrySet().stream()
        .filter(one -> one.getKey().node().equals(node))
        .mapToLong(one -> one.getValue().micros())
        .max();
  }
}
