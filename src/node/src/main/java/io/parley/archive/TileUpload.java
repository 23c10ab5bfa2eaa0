package io.parley.archive;

import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.merkle.MerkleTree;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogMark;
import io.parley.tlog.Bundle;
import io.parley.tlog.Tile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Writes and deletes single objects of a log's Merkle tree in the archive, for {@link
 * HeaderUpload}.
 *
 * <p>A <b>bundle</b> has the headers of one block of 256 entries, and a <b>tile</b> has 256 hashes
 * of one level of the tree. Those at the end of a log are <b>partial</b>. A log of 600 entries has
 * two full bundles and one of 88 headers, as many tiles of level 0, and a tile of level 1 with 2
 * hashes.
 */
final class TileUpload {
  private final Uploads uploads;
  private final ObjectStore objects;
  private final ArchiveReader node;

  TileUpload(Uploads uploads, ArchiveReader node) {
    this.uploads = uploads;
    this.objects = uploads.objects;
    this.node = node;
  }

  /**
   * Starts to verify or upload the bundle of the {@code width} headers after {@code from}, and
   * returns the position after them. Throws if the database's headers no longer give this node's
   * hashes, as when the cut has passed them meanwhile.
   *
   * @param signedSize how many entries a signed head covers. A differing object within them is
   *     overwritten
   */
  LogMark ensureBundle(
      Transfers transfers, Origin origin, LogMark from, int width, long signedSize) {
    Tile tile = new Tile(0, from.size() / Tile.WIDTH, width);
    List<EntrySummary> entries =
        node.store.summaries(
            origin, null, from.version(), node.logs.published().version(origin), width);
    List<byte[]> leaves = entries.stream().map(one -> one.header().canonical(one.stamp())).toList();
    if (!leaves.stream()
        .map(MerkleTree::leafHash)
        .toList()
        .equals(node.localTiles.read(origin, tile))) {
      throw ArchiveException.behind(
          objects, "this node no longer has the headers for " + Layout.bundle(origin, tile));
    }
    transfers.add(
        () ->
            ensure(Layout.bundle(origin, tile), Bundle.encode(leaves), tile.existsAt(signedSize)));
    return LogMark.after(WholeLogs.last(entries).entry());
  }

  /**
   * Makes an object hold this content. Other content is overwritten only if a signed head covers
   * the object, or if it is this node's own damaged upload. Beyond the signed head, other content
   * may belong to another history of the log.
   */
  void ensure(String key, byte[] content, boolean isSigned) {
    AtomicBoolean replaceable = new AtomicBoolean(isSigned);
    uploads.update(
        key,
        present -> {
          if (Arrays.equals(present, content)) {
            return null;
          }
          // Any later attempt follows this node's own write, so it may replace what it finds.
          if (!replaceable.getAndSet(true) && present != null) {
            throw ArchiveException.damaged(
                objects,
                key,
                "does not match this node's log. Delete it, unless a copy of this cluster uses the same archive");
          }
          return content;
        });
  }

  /** Returns the partial tiles of a tree with this many entries, at most one for each level. */
  static List<Tile> partialTiles(long size) {
    List<Tile> tiles = new ArrayList<>();
    int level = 0;
    for (long hashes = size; hashes > 0; hashes /= Tile.WIDTH, level++) {
      if (hashes % Tile.WIDTH > 0) {
        tiles.add(new Tile(level, hashes / Tile.WIDTH, (int) (hashes % Tile.WIDTH)));
      }
    }
    return tiles;
  }

  /**
   * Deletes the partial tiles of the earlier head that have since become full. A client that still
   * uses that head falls back to the full tile.
   */
  void deletePartialTiles(Origin origin, long before, long size) {
    try (Transfers transfers = uploads.transfers()) {
      for (Tile tile : partialTiles(before)) {
        Tile full = new Tile(tile.level(), tile.index(), Tile.WIDTH);
        if (full.existsAt(size)) {
          // Only level 0 has bundles of headers. The partial versions of a key are below key.p/.
          Stream.of(Layout.tile(origin, full), Layout.bundle(origin, full))
              .limit(tile.level() == 0 ? 2 : 1)
              .flatMap(key -> objects.list(key + ".p/", "", Tile.WIDTH).stream())
              .forEach(key -> transfers.add(() -> objects.delete(key)));
        }
      }
    }
  }
}
