package io.parley.app.sink.service.sql;

import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Stores an {@link EntrySet} in the bookkeeping table {@code parley_sinks}, with a row for each
 * block. Change it only while holding {@link Positions#lock}.
 */
record StoredEntrySet(Positions records) {
  private static final int BLOCKS_AT_ONCE = 16;

  /** The entries that {@link Mirror} has last left without a row. */
  static StoredEntrySet leftOut(Positions table) {
    return new StoredEntrySet(table.annex(Positions.Annex.LEFT_OUT));
  }

  /** The entries that must be mirrored again. */
  static StoredEntrySet stale(Positions table) {
    return new StoredEntrySet(table.annex(Positions.Annex.STALE));
  }

  /** Reads the blocks that these entries belong to. */
  EntrySet around(Collection<EntryRef> entries) throws SQLException {
    return decode(records.texts(EntrySet.of(entries).blocks()));
  }

  /** Reads the next few blocks from this one on. It has none at the end. */
  EntrySet from(long block) throws SQLException {
    return decode(records.textsFrom(block, BLOCKS_AT_ONCE));
  }

  void readInto(EntrySet set) throws SQLException {
    records.textsFrom(0, Integer.MAX_VALUE).forEach(set::decode);
  }

  private static EntrySet decode(Map<Long, String> texts) {
    EntrySet set = new EntrySet();
    texts.forEach(set::decode);
    return set;
  }

  /** Adds (true) and removes (false) entries, and writes only the blocks that change. */
  void change(Map<EntryRef, Boolean> members) throws SQLException {
    List<Long> blocks = EntrySet.of(members.keySet()).blocks();
    Map<Long, String> before = records.texts(blocks);
    EntrySet set = decode(before);
    members.forEach(
        (entry, member) -> {
          if (member) {
            set.add(entry);
          } else {
            set.remove(entry);
          }
        });
    for (long block : blocks) {
      String text = set.encode(block);
      if (!text.equals(before.getOrDefault(block, ""))) {
        records.putText(block, text);
      }
    }
  }

  void addAll(EntrySet entries) throws SQLException {
    for (long block : entries.blocks()) {
      EntrySet set = decode(records.texts(List.of(block)));
      entries.entriesIn(block).forEach(set::add);
      records.putText(block, set.encode(block));
    }
  }
}
