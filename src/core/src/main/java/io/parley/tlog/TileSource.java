package io.parley.tlog;

import io.parley.merkle.Hash;
import java.util.List;

/** Reads the tiles of one log. */
@FunctionalInterface
public interface TileSource {
  /** As many hashes as the tile is wide. */
  List<Hash> read(Tile tile);
}
