package io.parley.local;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Entry;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;
import java.util.List;
import java.util.stream.IntStream;

/** Computes tiles from a store's entries. Each read takes time in proportion to the log. */
public final class MemoryTiles implements LogTiles {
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
    if (!tile.existsAt(entries.size())) {
      throw new StoreException("The log of " + origin + " does not reach " + tile.path(), null);
    }
    int leaves = 1 << (LEVEL_BITS * tile.level());
    int first = Math.toIntExact(tile.index() << LEVEL_BITS);
    return IntStream.range(first, first + tile.width())
        .mapToObj(
            i ->
                MerkleTree.root(
                    entries.subList(i * leaves, (i + 1) * leaves).stream()
                        .map(Entry::leaf)
                        .toList()))
        .toList();
  }
}
