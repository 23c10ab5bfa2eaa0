package io.parley.persistence.index;

import io.parley.merkle.Hash;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.lookup.ChangedEntries;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.internal.IdentityIndex.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * Removes the index rows of a log's entries from a sequence on. Call {@link IndexWriter#forget}
 * afterwards.
 *
 * @param moved whether the entry with a sequence has got a copy in this transaction
 */
public record IndexTruncation(
    EntryLookup lookup, EntryTable table, long from, LongPredicate moved) {
  /** Takes the removed entries, page by page. */
  public void run(Iterable<List<Entry>> removed) {
    ChangedEntries.truncated(table, from);
    Map<String, StreamRow> totals = new HashMap<>();
    // Page by page, because a database may limit the time of each statement.
    for (List<Entry> page : removed) {
      deleteRunsEnding(id(page.get(0).sequence()), id(page.get(page.size() - 1).sequence()));
      page.forEach(
          entry ->
              totals.computeIfAbsent(entry.stream(), name -> new StreamRow(0, name)).add(0, entry));
      removeSequences(page);
    }
    if (from < table.first()) {
      deleteRunsEnding(id(from), id(table.first()));
    }
    long openEnd = StreamRunRow.openEnd(table.originNo());
    deleteRunsEnding(openEnd, openEnd);
    Statements.update(
        table.em(),
        "update parley_stream_run set last_id = ? where last_id between ? and ?",
        openEnd,
        id(Math.max(0, from - 1)),
        openEnd);
    subtract(totals);
    if (from < table.first()) {
      Statements.update(
          table.em(), "delete from parley_stream where id between ? and ?", id(0), openEnd);
    }
  }

  private long id(long sequence) {
    return OriginKey.of(table.originNo(), sequence);
  }

  /** Keeps the run that begins before the removed entries. */
  private void deleteRunsEnding(long firstId, long lastId) {
    Statements.update(
        table.em(),
        "delete from parley_stream_run where last_id between ? and ? and first_id >= ?",
        firstId,
        lastId,
        id(from));
  }

  /** A source keeps the numbers of which another copy is left. */
  private void removeSequences(List<Entry> page) {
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
            (identity, copies) -> {
              if (copies.stream().anyMatch(this::stays)) {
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

  private boolean stays(Place copy) {
    return !copy.origin().equals(table.origin())
        || copy.sequence() < from
        || moved.test(copy.sequence());
  }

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
        Statements.update(table.em(), "delete from parley_stream where id = ?", id(streamNo));
      } else {
        Statements.update(
            table.em(),
            "update parley_stream set entries = entries - ?, size_bytes = size_bytes - ?, last_id = ? where id = ?",
            row.entries,
            row.sizeBytes,
            Math.min(runEnd.get(0), id(from - 1)),
            id(streamNo));
      }
    }
    TotalsChange.copyTimestamps(table);
  }
}
