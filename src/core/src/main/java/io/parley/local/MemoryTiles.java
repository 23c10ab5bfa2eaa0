package io.parley.local;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.head.PrunedException;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Computes the tiles of a log's Merkle tree, which are groups of up to 256 hashes, from a store's
 * entries. Each read takes time in proportion to the log.
 */
public final class MemoryTiles implements LogTiles {
  /** A tile is 2^8 hashes wide, and each hash of a level covers a whole tile of the level below. */
  private static final int LEVEL_BITS = 8;

  private final Store store;

  /** Reads from this store. */
  public MemoryTiles(Store store) {
    this.store = store;
  }

  @Override
  public List<Hash> read(Origin origin, Tile tile) {
    List<Entry> entries =
        store.entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);
    Optional<LogStart> start = store.start(origin);
    long cut = start.map(LogStart::size).orElse(0L);
    if (!tile.existsAt(cut + entries.size())) {
      throw new StoreException("The log of " + origin + " does not reach " + tile.path(), null);
    }
    // The left side is the number of entries up to this tile's end, if the tile were full. A tile
    // that ends at or before the cut is gone.
    if ((tile.index() + 1) << (LEVEL_BITS * (tile.level() + 1)) <= cut) {
      throw new PrunedException(origin, tile);
    }
    return hashes(entries, start, tile);
  }

  /**
   * Computes a tile's hashes. At level 0 they are the entries' leaves. Above that, each is taken
   * from the cut if that has kept it, and is otherwise the root of the full tile below.
   */
  private static List<Hash> hashes(List<Entry> entries, Optional<LogStart> start, Tile tile) {
    long first = tile.index() << LEVEL_BITS;
    return LongStream.range(first, first + tile.width())
        .mapToObj(
            at ->
                tile.level() == 0
                    ? entries.get((int) (at - entries.get(0).sequence())).leaf()
                    : start
                        .flatMap(cut -> cut.hash(tile.level(), at))
                        .orElseGet(
                            () ->
                                MerkleTree.root(
                                    hashes(
                                        entries,
                                        start,
                                        new Tile(tile.level() - 1, at, Tile.WIDTH)))))
        .toList();
  }
}
