package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;

/**
 * Hashes from before a log's cut were needed, and this node does not have them. It is no damage.
 */
public final class PrunedException extends StoreException {

  private static final long serialVersionUID = 1;

  /** Names the tile. */
  public PrunedException(Origin origin, Tile tile) {
    super("The log of " + origin + " is cut, and this node does not have " + tile.path(), null);
  }
}
