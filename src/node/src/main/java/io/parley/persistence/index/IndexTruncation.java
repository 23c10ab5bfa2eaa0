package io.parley.persistence.index;

import io.parley.merkle.Hash;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.lookup.ChangedEntries;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.internal.identity.IdentityIndex.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * Removes the index rows of a log's entries from a sequence on, as when one side of a fork is given
 * up. Call {@link IndexWriter#forget} afterwards.
 *
 * <p>Suppose a log has the runs {@code orders} 0 to 4, {@code audit} 5 to 7, and {@code orders}
 * from 8 on, and {@code from} is 6. The last run is deleted, and that of {@code audit} becomes the
 * open one. Both streams lose the removed entries from their totals, and now end at 4 and 5.
 *
 * @param from the first sequence to remove. It is at or after the log's cut, or else 0, which
 *     removes the whole log with all that the index has kept of its cut entries
 * @param moved whether this transaction has appended the entry with a sequence again, under another
 *     origin. The event then still exists, so its source keeps the event's number
 */
public record IndexTruncation(
    EntryLookup lookup, EntryTable table, long from, LongPredicate moved) {
  /**
   * Corrects the {@link StreamRunRow runs}, the totals of the streams and the numbers of the
   * sources.
   *
   * @param removed the removed entries that are still stored, page by page
   */
  public void run(Iterable<List<Entry>> removed) {
    ChangedEntries.truncated(table, from);
    Map<String, StreamRow> totals = new HashMap<>();
    // Page by page, because a database may limit the time of each statement.
    for (List<Entry> page : removed) {
      deleteRunsEnding(id(page.get(0).sequence()), id(page.get(page.size() - 1).sequence()));
      // StreamRow serves only as an adder here. It is never stored, so the ids can be 0.
      page.forEach(
          entry ->
              totals.computeIfAbsent(entry.stream(), name -> new StreamRow(0, name)).add(0, entry));
      removeSourceNumbers(page);
    }
    // The entries before the cut have no rows, and so are in no page. Their runs go separately.
    boolean removesWholeCutLog = from < table.first();
    if (removesWholeCutLog) {
      deleteRunsEnding(id(from), id(table.first()));
    }
    reopenLastRun();
    subtract(totals);
    // A stream whose entries were all cut is in no page either, but still has a row of totals.
    if (removesWholeCutLog) {
      Statements.update(
          table.em(),
          "delete from parley_stream where id between ? and ?",
          id(0),
          StreamRunRow.openEnd(table.originNo()));
    }
  }

  /**
   * Makes the run of the last remaining entry the open one, as a log's last run must be. The
   * present open run is deleted first, unless it begins before the removed entries and so is that
   * run.
   */
  private void reopenLastRun() {
    long openEnd = StreamRunRow.openEnd(table.originNo());
    deleteRunsEnding(openEnd, openEnd);
    Statements.update(
        table.em(),
        "update parley_stream_run set last_id = ? where last_id between ? and ?",
        openEnd,
        id(Math.max(0, from - 1)),
        openEnd);
  }

  /** Returns the id of a stream's row of totals for this log. */
  private long totalsId(int streamNo) {
    return OriginKey.of(table.originNo(), streamNo);
  }

  private long id(long sequence) {
    return OriginKey.of(table.originNo(), sequence);
  }

  /**
   * Deletes the runs that end between two ids, inclusive. It keeps the run that begins before the
   * removed entries.
   */
  private void deleteRunsEnding(long firstId, long lastId) {
    Statements.update(
        table.em(),
        "delete from parley_stream_run where last_id between ? and ? and first_id >= ?",
        firstId,
        lastId,
        id(from));
  }

  /**
   * Makes the sources forget the numbers of the removed events. If event 17 of the source {@code
   * till} is removed, 17 is missing again, unless another entry with that identity remains.
   */
  private void removeSourceNumbers(List<Entry> page) {
    Map<Hash, Identity> numbered = new HashMap<>();
    for (Entry entry : page) {
      Identity identity = entry.attributes().identity();
      if (identity != null && identity.sequence() > 0) {
        numbered.put(identity.hash(entry.stream()), identity);
      }
    }
    lookup
        .places(numbered.keySet())
        .forEach(
            (identity, places) -> {
              if (places.stream().anyMatch(this::stays)) {
                numbered.remove(identity);
              }
            });
    numbered
        .values()
        .forEach(
            one ->
                SourceRanges.remove(
                    table.em(), Objects.requireNonNull(one.source()), one.sequence()));
  }

  /** Whether the event at this place is still in some log after the truncation. */
  private boolean stays(Place place) {
    return !place.origin().equals(table.origin())
        || place.sequence() < from
        || moved.test(place.sequence());
  }

  /**
   * Subtracts the removed entries from each stream's row, and moves its last entry back to the end
   * of its last remaining run. The row is deleted if the stream has no run left in this log.
   */
  private void subtract(Map<String, StreamRow> totals) {
    StreamCatalog catalog = StreamCatalog.read(table.em());
    for (StreamRow row : totals.values()) {
      int streamNo = Objects.requireNonNull(catalog.number(row.name));
      List<Long> runEnd =
          Statements.query(
              table.em(),
              "select last_id from parley_stream_run where stream_no = ? and first_id >= ? and first_id < ? order by first_id desc fetch first 1 row only",
              columns -> columns.getLong(1),
              streamNo,
              id(0),
              id(from));
      if (runEnd.isEmpty()) {
        Statements.update(table.em(), "delete from parley_stream where id = ?", totalsId(streamNo));
      } else {
        Statements.update(
            table.em(),
            "update parley_stream set entries = entries - ?, size_bytes = size_bytes - ?, last_id = ? where id = ?",
            row.entries,
            row.sizeBytes,
            // An open run ends at the greatest possible id, and not at an entry.
            Math.min(runEnd.get(0), id(from - 1)),
            totalsId(streamNo));
      }
    }
    // The streams have other last entries now, whose timestamps are not known here.
    TotalsChange.copyTimestamps(table);
  }
}
