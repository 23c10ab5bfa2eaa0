package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the leaf hashes of each busy origin's unfinished Merkle tile, so that the writer need
 * not read 256 entries back when the tile is complete. Only the writer may use it.
 */
public final class OpenTiles {
  /**
   * The most origins that are remembered; the oldest is dropped, and its entries are then read
   * back. In most clusters, fewer origins write at the same time. Each takes up to 16 KiB.
   */
  private static final int MAX_ORIGINS = 64;

  private record Tile(long first, List<Hash> leaves) {}

  private final Map<Origin, Tile> tiles = new LinkedHashMap<>();
  private final OpenBlocks blocks = new OpenBlocks();

  /** The last entries of these tiles, which are in no block yet. */
  public OpenBlocks blocks() {
    return blocks;
  }

  /**
   * Notes an entry. Returns the leaves of its tile if it is the last one and all others were noted.
   */
  public Optional<List<Hash>> add(Entry entry) {
    if (entry.sequence() % TileRow.WIDTH == 0) {
      tiles.put(entry.origin(), new Tile(entry.sequence(), new ArrayList<>()));
      if (tiles.size() > MAX_ORIGINS) {
        tiles.remove(tiles.keySet().iterator().next());
      }
    }
    Tile tile = tiles.get(entry.origin());
    if (tile == null || tile.first() + tile.leaves().size() != entry.sequence()) {
      return Optional.empty();
    }
    tile.leaves().add(entry.leaf());
    if (tile.leaves().size() < TileRow.WIDTH) {
      return Optional.empty();
    }
    tiles.remove(entry.origin());
    return Optional.of(tile.leaves());
  }

  /** Call it when noted entries may have been rolled back or changed. */
  public void clear() {
    tiles.clear();
    blocks.clear();
  }
}
