package io.parley.persistence.index;

import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Finds the bodies that the erasure of a key covers, for one read. Only bodies have key rows. */
record ErasableKeys(EntityManager em, Origins origins, StreamCatalog catalog, ErasureCell erasure) {
  private static final int FIRST_ROWS = 4;
  private static final int MAX_ROWS = 1024;

  List<EntrySummary> find(int max) {
    List<EntrySummary> found = new ArrayList<>();
    long next = 0;
    // After a restart each erasure is checked again, and finds only later entries.
    int limit = FIRST_ROWS;
    while (found.size() < max) {
      List<EntryKeyRow> rows = rows(next, limit);
      if (rows.isEmpty()) {
        break;
      }
      int originNo = OriginKey.originNo(rows.get(0).id);
      long end = OriginKey.of(originNo + 1, 0);
      List<EntrySummary> entries =
          summaries(originNo, rows.stream().filter(row -> row.id < end).toList());
      entries.stream()
          .filter(one -> one.hasBody() && erasure.coversHeader(one.entry()))
          .limit(max - (long) found.size())
          .forEach(found::add);
      boolean later =
          entries.stream().anyMatch(one -> one.stamp().timestamp() >= erasure.timestamp());
      next = later ? end : Math.min(end, rows.get(rows.size() - 1).id + 1);
      limit = next == end ? FIRST_ROWS : Math.min(MAX_ROWS, 4 * limit);
    }
    return found;
  }

  private List<EntryKeyRow> rows(long from, int limit) {
    ShortHash hash = ShortHash.of(erasure.target());
    return Statements.query(
        em,
        "select id, hash_low, stream_no from parley_entry_key where hash_high = ? and id >= ? order by hash_high, id fetch first ? rows only",
        row ->
            new EntryKeyRow(
                row.getLong(1), new ShortHash(hash.high(), row.getLong(2)), row.getInt(3)),
        hash.high(),
        from,
        limit);
  }

  private List<EntrySummary> summaries(int originNo, List<EntryKeyRow> rows) {
    long low = ShortHash.of(erasure.target()).low();
    BitSet only = erasure.stream() == null ? null : catalog.numbers(List.of(erasure.stream()));
    BitSet except = catalog.numbers(erasure.except());
    EntryTable table = origins.entries(em, origins.origin(em, originNo)).orElseThrow();
    return new LogTree(table)
        .summaries(
            rows.stream()
                .filter(row -> row.hashLow == low)
                .filter(
                    row -> (only == null || only.get(row.streamNo)) && !except.get(row.streamNo))
                .map(row -> OriginKey.number(row.id))
                .filter(sequence -> sequence >= table.first())
                .toList());
  }
}
