package io.parley.persistence.log;

import io.parley.merkle.Hash;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.LogStart;
import java.util.List;

/**
 * Writes the tiles of one log's Merkle tree (see {@link TileRow}). Each is written in the
 * transaction that appends its last entry.
 */
public final class TileWriter {
  /**
   * Five levels of tiles cover 256 to the power of 5 entries, which is enough for the longest log.
   */
  private static final int LEVELS = 5;

  /**
   * How many leaf hashes are kept before a cut, which takes 8 MiB. They are needed to prove that
   * the log continues an earlier signed head.
   */
  public static final long KEPT_LEAVES = 262_144;

  private final EntryTable table;

  public TileWriter(EntryTable table) {
    this.table = table;
  }

  /**
   * Writes a lowest-level tile from its stored entries. If they do not lead to the frontier, one of
   * them is damaged. The tile is then filled with {@link LogTree#UNKNOWN}, so that it cannot vouch
   * for the damaged row.
   */
  public void completed(long index) {
    write(0, index, tree().proved(tile(0, index)));
  }

  /** Replaces a damaged lowest-level tile, and the tiles above that may have been made from it. */
  void repaired(long index, List<Hash> leaves) {
    LogTree tree = tree();
    for (LogTree.Span span = tile(0, index);
        span.isTile();
        span = tree.span(span.level() + 1, span.index())) {
      long id = TileRow.id(table.originNo(), span.level(), span.index());
      Statements.update(table.em(), "delete from parley_tile where id = ?", id);
      Statements.update(
          table.em(),
          TileRow.INSERT,
          id,
          TileRow.encode(id, span.level() == 0 ? leaves : tree.computed(span)));
    }
  }

  /** Writes a lowest-level tile with these leaves. */
  public void completed(long index, List<Hash> leaves) {
    write(0, index, leaves);
  }

  /** Deletes the lowest-level tiles that are far below a new start. Those above stay for ever. */
  public void cut(LogStart start) {
    if (start.size() > KEPT_LEAVES) {
      delete(0, 0, TileRow.id(table.originNo(), 0, (start.size() - KEPT_LEAVES) / TileRow.WIDTH));
    }
  }

  /** Deletes the tiles for the entries from {@code first} on. */
  void truncate(long first) {
    long index = first / TileRow.WIDTH;
    for (int level = 0; level < LEVELS; level++) {
      delete(level, index, TileRow.id(table.originNo(), level + 1, 0));
      index /= TileRow.WIDTH;
    }
  }

  private void delete(int level, long fromIndex, long endId) {
    Statements.update(
        table.em(),
        "delete from parley_tile where id >= ? and id < ?",
        TileRow.id(table.originNo(), level, fromIndex),
        endId);
  }

  /**
   * Inserts a tile. If it is the last of 256, that completes a tile of the level above, which is
   * written too.
   */
  private void write(int level, long index, List<Hash> hashes) {
    long id = TileRow.id(table.originNo(), level, index);
    Statements.update(table.em(), TileRow.INSERT, id, TileRow.encode(id, hashes));
    if ((index + 1) % TileRow.WIDTH == 0) {
      long above = index / TileRow.WIDTH;
      write(level + 1, above, tree().computed(tile(level + 1, above)));
    }
  }

  private LogTree tree() {
    return new LogTree(table);
  }

  private static LogTree.Span tile(int level, long index) {
    return new LogTree.Span(level, index * TileRow.WIDTH, TileRow.WIDTH);
  }
}
