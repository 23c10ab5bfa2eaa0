package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.merkle.Hash;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;
import java.util.List;

/**
 * Reads the tiles of each log's Merkle tree from the database, for proofs and audits. A tile holds
 * up to 256 hashes of one level. Only hashes that lead to the log's stored root are returned.
 * Thread-safe.
 */
public final class JpaLogTiles implements LogTiles {
  private final Reads reads;
  private final Origins origins;
  private final SpanCache cache = new SpanCache(SpanCache.CAPACITY);

  /** Both arguments are those of the replica's store. */
  public JpaLogTiles(Reads reads, Origins origins) {
    this.reads = reads;
    this.origins = origins;
  }

  @Override
  public List<Hash> read(Origin origin, Tile tile) {
    return reads
        .read(
            "a tile",
            em ->
                origins
                    .entries(em, origin)
                    .flatMap(table -> new TileReader(table, cache, reads.damage()).read(tile)))
        .orElseThrow(
            () ->
                new StoreException(
                    "The log of " + origin + " does not reach " + tile.path(), null));
  }
}
