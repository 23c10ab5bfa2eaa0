package io.parley.persistence.log;

import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.lucene.util.compress.LZ4;

/**
 * Inserts, changes and deletes stored entries, within the caller's transaction.
 *
 * <p>A new entry first gets a row of its own in {@code parley_entry}. The transaction that appends
 * the last sequence of an {@link EntryBlock} packs the block's rows into one compressed row of
 * {@code parley_entry_block}, and deletes them. Large entries keep their own rows. No entry is ever
 * in both tables.
 */
record EntryWriter(EntityManager em) {
  private static final String DELETE_ROWS = "delete from parley_entry where id between ? and ?";

  /**
   * Stores new rows of any origins, each origin's in order. If they include the last sequence of a
   * block, the block is packed at once, from the rows that were stored earlier and the new ones.
   * The other new entries get rows of their own.
   */
  void append(List<EntryRow> fresh, OpenBlocks open) {
    Map<Long, List<EntryRow>> byBlock = new LinkedHashMap<>();
    for (EntryRow row : fresh) {
      byBlock.computeIfAbsent(EntryBlock.idOf(row.id), id -> new ArrayList<>()).add(row);
    }
    List<Object> inserts = new ArrayList<>();
    List<BlockRow> blocks = new ArrayList<>();
    List<EntryRow> movedToBlocks = new ArrayList<>();
    var table = new LZ4.FastCompressionHashTable();
    byBlock.forEach(
        (id, rows) -> {
          boolean complete = rows.get(rows.size() - 1).id == id + EntryBlock.WIDTH - 1;
          List<EntryRow> packed = new ArrayList<>(complete ? before(rows.get(0), open) : List.of());
          movedToBlocks.addAll(packed);
          for (EntryRow row : rows) {
            if (complete && EntryBlock.takes(row)) {
              packed.add(row);
            } else {
              inserts.add(row.insertable());
            }
          }
          if (!complete) {
            rows.forEach(open::add);
          } else if (!packed.isEmpty()) {
            blocks.add(EntryBlock.pack(packed, table));
          }
        });
    deleteRows(movedToBlocks);
    // Table by table, so that the inserts are batched.
    inserts.addAll(blocks);
    Statements.insert(em, inserts);
  }

  /** The stored rows that go into the block of a new row. */
  private List<EntryRow> before(EntryRow row, OpenBlocks open) {
    return open.takeBefore(row).orElseGet(() -> smallRows(EntryBlock.idOf(row.id), row.id));
  }

  private List<EntryRow> smallRows(long from, long to) {
    return EntryQuery.SMALL.range(em, from, to).stream().filter(EntryBlock::takes).toList();
  }

  /** Takes one statement for each run of consecutive ids. */
  private void deleteRows(List<EntryRow> rows) {
    List<Object[]> runs = new ArrayList<>();
    for (int next = 0; next < rows.size(); ) {
      long first = rows.get(next++).id;
      while (next < rows.size() && rows.get(next).id == rows.get(next - 1).id + 1) {
        next++;
      }
      runs.add(new Object[] {first, rows.get(next - 1).id});
    }
    Statements.updateEach(em, DELETE_ROWS, runs, run -> run);
  }

  /** As {@link EntryTable#changeBodies}. */
  void changeBodies(int originNo, List<Entry> entries) {
    Map<Long, Entry> left = new TreeMap<>();
    entries.forEach(entry -> left.put(OriginKey.of(originNo, entry.sequence()), entry));
    rewrite(
        List.copyOf(left.keySet()),
        rows -> {
          for (EntryRow row : rows) {
            Entry changed = left.remove(row.id);
            if (changed != null) {
              row.setBody(changed);
            }
          }
          // If a header is damaged, the new body may not have the size that it gives. A block
          // cannot hold such a row, so it is dropped, and reads report it as damage.
          return rows.stream().filter(EntryBlock::takes).toList();
        });
    // The entries that were found in no block have rows of their own.
    changeRows(originNo, List.copyOf(left.values()));
  }

  /**
   * Updates entries that have their own rows. A run of consecutive entries with the same absence,
   * as expiry produces, takes a single statement.
   */
  private void changeRows(int originNo, List<Entry> entries) {
    List<Object[]> updates = new ArrayList<>();
    int next = 0;
    while (next < entries.size()) {
      EntryRow row = new EntryRow(originNo, entries.get(next++));
      while (next < entries.size() && continuesAbsence(entries.get(next - 1), entries.get(next))) {
        next++;
      }
      long last = OriginKey.of(originNo, entries.get(next - 1).sequence());
      updates.add(new Object[] {row.prefix, row.payload, row.id, last});
    }
    Statements.updateEach(
        em,
        "update parley_entry set salt = ?, payload = ? where id between ? and ?",
        updates,
        parameters -> parameters);
  }

  private static boolean continuesAbsence(Entry before, Entry entry) {
    return entry.sequence() == before.sequence() + 1
        && entry.absence() != null
        && entry.absence().equals(before.absence());
  }

  /**
   * Writes ascending entries as rows, in place of what is stored. So the entries of a damaged block
   * can come back in any number of steps.
   */
  void replace(List<EntryRow> copies) {
    List<Long> ids = copies.stream().map(row -> row.id).toList();
    Set<Long> replaced = Set.copyOf(ids);
    rewrite(ids, rows -> rows.stream().filter(row -> !replaced.contains(row.id)).toList());
    deleteRows(copies);
    insertRows(copies);
  }

  private void insertRows(List<EntryRow> rows) {
    Statements.insert(em, rows.stream().map(EntryRow::insertable).toList());
  }

  /**
   * Changes the blocks that can hold these ascending ids. A block with damaged headers has no
   * readable entry, and is deleted. It could otherwise keep the bytes of an erased one.
   */
  private void rewrite(List<Long> entryIds, UnaryOperator<List<EntryRow>> change) {
    List<Long> ids = entryIds.stream().map(EntryBlock::idOf).distinct().toList();
    for (int from = 0; from < ids.size(); from += EntryQuery.IDS_AT_ONCE) {
      List<BlockRow> changed = new ArrayList<>();
      List<Long> emptied = new ArrayList<>();
      for (BlockRow block :
          blocks(ids.subList(from, Math.min(ids.size(), from + EntryQuery.IDS_AT_ONCE)))) {
        List<EntryRow> rows = change.apply(unpack(block, EntryBlock.ALL));
        if (rows.isEmpty()) {
          emptied.add(block.id);
        } else {
          changed.add(EntryBlock.pack(rows));
        }
      }
      Statements.updateEach(
          em,
          "update parley_entry_block set first_stamp = ?, headers = ?, bodies = ? where id = ?",
          changed,
          block -> new Object[] {block.firstStamp, block.headers, block.bodies, block.id});
      Statements.updateEach(
          em, "delete from parley_entry_block where id = ?", emptied, id -> new Object[] {id});
    }
  }

  private List<BlockRow> blocks(List<Long> ids) {
    return Statements.query(
        em,
        "select id, first_stamp, headers, bodies from parley_entry_block"
            + " where id = any(?) order by id fetch first ? rows only",
        row -> new BlockRow(row.getLong(1), row.getLong(2), row.getBytes(3), row.getBytes(4)),
        ids.toArray(Long[]::new),
        ids.size());
  }

  private static List<EntryRow> unpack(BlockRow block, int wanted) {
    return EntryBlock.unpack(block.id, block.headers, block.bodies, wanted);
  }

  /**
   * Deletes the entries with ids in [{@code from}, {@code to}), and the later ones of the last
   * block. The earlier entries of the first block become rows, so that new entries can complete it
   * again.
   */
  void delete(long from, long to) {
    long first = EntryBlock.idOf(from);
    if (first < from) {
      for (BlockRow split : blocks(List.of(first))) {
        // Subtracting 1 from an entry's bit selects all entries before it in the block.
        insertRows(unpack(split, EntryBlock.bit(from) - 1));
      }
    }
    Statements.update(em, "delete from parley_entry_block where id >= ? and id < ?", first, to);
    Statements.update(em, DELETE_ROWS, from, to - 1);
  }
}
