package io.parley.tlog;

import static io.parley.tlog.VectorLog.LOG;
import static io.parley.tlog.VectorLog.NAME;
import static io.parley.tlog.VectorLog.WITNESS;
import static io.parley.tlog.VectorLog.note;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.merkle.MerkleTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Go's libraries check the vector, and a log with more levels than the test cluster's have. */
@Tag(Tier.FULL)
class GoVerifierTest {
  @TempDir private Path files;

  private GoVerifier verifier() throws Exception {
    return new GoVerifier(files, LOG.key().toString(), List.of(WITNESS.key().toString()));
  }

  @Test
  void theVector() throws Exception {
    verifier().checkReceipt(VectorLog.receipt(), 1, 1, "two");
  }

  @Test
  void threeLevelsOfTilesWholeAndCut() throws Exception {
    GoVerifier go = verifier();
    int size = 70_000;
    List<byte[]> entries =
        IntStream.range(0, size).mapToObj(i -> ("entry " + i).getBytes(UTF_8)).toList();
    TileSource tiles = VectorLog.tiles(entries.stream().map(MerkleTree::leafHash).toList());
    for (int level = 0, hashes = size; hashes > 0; level++, hashes /= 256) {
      for (int from = 0; from < hashes; from += 256) {
        Tile tile = new Tile(level, from / 256, Math.min(256, hashes - from));
        write(tile.path(), Tile.encode(tiles.read(tile)));
        if (level == 0) {
          write(tile.bundlePath(), Bundle.encode(entries.subList(from, from + tile.width())));
        }
      }
    }
    SignedNote head = head(tiles, size);
    write("checkpoint", head.toString().getBytes(UTF_8));
    assertEquals(size, go.checkLog("-quorum=1"));
    for (int old : List.of(1, 256, 257, 65_536, size - 1, size)) {
      go.checkConsistency(head(tiles, old), head, new TiledTree(tiles, size).consistency(old));
    }

    Files.delete(files.resolve("tile/entries/005"));
    assertEquals("rejected: gap after tile/entries/004", go.run("log"));
    int cut = 259;
    for (int i = 0; i < cut; i++) {
      Files.deleteIfExists(files.resolve(new Tile(0, i, 256).bundlePath()));
    }
    assertEquals(size, go.checkLog(256L * cut));
    for (int i = 0; i < cut; i++) {
      Files.delete(files.resolve(new Tile(0, i, 256).path()));
    }
    Files.delete(files.resolve("tile/1/000"));
    assertEquals(size, go.checkLog(256L * cut));
    write("checkpoint", head(tiles, 65_536).toString().getBytes(UTF_8));
    assertEquals(65_536, go.checkLog(65_536));
  }

  private static SignedNote head(TileSource tiles, long size) {
    return note(new TreeHead(NAME, size, new TiledTree(tiles, size).root()), LOG, WITNESS);
  }

  private void write(String path, byte[] bytes) throws IOException {
    Files.createDirectories(files.resolve(path).getParent());
    Files.write(files.resolve(path), bytes);
  }
}
