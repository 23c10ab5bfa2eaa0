package io.parley.node.group;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.WholeLog;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.Partitions;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The entries that a rewind has skipped: the group had yet to handle them, and they precede its new
 * start. As in the lag, an event that a retry has stored twice counts twice.
 *
 * @param exact otherwise {@code entries} is a lower limit or an estimate
 * @param oldest their least timestamp
 */
public record Skipped(long entries, boolean exact, long oldest) {
  public static final Skipped NONE = new Skipped(0, true, Long.MAX_VALUE);

  private static final int PAGE = 1024;
  private static final int MAX_PAGES = 512;

  /** The writer may read only so many pages. */
  private static final int MAX_LATE_PAGES = 4;

  /** Finishes a count in the batch of the rewind, before the group changes. */
  public interface Count {
    Skipped finish(WriteBatch batch, long start);
  }

  public Skipped plus(Skipped other) {
    return new Skipped(
        entries + other.entries, exact && other.exact, Math.min(oldest, other.oldest));
  }

  /**
   * Counts outside the writer.
   *
   * <p>It counts up to {@code here} now. The result runs on the writer, and adds the entries that
   * have arrived since, including those in its batch.
   *
   * @param start the new one; for "now", {@link Long#MAX_VALUE}
   * @param here how far this node has the log
   */
  static Count count(Group group, long start, WholeLog log, VersionVector here) {
    if (start <= group.definition().from()) {
      return (batch, same) -> NONE;
    }
    List<VersionVector> cursors = cursors(group);
    Skipped known =
        scan(group, start, log, VersionVector.EMPTY, here, MAX_PAGES)
            .plus(archived(group, start, log));
    return (batch, actual) -> {
      Group now = Group.get(batch, group.name());
      Skipped late = scan(now, actual, log, here, batch.result().version(), MAX_LATE_PAGES);
      Skipped staged = among(batch.changes().entries(), filter(now, actual), cursors(now));
      // If the cursors have moved meanwhile, some of the counted entries may have been handled.
      boolean exact = known.entries == 0 || cursors.equals(cursors(now));
      return known.plus(late).plus(staged).plus(new Skipped(0, exact, Long.MAX_VALUE));
    };
  }

  /** See {@link GroupLag#before}. */
  static Skipped before(
      Group group, long from, WholeLog log, VersionVector cursor, VersionVector here) {
    long start = group.definition().from();
    EntryFilter filter =
        new EntryFilter(group.definition().filter().streams(), null, from, Math.max(from, start));
    // The entries may have been archived and cut since the rewind.
    return scan(filter, List.of(cursor), log.index(), cursor, here, MAX_PAGES);
  }

  private static List<VersionVector> cursors(Group group) {
    return group.partitions().stream().map(one -> one.latest().cursor()).toList();
  }

  private static EntryFilter filter(Group group, long start) {
    EntryFilter all = group.definition().filter();
    return new EntryFilter(all.streams(), null, all.from(), start);
  }

  private static Skipped scan(
      Group group, long start, WholeLog log, VersionVector from, VersionVector upTo, int pages) {
    return scan(filter(group, start), cursors(group), log.local(), from, upTo, pages);
  }

  private static Skipped scan(
      EntryFilter filter,
      List<VersionVector> cursors,
      LogIndex log,
      VersionVector from,
      VersionVector upTo,
      int pages) {
    VersionVector least = cursors.stream().reduce(VersionVector::minimum).orElseThrow().merge(from);
    Skipped found = NONE;
    int left = pages;
    for (Origin origin : upTo.above(least).keySet()) {
      for (long after = least.get(origin); after < upTo.get(origin); ) {
        List<Entry> page;
        try {
          page = log.headers(filter, origin, after, upTo.get(origin), PAGE);
        } catch (DamagedException e) {
          // The count must not fail, because a rewind is how a group gets past a damaged entry.
          // That entry counts as one. Its timestamp is unknown, so the earliest possible one
          // stands in.

          return found.plus(new Skipped(1, false, filter.from()));
        }
        found = found.plus(among(page, filter, cursors));
        // Only full pages use up the limit. The entries that stay unread may have any timestamp
        // from the filter's start on, so that start is reported as the oldest.
        if (page.size() == PAGE && --left <= 0) {
          return found.plus(new Skipped(0, false, filter.from()));
        }
        after = page.size() < PAGE ? upTo.get(origin) : page.get(PAGE - 1).version();
      }
    }
    return found;
  }

  /** Counts the selected entries that the cursor of their own partition has not passed. */
  private static Skipped among(List<Entry> some, EntryFilter filter, List<VersionVector> cursors) {
    ToLongFunction<Entry> passed =
        entry -> cursors.get(Partitions.of(entry, cursors.size())).get(entry.origin());
    return some.stream()
        .filter(entry -> filter.matches(entry) && entry.version() > passed.applyAsLong(entry))
        .map(entry -> new Skipped(1, true, entry.timestamp()))
        .reduce(NONE, Skipped::plus);
  }

  /** Estimates the skipped entries that only the archive has, without reading it. */
  private static Skipped archived(Group group, long start, WholeLog log) {
    ArchivedCounts counts = log.counts();
    List<VersionVector> cursors = cursors(group);
    Skipped found = NONE;
    for (int partition = 0; partition < cursors.size(); partition++) {
      ArchivedCounts.Estimate cut = counts.after(cursors.get(partition), filter(group, start));
      if (cut.entries() > 0) {
        // Each partition gets an equal share. Adding its number spreads the division's remainder.
        long share = (cut.entries() + partition) / cursors.size();
        found = found.plus(new Skipped(share, false, cut.oldest()));
      }
    }
    return found;
  }
}
