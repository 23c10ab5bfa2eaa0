package io.parley.persistence.index;

import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.RecentSummaries;
import io.parley.persistence.lookup.ChangedEntries;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.ShortHash;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.Limits;
import io.parley.replica.LogStart;
import jakarta.persistence.EntityManager;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Removes or restores bodies in one origin's log, and cuts the log, which deletes the rows of its
 * oldest entries. It keeps the streams' totals and runs in step, within the caller's transaction.
 * Use an instance for one call of {@link #run} or {@link #repaired}.
 *
 * <p>The totals count only entries with a body. Suppose entry 300 expires, and the log is cut at
 * 256 in the same commit. Entry 300 keeps its row and leaves its stream's totals. Entries 0 to 255
 * lose their rows, and those that still had a body leave the totals too. A damaged row does not
 * tell whether it had one, so its stream is counted again; see {@link TotalsChange}.
 */
final class LogPruner {
  private final EntryTable table;
  private final EntityManager em;
  private final StreamCatalog catalog;
  private final RecentSummaries recent;
  private final Map<String, TotalsChange> totals = new HashMap<>();

  LogPruner(EntryTable table, StreamCatalog catalog, RecentSummaries recent) {
    this.table = table;
    this.em = table.em();
    this.catalog = catalog;
    this.recent = recent;
  }

  /**
   * Applies the changes, and returns the streams whose totals have changed.
   *
   * @param changed stored entries as they are from now on, with or without a body
   * @param start the new beginning of the log; null if it is not cut
   */
  Set<String> run(List<Entry> changed, @Nullable LogStart start) {
    long first = start == null ? table.first() : start.size();
    // A restored body brings its source's number. That is recorded even if the entry is cut now,
    // because the numbers outlive the cut.
    SourceRanges.add(em, changed);
    // Entries before the new start are left to cut(), which would otherwise handle them again.
    changeBodies(
        changed.stream()
            .filter(entry -> entry.sequence() >= first)
            .sorted(Comparator.comparingLong(Entry::sequence))
            .toList());
    writeTotals(start == null ? table : cut(start));
    return totals.keySet();
  }

  /**
   * Corrects the totals for entries that have replaced damaged rows. The totals count such an entry
   * if its row had a body before the damage, which the row no longer tells. So a stream is counted
   * again where the repair may have removed or added a body.
   */
  void repaired(List<Entry> entries, EntryLookup lookup) {
    for (Entry entry : entries) {
      String key = entry.attributes().key();
      long id = table.id(entry.sequence());
      if (!entry.hasBody()) {
        totals(entry.stream()).doubt();
      } else if (key != null
          && lookup.withKey(ShortHash.of(key), id, id + 1, any -> true, 1).isEmpty()) {
        // A key is indexed only while its body exists, so the row probably had no body. Or it was
        // already damaged when it was indexed, hence the recount. restore() is needed as well: the
        // recount begins at the oldest known body, and gives up on a long stream.
        totals(entry.stream()).restore(entry.header());
        totals(entry.stream()).doubt();
      }
    }
    ChangedEntries.replaced(table, entries);
    writeTotals(table);
  }

  private void writeTotals(EntryTable rest) {
    totals.values().forEach(change -> change.write(rest));
  }

  /** Stores the bodies or absences of ascending entries, and counts the bodies that go or come. */
  private void changeBodies(List<Entry> entries) {
    Map<Long, Entry> bySequence =
        entries.stream().collect(Collectors.toMap(Entry::sequence, entry -> entry));
    for (EntryRow row : table.outlines(entries.stream().map(Entry::sequence).toList())) {
      Entry entry = Objects.requireNonNull(bySequence.get(row.sequence()));
      if (row.hasBody() && !entry.hasBody()) {
        totals(entry.stream()).drop(entry.header());
      } else if (!row.hasBody() && entry.hasBody()) {
        totals(entry.stream()).restore(entry.header());
      }
    }
    table.changeBodies(entries);
    ChangedEntries.bodiesChanged(table, entries);
  }

  /**
   * Takes the bodies before the new start out of the totals, deletes their runs and rows, and
   * returns the rest of the log. The headers come from memory if all of them are there.
   */
  private EntryTable cut(LogStart start) {
    List<EntrySummary> known = recent.known(table.origin(), table.cutVersion(), start.version());
    if (known.size() == start.size() - table.first()) {
      known.stream()
          .filter(EntrySummary::hasBody)
          .forEach(one -> totals(one.header().stream()).drop(one.header()));
    } else {
      subtractStoredBodies(start.size());
    }
    // The range begins one entry before the previous cut. Suppose a log of 256 entries was cut at
    // 256. Its open run stayed, because an open run has no end yet. If entry 256 then went to
    // another stream, that run was ended at 255, and is deleted only now.
    Statements.update(
        em,
        "delete from parley_stream_run where last_id >= ? and last_id < ?",
        table.id(Math.max(0, table.first() - 1)),
        table.id(start.size()));
    return table.cutAt(start);
  }

  /**
   * Takes the bodies before a sequence out of the totals, by reading their rows. The gaps between
   * the readable rows are damage.
   */
  private void subtractStoredBodies(long cut) {
    // A node that is far behind takes over a peer's cut: it may have 100 entries, and be cut at
    // 1024. The origin's row already has the new size then. So the end of the stored rows comes
    // from the streams' last entries, or 100 to 1023 would be taken for damage.
    long storedEnd =
        Statements.query(
                em,
                "select coalesce(max(last_id) + 1, 0) from parley_stream where id between ? and ?",
                row -> OriginKey.number(row.getLong(1)),
                table.id(0),
                table.id(Limits.MAX_VERSION))
            .get(0);
    long to = Math.min(cut, storedEnd);
    long firstUnseen = table.first();
    for (EntryRow row : table.sized(LongStream.range(firstUnseen, to).boxed().toList())) {
      Optional<Entry> entry =
          row.withoutBody(table.origin()).filter(one -> catalog.number(one.stream()) != null);
      if (entry.isPresent()) {
        // The rows that were skipped since the last readable one are damaged. Usually none were.
        recountStreamsOf(firstUnseen, row.sequence());
        firstUnseen = row.sequence() + 1;
        if (row.hasBody()) {
          totals(entry.get().stream()).drop(entry.get().header());
        }
      }
    }
    recountStreamsOf(firstUnseen, to);
  }

  /**
   * Has the streams of the damaged rows in [{@code from}, {@code to}) counted again. The rows
   * cannot be repaired before the cut, because the peers may have cut them already.
   *
   * <p>A damaged row cannot name its stream. So the inner query finds the run that holds it, which
   * is the first to end at or after it. The log's first id plus that run's stream number is the id
   * of the stream's row.
   */
  private void recountStreamsOf(long from, long to) {
    for (long at = from; at < to; at++) {
      Statements.query(
              em,
              "select name from parley_stream where id = cast(? as bigint) +"
                  + " (select stream_no from parley_stream_run where last_id >= ? order by last_id fetch first 1 row only)",
              row -> row.getString(1),
              table.id(0),
              table.id(at))
          .forEach(stream -> totals(stream).doubt());
    }
  }

  private TotalsChange totals(String stream) {
    return totals.computeIfAbsent(stream, same -> new TotalsChange(number(stream)));
  }

  private int number(String stream) {
    return Objects.requireNonNull(catalog.number(stream), stream);
  }
}
