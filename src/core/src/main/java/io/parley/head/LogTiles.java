package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.tlog.Tile;
import io.parley.tlog.TiledTree;
import java.util.List;

/** Port: reads the Merkle trees of a node's logs. Any thread may call it. */
public interface LogTiles {
  /**
   * The hashes of a tile of any width.
   *
   * @throws PrunedException if they are below the log's cut, and this node does not have them
   * @throws io.parley.replica.StoreException if they are damaged or unreadable, or the log does not
   *     reach them
   */
  List<Hash> read(Origin origin, Tile tile);

  /** The tree over a log's first {@code size} entries. */
  default TiledTree tree(Origin origin, long size) {
    return new TiledTree(tile -> read(origin, tile), size);
  }
}
