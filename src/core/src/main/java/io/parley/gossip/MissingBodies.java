package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.recovery.Retry;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Absence;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes sure that no entry loses its body without a reason (I19).
 *
 * <p>A peer sends an entry without its body if that was erased, has expired or is archived. The
 * replicated <b>record</b> of the erasure, expiry or archiving is later than the entry, so it
 * arrives in a later page. Until then the entry is unverified. Each {@link #step} matches
 * unverified entries with their records. If this node has caught up and still has no record, it
 * asks the peers for the body. If none of them has it, the body is marked as lost.
 */
final class MissingBodies {

  /** How many entries of an origin one step reads. During a search it reads only one block. */
  private static final int STEP = 4096;

  private static final long RETRY_MICROS = 500_000;

  /** A peer may report versions that it never delivers. */
  private static final long CATCH_UP_TIMEOUT_MICROS = 60_000_000;

  /** The search for one entry's body. */
  private static final class Search {
    final long sequence;
    final long began;

    /** By peer, the sequence before which it has no bodies either. */
    final Map<String, Long> lacking = new HashMap<>();

    /** What the peers had when the search began. If a record exists, these versions include it. */
    final Map<String, VersionVector> awaited = new HashMap<>();

    final Map<String, Retry> requests = new HashMap<>();

    /** The elapsed time from which the peers may be asked, for the first time or again. */
    long due;

    /** How many bodies were absent at the last request; 0 until the peers have been asked. */
    int missing;

    Search(long sequence, long began) {
      this.sequence = sequence;
      this.began = began;
      this.due = began + RETRY_MICROS;
    }
  }

  private final Replica replica;
  private final ClusterView cluster;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Map<Origin, Search> searches = new HashMap<>();

  MissingBodies(Replica replica, ClusterView cluster, Outgoing outgoing, Turn turn) {
    this.replica = replica;
    this.cluster = cluster;
    this.outgoing = outgoing;
    this.turn = turn;
  }

  int count() {
    return searches.values().stream().mapToInt(search -> search.missing).sum();
  }

  /** Verifies the next entries, and returns whether there is more to do at once. */
  boolean step(WriteBatch batch) {
    Map<Origin, Long> unverified = replica.state().unverified().asMap();
    searches.keySet().retainAll(unverified.keySet());
    return unverified.entrySet().stream()
        .anyMatch(one -> check(one.getKey(), one.getValue(), batch));
  }

  /**
   * Verifies one origin's entries from the version {@code first} on, and returns whether more can
   * be verified at once. It stops at the first absent body that nothing explains, and searches for
   * it.
   */
  private boolean check(Origin origin, long first, WriteBatch batch) {
    long end = replica.state().version(origin);
    int max = searches.containsKey(origin) ? RepairStore.BLOCK : STEP;
    List<EntrySummary> entries = replica.store().summaries(origin, null, first - 1, end, max);
    for (EntrySummary entry : entries) {
      if (!entry.hasBody() && !settle(entry, batch)) {
        batch.pruner().verified(origin, entry.version() - 1);
        fetch(
            entry,
            (int)
                entries.stream()
                    .filter(one -> !one.hasBody() && one.version() >= entry.version())
                    .count());
        return false;
      }
    }
    searches.remove(origin);
    boolean more = entries.size() == max;
    batch.pruner().verified(origin, more ? entries.get(max - 1).version() : end);
    return more;
  }

  /**
   * Returns whether an absent body is explained by a record, or is lost for good. If so, it stores
   * that cause with the entry, in place of the unverified one that the peer gave.
   */
  private boolean settle(EntrySummary entry, WriteBatch batch) {
    Optional<Absence> cause = replica.removals().absence(entry.entry());
    if (cause.isEmpty() && isLost(entry)) {
      // The record may be lost although the archive has the body. A read then finds it, or fails.
      cause =
          Optional.of(
              mayBeArchived(entry.entry())
                  ? Absence.ARCHIVED
                  : new Absence(Absence.Cause.LOST, batch.now(), null));
    }
    cause
        .filter(one -> !one.equals(entry.absence()))
        .ifPresent(one -> batch.pruner().replace(entry, entry.entry().without(one)));
    return cause.isPresent();
  }

  /**
   * Believes that a body is archived only if its stream has an archive. Otherwise a peer's word
   * could make readers wait for ever.
   */
  private boolean mayBeArchived(Entry entry) {
    RetentionCell policy = replica.removals().resolver().cell(entry.stream());
    return entry.isArchived() && policy != null && !policy.archive().equals(RetentionLimits.NONE);
  }

  /**
   * Whether the body is gone for good. The peers must have been asked, neither an import nor a
   * catch-up may still bring the record, and every expected peer must have said that it lacks the
   * body too.
   */
  private boolean isLost(EntrySummary entry) {
    Search search = searches.get(entry.stamp().origin());
    return search != null
        && search.missing > 0
        && !cluster.isImporting()
        && isCaughtUp(search)
        && cluster.peers.expected().stream()
            .allMatch(peer -> search.lacking.getOrDefault(peer, 0L) > entry.header().sequence());
  }

  /**
   * Whether this node has all that its live peers had, and so any record that they could supply.
   */
  private boolean isCaughtUp(Search search) {
    for (String peer : cluster.live(turn.round())) {
      VersionVector known = cluster.peers.known(peer);
      // The merge keeps the least that the peer has reported during the search. Its later writes
      // need not be awaited, and a peer that has lost writes will not deliver them.
      if (known.size() == 0
          || !cluster.covers(
              peer,
              replica.state().version(),
              search.awaited.merge(peer, known, VersionVector::minimum))) {
        return false;
      }
    }
    return true;
  }

  private void fetch(EntrySummary entry, int missing) {
    Origin origin = entry.stamp().origin();
    long sequence = entry.header().sequence();
    long now = turn.elapsed();
    Search search =
        searches.merge(
            origin,
            new Search(sequence, now),
            (old, next) -> old.sequence == sequence ? old : next);
    if (now < search.due || !(isCaughtUp(search) || now - search.began > CATCH_UP_TIMEOUT_MICROS)) {
      return;
    }
    search.due = now + RETRY_MICROS;
    search.missing = missing;
    Message request = new RepairMessage.Request(replica.state().current(), origin, true, sequence);
    for (String peer : cluster.peers.members()) {
      Retry retry = search.requests.computeIfAbsent(peer, _ -> new Retry(cluster.trips, peer));
      if (!retry.isPending(0)) {
        retry.sent();
        turn.afterCommit(() -> outgoing.send(peer, request));
      }
    }
  }

  void onEntries(RepairMessage.Entries response, WriteBatch batch) {
    List<Entry> copies = response.copies();
    Entry first = copies.get(0);
    Search search = searches.get(first.origin());
    if (search == null || search.sequence != first.sequence()) {
      return;
    }
    String peer = response.sender().node();
    search.requests.remove(peer);
    if (search.lacking.put(
            peer, first.sequence() + copies.stream().takeWhile(one -> !one.hasBody()).count())
        == null) {
      // This is the peer's first response. It may have dropped the body after the report that is
      // awaited so far, so wait for its present report instead.
      search.awaited.remove(peer);
    }
    List<EntrySummary> stored;
    try {
      stored =
          replica
              .store()
              .summaries(
                  first.origin(),
                  null,
                  first.version() - 1,
                  replica.state().version(first.origin()),
                  copies.size());
    } catch (DamagedException e) {
      return;
    }
    for (int i = 0; i < stored.size(); i++) {
      Entry copy = copies.get(i);
      if (copy.hasBody()
          && !stored.get(i).hasBody()
          && copy.leaf().equals(stored.get(i).entry().leaf())) {
        batch
            .pruner()
            .replace(
                stored.get(i), replica.removals().absence(copy).map(copy::without).orElse(copy));
      }
    }
  }
}
