package io.parley.cli;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.tlog.Tile;

/**
 * A tile of hashes or a bundle of entries is missing from a log. That is a failure, unless
 * retention has cut the log there, which {@link LogSource#requireCut} checks.
 */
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
