package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.ArchiveCell;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogIndex;
import io.parley.replica.Removals;
import io.parley.replica.RetentionCell;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which entries expire. For each stream over its limits it takes the oldest entries, and
 * writes an {@link ExpiryCell} for each origin among them. Every node then drops the bodies that
 * those cells cover.
 *
 * <p>Ordinary retention stops at the first entry that something still needs; see {@link Holds}. A
 * hard limit overrides the holds, but only on a node that has caught up with its peers.
 */
final class ExpiryPlanner {

  /**
   * How often a stream is read although its totals are within its limits. The totals leave out
   * erased entries, whose headers must expire by age too.
   */
  private static final long RESCAN_MICROS = 60_000_000;

  private final LogIndex index;

  /**
   * By stream, the time of the last plan that ended with nothing held and nothing left to expire.
   */
  private final Map<String, Long> scanned = new HashMap<>();

  private final SortedMap<String, List<Hold>> holds = new TreeMap<>();
  private final List<Hold> archivedHolds = new ArrayList<>();

  ExpiryPlanner(LogIndex index) {
    this.index = index;
  }

  Stream<Hold> holds() {
    return Stream.concat(holds.values().stream().flatMap(List::stream), archivedHolds.stream());
  }

  /**
   * Plans one stream. The bodies that its earlier expiries cover must already be dropped. The
   * stream's totals would otherwise still count them, and too many entries would expire.
   *
   * @return how many entries expire
   */
  int plan(Step step, Holds needs, StoredPolicies stored, RetentionCell policy) {
    String stream = policy.name();
    holds.remove(stream);
    LogIndex.StreamSummary totals = index.streams().get(stream);
    if (totals == null
        || !isDue(policy, step.now())
        || !stored.isCurrent(policy)
        || !step.statements().areKnown()) {
      return 0;
    }
    // A hard limit overrides the holds only once this node has caught up with its peers. Until
    // then, its policy may be outdated, and the limit may have been lifted at another node.
    boolean forces = step.peers().isCaughtUp();
    OldestEntries oldest =
        new OldestEntries(
            step.store(),
            step.state(),
            stream,
            totals,
            origin -> step.removals().expiredUpTo(origin, stream),
            step.now());
    // If the stream has unexpired entries in the archive, an expiry of a later entry would cover
    // them too. Their holds cannot be checked here, so ordinary retention is left to accept(). Only
    // a hard limit, which ignores holds, is applied here.
    boolean archived = hasArchived(step.removals(), stream);
    if (archived && !forces) {
      return 0;
    }
    SortedMap<Origin, Stamp> expired = new TreeMap<>();
    int count = 0;
    for (;
        count < Step.ROWS
            && ((!archived && oldest.exceeds(policy.retention()))
                || oldest.exceeds(policy.hardLimit()));
        count++) {
      if (forces && oldest.exceeds(policy.hardLimit())) {
        needs.force(oldest.peek().entry());
      } else {
        List<Hold> found = needs.on(oldest.peek().entry());
        if (!found.isEmpty()) {
          holds.put(stream, found);
          break;
        }
      }
      Stamp stamp = oldest.take().stamp();
      expired.put(stamp.origin(), stamp);
    }
    needs.recordOverruns();
    write(step, stream, expired);
    if (count < Step.ROWS && !holds.containsKey(stream)) {
      scanned.put(stream, step.now());
    }
    return count;
  }

  /**
   * Takes the entries that a run of the archive has found to be beyond their streams' limits.
   * Expires those of each stream up to the first that is held, and returns whether any expired.
   */
  boolean accept(Step step, List<Archiving.Due> all) {
    archivedHolds.clear();
    if (!all.isEmpty() && !step.statements().areKnown()) {
      return false;
    }
    Holds needs = new Holds(step);
    StoredPolicies stored = new StoredPolicies(step);
    boolean any = false;
    for (Archiving.Due due : all.stream().filter(one -> stored.isCurrent(one.policy())).toList()) {
      int forced = step.peers().isCaughtUp() ? due.forced() : 0;
      SortedMap<Origin, Stamp> expired = new TreeMap<>();
      for (EntrySummary entry : due.entries()) {
        // The first entries are beyond the hard limit. After them, the first entry with a hold ends
        // the list; addAll returns whether there was one.
        if (forced-- > 0) {
          needs.force(entry.entry());
        } else if (archivedHolds.addAll(needs.on(entry.entry()))) {
          break;
        }
        expired.put(entry.stamp().origin(), entry.stamp());
      }
      // The archive's run saw an earlier state, so some of its entries may have expired since.
      String stream = due.policy().name();
      expired
          .values()
          .removeIf(last -> last.version() <= step.removals().expiredUpTo(last.origin(), stream));
      needs.recordOverruns();
      write(step, stream, expired);
      any |= !expired.isEmpty();
    }
    return any;
  }

  private static void write(Step step, String stream, SortedMap<Origin, Stamp> expired) {
    expired.forEach(
        (origin, last) ->
            step.batch()
                .write(
                    stamp ->
                        new ExpiryCell(
                            stamp,
                            stream,
                            new EntryRef(origin, last.version()),
                            null,
                            last.timestamp())));
  }

  private static boolean hasArchived(Removals removals, String stream) {
    return removals.archiving().stream()
        .flatMap(origin -> Stream.ofNullable(removals.archived(origin).get(stream)))
        .map(ArchiveCell::upTo)
        .anyMatch(last -> last.version() > removals.expiredUpTo(last.origin(), stream));
  }

  /**
   * Whether the stream's entries must be read, because its totals exceed a limit or a rescan is
   * due. This test itself costs no query.
   */
  boolean isDue(RetentionCell policy, long now) {
    LogIndex.StreamSummary totals = index.streams().get(policy.name());
    if (totals == null) {
      return false;
    }
    // When a rescan is due, an infinite age makes every age limit count as exceeded.
    boolean rescan = now - scanned.getOrDefault(policy.name(), 0L) > RESCAN_MICROS;
    long age = rescan ? Long.MAX_VALUE : totals.entries() == 0 ? 0 : now - totals.first();
    return Stream.of(policy.retention(), policy.hardLimit())
        .anyMatch(limits -> limits.isExceeded(age, totals.entries(), totals.bytes()));
  }
}
