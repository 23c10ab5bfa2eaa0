package io.parley.persistence.index;

import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.ShortHash;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Finds the stored bodies that the erasure of a key covers, within one read. It looks the key up in
 * the Lucene index, one origin after another, and leaves an origin as soon as it meets an entry
 * that is newer than the erasure.
 */
record ErasableKeys(
    EntityManager em,
    Origins origins,
    EntryLookup lookup,
    StreamCatalog catalog,
    ErasureCell erasure) {
  private static final int FIRST_ROWS = 4;
  private static final int MAX_ROWS = 1024;

  List<EntrySummary> find(int max) {
    ShortHash key = ShortHash.of(erasure.target());
    BitSet only = erasure.stream() == null ? null : catalog.numbers(List.of(erasure.stream()));
    BitSet except = catalog.numbers(erasure.except());
    IntPredicate streams = no -> (only == null || only.get(no)) && !except.get(no);
    List<EntrySummary> found = new ArrayList<>();
    // The position from which to search, as an OriginKey.
    long next = 0;
    // Begin with few rows: a restart checks each erasure again, and finds only newer entries.
    int limit = FIRST_ROWS;
    while (found.size() < max) {
      List<Long> rows = lookup.withKey(key, next, Long.MAX_VALUE, streams, limit);
      if (rows.isEmpty()) {
        break;
      }
      // Each round takes only the origin of the first row, and ends before the next origin's keys.
      int originNo = OriginKey.originNo(rows.get(0));
      long end = OriginKey.of(originNo + 1, 0);
      List<EntrySummary> entries =
          summaries(originNo, rows.stream().filter(row -> row < end).toList());
      entries.stream()
          .filter(one -> one.hasBody() && erasure.coversHeader(one.entry()))
          .limit(max - (long) found.size())
          .forEach(found::add);
      // An origin's timestamps rise, so after an entry that is too new, the erasure covers no more
      // of that origin.
      boolean later =
          entries.stream().anyMatch(one -> one.stamp().timestamp() >= erasure.timestamp());
      next = later ? end : Math.min(end, rows.get(rows.size() - 1) + 1);
      limit = next == end ? FIRST_ROWS : Math.min(MAX_ROWS, 4 * limit);
    }
    return found;
  }

  private List<EntrySummary> summaries(int originNo, List<Long> positions) {
    EntryTable table = origins.entries(em, origins.origin(em, originNo)).orElseThrow();
    return new LogTree(table)
        .summaries(
            positions.stream()
                .map(OriginKey::number)
                .filter(sequence -> sequence >= table.first())
                .toList());
  }
}
