package io.parley.gossip.internal.receive;

import io.parley.crdt.Origin;
import io.parley.gossip.HeadMessage;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.head.SignedHeads;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.recovery.HeldPages;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.gossip.internal.turn.Turn;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.PrefixProof;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks a page's entries against their writers' signed heads before they are stored (I18). So a
 * peer that relays another node's entries cannot forge them. A head is the size and root hash of a
 * log.
 *
 * <p>Entries that reach a known head must give its root. Those that end before it need a proof.
 * Entries beyond every known head cannot be checked, and may be all that is left of a lost node.
 */
public final class RelayCheck {
  /** Peers repeat their offers until this node has the entries. */
  private static final long EXPIRY_MICROS = 10_000_000;

  /** How long unproved entries are refused while the peer that could prove them delivers none. */
  public static final long TIMEOUT_MICROS = 10_000_000;

  private static final int MAX_LOGS_PER_PEER = 256;

  /** A root that a peer has stated, and when. Its signature is verified only once it matters. */
  private record Claim(String peer, PrefixProof proof, long elapsed) {}

  /** Since when a log has stayed at this size for lack of a proof. */
  private record Wait(long size, long since) {}

  private final SignedHeads heads;
  private final Faults faults;
  private final RoundTrips trips;
  private final HeldPages pages;
  private final Turn turn;

  /**
   * By peer, the heads that it has offered beyond the logs here. It can prove entries up to them.
   */
  private final Map<String, Map<Origin, Claim>> offered = new TreeMap<>();

  /** By peer, the proofs that it has sent ahead of its pages. */
  private final Map<String, Map<Origin, Claim>> proved = new TreeMap<>();

  private final Map<Origin, Wait> waits = new HashMap<>();

  /** Verified in this round. The pages of a catch-up share their heads. */
  private final Set<Head> authentic = new HashSet<>();

  public RelayCheck(ClusterView cluster, Turn turn) {
    this.heads = cluster.heads;
    this.faults = cluster.faults;
    this.trips = cluster.trips;
    this.pages = cluster.recovery.heldPages();
    this.turn = turn;
  }

  public void receive(HeadMessage message, WriteBatch batch) {
    String from = message.sender().node();
    if (message instanceof HeadMessage.Proofs proofs) {
      proofs.proofs().forEach(proof -> note(proved, from, proof));
      return;
    }
    if (message instanceof HeadMessage.Offer offer) {
      ReplicaState state = batch.result();
      for (Head head : offer.heads()) {
        if (head.isSignedByWriter() && head.size() > state.of(head.origin()).log().size()) {
          note(offered, from, new PrefixProof(head, head.size(), head.root(), List.of()));
        }
      }
    }
    turn.afterCommit(() -> heads.receive(message));
  }

  private void note(Map<String, Map<Origin, Claim>> claims, String peer, PrefixProof proof) {
    Map<Origin, Claim> its = claims.computeIfAbsent(peer, _ -> new LinkedHashMap<>());
    // Removing it first moves the log to the end, so that the least recently claimed one is
    // evicted.
    its.remove(proof.head().origin());
    its.put(proof.head().origin(), new Claim(peer, proof, turn.elapsed()));
    if (its.size() > MAX_LOGS_PER_PEER) {
      its.remove(its.keySet().iterator().next());
    }
  }

  public void round() {
    for (Map<String, Map<Origin, Claim>> claims : List.of(offered, proved)) {
      claims.values().forEach(its -> its.values().removeIf(this::hasExpired));
      claims.values().removeIf(Map::isEmpty);
    }
    waits.keySet().removeIf(origin -> offers(origin).isEmpty());
    authentic.clear();
  }

  /** A claim does not expire while its peer's pages are held, because they need its proof. */
  private boolean hasExpired(Claim claim) {
    return trips.hasExpired(claim.elapsed(), EXPIRY_MICROS) && !pages.isKept(claim.peer());
  }

  /** The offered heads of a log, the largest first. A peer with another history has no say. */
  private List<Claim> offers(Origin origin) {
    return offered.values().stream()
        .flatMap(its -> Stream.ofNullable(its.get(origin)))
        .filter(claim -> !faults.apart(claim.peer()).contains(origin))
        .sorted(Comparator.comparingLong(claim -> -claim.proof().size()))
        .toList();
  }

  /**
   * Returns nothing if the delta may be applied. Otherwise it lacks a proof, and the result is a
   * peer that has one.
   *
   * @throws RefusedException if it contradicts a head
   */
  Optional<String> check(String from, Delta delta, WriteBatch batch) throws RefusedException {
    Origin origin = delta.origin();
    Claim sent = proved.getOrDefault(from, Map.of()).get(origin);
    // A log's own node needs no other peer to vouch for its entries.
    List<Claim> offers = from.equals(origin.node()) ? List.of() : offers(origin);
    if (sent == null && offers.isEmpty()) {
      return Optional.empty();
    }
    OriginState log = batch.result().of(origin).before(delta);
    List<Entry> entries = entries(delta, Math.max(log.version(), log.pruning().cutVersion()));
    long checked = log.log().size();
    // Entries that do not continue the log give no root to compare. Applying the delta refuses a
    // gap.
    if (entries.isEmpty() || entries.get(0).sequence() != checked) {
      return Optional.empty();
    }
    long end = checked + entries.size();
    for (Claim claim : Stream.concat(Stream.ofNullable(sent), offers.stream()).toList()) {
      PrefixProof proof = claim.proof();
      if (proof.size() > checked && proof.size() <= end && isAuthentic(proof)) {
        compare(from, log, entries, proof, batch.now());
        checked = proof.size();
      }
    }
    // Accept the entries if heads have covered them all. Otherwise they wait if another peer has
    // offered a head beyond them, and so could prove them.
    if (checked == end) {
      return Optional.empty();
    }
    List<String> holders =
        offers.stream()
            .filter(
                claim ->
                    claim.proof().size() > end
                        && !claim.peer().equals(from)
                        && isAuthentic(claim.proof()))
            .map(Claim::peer)
            .toList();
    // The holders take turns by round, so that one which does not deliver blocks nothing.
    return holders.isEmpty() || hasTimedOut(log)
        ? Optional.empty()
        : Optional.of(holders.get((int) (turn.round() % holders.size())));
  }

  /**
   * Whether the log has waited too long for a proof. Two peers that are cut off from each other may
   * each relay the other's entries without one, and would block this node for ever.
   */
  private boolean hasTimedOut(OriginState log) {
    Wait wait =
        waits.merge(
            log.origin(),
            new Wait(log.log().size(), turn.elapsed()),
            (old, now) -> old.size() == now.size() ? old : now);
    return turn.elapsed() - wait.since() >= TIMEOUT_MICROS;
  }

  private boolean isAuthentic(PrefixProof proof) {
    if (!proof.isValid()
        || !(authentic.contains(proof.head()) || heads.state().isAuthentic(proof.head()))) {
      return false;
    }
    authentic.add(proof.head());
    return true;
  }

  private void compare(
      String from, OriginState log, List<Entry> entries, PrefixProof proof, long time)
      throws RefusedException {
    List<Entry> covered = entries.subList(0, (int) (proof.size() - log.log().size()));
    Hash root = log.log().appendAll(covered.stream().map(Entry::leaf).toList()).root();
    if (!root.equals(proof.root())) {
      Evidence evidence =
          new Evidence(
              Evidence.Kind.RELAY,
              from,
              time,
              List.of(proof.head()),
              proof.size(),
              root,
              List.of());
      heads.report(evidence);
      throw new RefusedException(
          Refusal.FORK,
          log.origin(),
          evidence.detail(),
          new RefusedException.Mismatch(log.version(), log.log().root(), entries.get(0).leaf()));
    }
  }

  /** A delta's entries after a version. */
  public static List<Entry> entries(Delta delta, long after) {
    return delta.cells().stream()
        .filter(cell -> cell instanceof Entry && cell.version() > after)
        .map(Entry.class::cast)
        .toList();
  }
}
