package io.parley.group.savepoint.internal;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.FailedEntry;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks, before a consumer group is put back to a {@link Savepoint}, that none of the entries
 * after the saved cursors has expired. It goes by the records of expiries, which also cover
 * archived and cut entries.
 *
 * <p>Suppose that the savepoint has partition 0 at version 40 and partition 1 at 70. An expiry up
 * to 30 is harmless. One up to 60 is harmless only if partition 0 has none of the expired entries
 * from 41 on, which their headers must show. If those are gone, the savepoint is refused.
 *
 * <p>Call {@link #requireKept} outside the writer, because it may read the archive. Then call
 * {@link #requireNoNewExpiry} in the batch that writes the load.
 */
public final class LaterEntries {
  private static final int PAGE = 1024;

  private final Store store;
  private final Savepoint saved;
  private final EntryFilter filter;

  /** What all partitions of the savepoint have passed. */
  private final VersionVector least;

  private final List<ExpiryCell> expiries;

  /** Takes a savepoint that {@link Load#check} has returned. */
  public LaterEntries(Store store, Savepoint saved) {
    this.store = store;
    this.saved = saved;
    this.filter = saved.definition().filter();
    this.least = saved.least();
    this.expiries = store.all(ExpiryCell.KIND);
  }

  /**
   * Refuses the savepoint if an entry after its partition's cursor has expired since.
   *
   * @param index may read the archive
   */
  public void requireKept(LogIndex index, Supplier<ReplicaState> replica) {
    ReplicaState state = store.visible(replica.get());
    VersionVector firstReadable = index.cuts(state, filter);
    requireCutsExplained(firstReadable);
    Map<String, VersionVector> expiredWhenSaved = byStream(saved.expired());
    for (ExpiryCell expiry : expiries) {
      Origin origin = expiry.upTo().origin();
      // Only the entries count that some partition still needs, and that had not expired already
      // when the savepoint was taken.
      long after = Math.max(least.get(origin), reach(expiredWhenSaved, expiry));
      // If those entries are cut, or have not all arrived here, their headers cannot show whose
      // they were. The expiry then counts as a loss.
      if (mayTakeEntries(expiry, after)
          && (after < firstReadable.get(origin)
              || !expiry.upTo().isCoveredBy(state.version())
              || takesUnreadEntry(index, expiry, after)
              // Ask again, because a cut during the search would have hidden them.
              || after < index.cuts(store.visible(replica.get()), filter).get(origin))) {
        throw new GroupRefusedException(
            Reason.CONFLICT,
            "Entries of stream \"%s\" that follow the savepoint have expired, so the group would miss them; load a later savepoint"
                .formatted(expiry.name()));
      }
    }
  }

  /**
   * Requires a record of an expiry or of archiving that reaches each cut beyond the saved cursors.
   * A node that has followed a peer's cut may not have that record yet, and would find no loss.
   */
  private void requireCutsExplained(VersionVector firstReadable) {
    firstReadable
        .above(least)
        .forEach(
            (origin, cut) -> {
              if (Stream.concat(
                      expiries.stream().map(ExpiryCell::upTo),
                      store.all(ArchiveCell.KIND).stream().map(ArchiveCell::upTo))
                  .noneMatch(last -> last.origin().equals(origin) && last.version() >= cut)) {
                throw new GroupRefusedException(
                    Reason.BEHIND,
                    "This node does not know yet which entries of %s have expired; retry"
                        .formatted(origin));
              }
            });
  }

  /**
   * Whether an expiry reaches beyond a version in one of the group's streams, and may include
   * entries from the group's start on. A time of 0 is unknown.
   */
  private boolean mayTakeEntries(ExpiryCell expiry, long after) {
    return filter.matchesStream(expiry.name())
        && expiry.upTo().version() > after
        && (expiry.latest() == 0 || expiry.latest() >= filter.from());
  }

  /**
   * Whether an expiry includes an entry that its own partition has yet to reach. The partitions'
   * cursors differ, so an expiry can go beyond one of them and still take only entries that other
   * partitions have handled.
   */
  private boolean takesUnreadEntry(LogIndex index, ExpiryCell expiry, long after) {
    EntryFilter stream = filter.inStreams(List.of(new StreamPattern(expiry.name())));
    EntryRef upTo = expiry.upTo();
    // A page from the archive may be short although more follow.
    for (long at = after; at < upTo.version(); ) {
      List<Entry> page = index.headers(stream, upTo.origin(), at, upTo.version(), PAGE);
      if (page.stream().anyMatch(entry -> expiry.covers(entry.stamp()) && saved.precedes(entry))) {
        return true;
      }
      at = page.isEmpty() ? upTo.version() : page.get(page.size() - 1).version();
    }
    return false;
  }

  /**
   * Whether a parked entry has expired, so that no replay can handle it.
   *
   * @param index may read the archive
   */
  public boolean hasExpired(LogIndex index, EntryRef parked) {
    List<ExpiryCell> reaching =
        expiries.stream()
            .filter(one -> one.upTo().origin().equals(parked.origin()))
            .filter(one -> one.upTo().version() >= parked.version())
            .filter(one -> filter.matchesStream(one.name()))
            .toList();
    // If the header is cut, no entry is found, and the entry counts as expired.
    return !reaching.isEmpty()
        && index
            .headers(EntryFilter.ALL, parked.origin(), parked.version() - 1, parked.version(), 1)
            .stream()
            .allMatch(
                entry ->
                    reaching.stream()
                        .anyMatch(
                            one -> one.name().equals(entry.stream()) && one.covers(entry.stamp())));
  }

  /**
   * Refuses the load if an expiry that could concern it has been written since these checks. The
   * writer must not read the archive, so it cannot repeat them.
   */
  public void requireNoNewExpiry(WriteBatch batch) {
    Map<String, VersionVector> checked = byStream(expiries);
    Stream<ExpiryCell> staged =
        batch.changes().put().stream()
            .filter(cell -> cell.kind().equals(ExpiryCell.KIND))
            .map(ExpiryCell.KIND.type()::cast);
    if (Stream.concat(store.all(ExpiryCell.KIND).stream(), staged)
        .anyMatch(one -> isNewThreat(one, reach(checked, one)))) {
      throw new GroupRefusedException(
          Reason.BEHIND, "Entries of the group have expired during the load; retry");
    }
  }

  /**
   * Whether an expiry goes beyond the version that was checked, and may take an entry that follows
   * the cursors or is parked.
   */
  private boolean isNewThreat(ExpiryCell expiry, long checked) {
    EntryRef upTo = expiry.upTo();
    if (upTo.version() <= checked || !filter.matchesStream(expiry.name())) {
      return false;
    }
    return mayTakeEntries(expiry, least.get(upTo.origin()))
        || saved.checkpoints().stream()
            .flatMap(one -> one.failed().stream())
            .map(FailedEntry::ref)
            .filter(ref -> ref.origin().equals(upTo.origin()))
            .anyMatch(ref -> checked < ref.version() && ref.version() <= upTo.version());
  }

  private static Map<String, VersionVector> byStream(List<ExpiryCell> expiries) {
    return expiries.stream()
        .collect(
            Collectors.toMap(
                ExpiryCell::name,
                one -> VersionVector.EMPTY.with(one.upTo().origin(), one.upTo().version()),
                VersionVector::merge));
  }

  /** How far these expiries reach in the stream and origin of another. */
  private static long reach(Map<String, VersionVector> expiries, ExpiryCell other) {
    return expiries.getOrDefault(other.name(), VersionVector.EMPTY).get(other.upTo().origin());
  }
}
