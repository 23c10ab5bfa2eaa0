package io.parley.cli;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.tlog.Tile;

/** The source may have pruned a tile or its bundle. Unless a cut explains that, it is a failure. */
final class GoneException extends CommandException {
  final transient Tile tile;

  GoneException(Tile tile, String message) {
    super(Exit.UNAVAILABLE, message);
    this.tile = tile;
  }

  /** Whether the head needs the tile, so that only a cut beyond the head can explain its loss. */
  boolean isPartial() {
    return tile.width() < Tile.WIDTH;
  }
}
