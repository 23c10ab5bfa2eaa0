package io.parley.persistence.log;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored rows of the unfinished blocks of busy origins, so that finishing a block need not read
 * them back. Only the writer may use it.
 */
public final class OpenBlocks {
  /**
   * The most origins that are remembered; the oldest is dropped, and its entries are then read
   * back. In most clusters, fewer origins write at the same time. Each takes up to 128 KiB of
   * payloads.
   */
  private static final int MAX_ORIGINS = 32;

  private static final class Open {
    /** The noted rows that are small and intact enough for a block. */
    final List<EntryRow> rows = new ArrayList<>();

    /** How many rows were noted, from the block's first sequence on and without a gap. */
    int count;
  }

  /** By the block's id. */
  private final Map<Long, Open> blocks = new LinkedHashMap<>();

  /** Notes a row that was inserted. */
  void add(EntryRow row) {
    long id = EntryBlock.idOf(row.id);
    if (row.id == id) {
      blocks.put(id, new Open());
      if (blocks.size() > MAX_ORIGINS) {
        blocks.remove(blocks.keySet().iterator().next());
      }
    }
    Open open = blocks.get(id);
    // An earlier row of this block was not noted, as after a restart. The block is then not
    // remembered, and its rows are read back when it is finished.
    if (open == null || id + open.count != row.id) {
      blocks.remove(id);
      return;
    }
    open.count++;
    if (EntryBlock.takes(row)) {
      open.rows.add(row);
    }
  }

  /** Returns and forgets the rows that a block takes before this one, if all were noted. */
  Optional<List<EntryRow>> takeBefore(EntryRow row) {
    long id = EntryBlock.idOf(row.id);
    return Optional.ofNullable(blocks.remove(id))
        .filter(open -> id + open.count == row.id)
        .map(open -> open.rows);
  }

  /** Call it when noted rows may have been rolled back or changed, as by an erasure. */
  public void clear() {
    blocks.clear();
  }
}
