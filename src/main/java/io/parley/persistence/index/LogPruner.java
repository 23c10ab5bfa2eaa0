package io.parley.persistence.index;

import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.Identity;
import io.parley.replica.LogStart;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes bodies of one log and cuts it, together with its index, in one transaction. */
final class LogPruner {
  private record Key(long hashHigh, long id) {}

  private final EntryTable table;
  private final EntityManager em;
  private final StreamCatalog catalog;
  private final Map<String, TotalsChange> totals = new HashMap<>();
  private final List<Key> droppedKeys = new ArrayList<>();

  LogPruner(EntryTable table, StreamCatalog catalog) {
    this.table = table;
    this.em = table.em();
    this.catalog = catalog;
  }

  /** Returns the streams whose totals have changed. */
  Set<String> run(List<Entry> changed, @Nullable LogStart start) {
    long first = start == null ? table.first() : start.size();
    // A source's numbers outlive the cut.
    SourceRanges.add(em, changed);
    change(
        changed.stream()
            .filter(entry -> entry.sequence() >= first)
            .sorted(Comparator.comparingLong(Entry::sequence))
            .toList());
    EntryTable rest = start == null ? table : cut(start);
    deleteKeys();
    totals.values().forEach(change -> change.write(rest));
    return totals.keySet();
  }

  private void change(List<Entry> entries) {
    Map<Long, Entry> bySequence =
        entries.stream().collect(Collectors.toMap(Entry::sequence, entry -> entry));
    for (EntryRow row : table.outlines(entries.stream().map(Entry::sequence).toList())) {
      Entry entry = Objects.requireNonNull(bySequence.get(row.sequence()));
      if (row.hasBody() && !entry.hasBody()) {
        dropped(row, entry.header());
      } else if (!row.hasBody() && entry.hasBody()) {
        returned(entry);
      }
    }
    table.changeBodies(entries);
  }

  private EntryTable cut(LogStart start) {
    for (EntryRow row : table.outlines(table.first(), start.size())) {
      if (row.hasBody()) {
        row.withoutBody(table.origin()).ifPresent(entry -> dropped(row, entry.header()));
      }
    }
    long from = table.id(table.first());
    long to = table.id(start.size());
    for (long flag : new long[] {0, IdentityRow.KEPT}) {
      Statements.update(
          em, "delete from parley_identity where id >= ? and id < ?", from | flag, to | flag);
    }
    // The run that was open at the last cut may have ended just before it.
    Statements.update(
        em,
        "delete from parley_stream_run where last_id >= ? and last_id < ?",
        table.id(Math.max(0, table.first() - 1)),
        to);
    return table.cutAt(start);
  }

  private void dropped(EntryRow row, EntryHeader header) {
    totals(header.stream()).drop(header);
    if (header.partition() != EntryHeader.NO_PARTITION) {
      droppedKeys.add(new Key(ShortHash.of(row.key().orElse("")).high(), table.id(row.sequence())));
    }
  }

  private void returned(Entry entry) {
    long id = table.id(entry.sequence());
    totals(entry.stream()).restore(entry.header());
    String key = entry.attributes().key();
    if (key != null) {
      Statements.insert(
          em, List.of(new EntryKeyRow(id, ShortHash.of(key), number(entry.stream()))));
    }
    Identity identity = entry.attributes().identity();
    if (identity != null && identity.id() != null) {
      Statements.update(
          em, "update parley_identity set id = ? where id = ?", id, id | IdentityRow.KEPT);
    }
  }

  private void deleteKeys() {
    List<Key> damaged =
        Statements.updateEach(
            em,
            "delete from parley_entry_key where hash_high = ? and id = ?",
            droppedKeys,
            key -> new Object[] {key.hashHigh(), key.id()});
    if (!damaged.isEmpty()) {
      // Only a scan finds the row of a key that is no longer readable.
      Statements.update(
          em,
          "delete from parley_entry_key where id = any(?)",
          (Object) damaged.stream().map(Key::id).toArray(Long[]::new));
    }
  }

  private TotalsChange totals(String stream) {
    return totals.computeIfAbsent(stream, same -> new TotalsChange(number(stream)));
  }

  private int number(String stream) {
    return Objects.requireNonNull(catalog.number(stream), stream);
  }
}
