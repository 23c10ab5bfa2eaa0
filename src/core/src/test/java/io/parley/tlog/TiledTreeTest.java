package io.parley.tlog;

import static io.parley.tlog.Failures.assertMalformed;
import static io.parley.tlog.Failures.assertRejected;
import static io.parley.tlog.VectorLog.HASHES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TiledTreeTest {
  private static final List<Hash> ALL =
      IntStream.range(0, 70_000)
          .mapToObj(i -> MerkleTree.leafHash(Integer.toString(i).getBytes(UTF_8)))
          .toList();

  @ParameterizedTest
  @ValueSource(
      ints = {0, 1, 2, 3, 7, 255, 256, 257, 511, 512, 513, 65_535, 65_536, 65_537, 65_792, 70_000})
  void equalsTheTreeOverAllLeaves(int size) {
    List<Hash> leaves = ALL.subList(0, size);
    Set<Tile> read = new HashSet<>();
    TiledTree tree =
        new TiledTree(
            tile -> {
              assertTrue(read.add(tile), "read once");
              assertEquals(
                  Math.min(256, (size >> (8 * tile.level())) - 256 * tile.index()), tile.width());
              return VectorLog.tiles(leaves).read(tile);
            },
            size);
    assertEquals(MerkleTree.root(leaves), tree.root());
    IntStream indexes =
        size < 1000
            ? IntStream.range(0, size)
            : IntStream.of(0, 255, 256, 65_535, 65_536, size - 1);
    for (int index : indexes.filter(i -> i < size).toArray()) {
      assertEquals(MerkleTree.inclusionProof(index, leaves), tree.inclusion(index));
      assertEquals(MerkleTree.consistencyProof(index + 1, leaves), tree.consistency(index + 1));
    }
  }

  @ParameterizedTest
  @CsvSource({"100000, 3", "1000000, 3", "4294967297, 5", "9223372036854775807, 8"})
  void aProofReadsAtMostTwoTilesOfEachLevel(long size, int levels) {
    // With equal leaves, all complete subtrees of one height are equal.
    List<Hash> byHeight =
        Stream.iterate(ALL.get(0), hash -> MerkleTree.nodeHash(hash, hash)).limit(63).toList();
    List<Tile> read = new ArrayList<>();
    TiledTree tree =
        new TiledTree(
            tile -> {
              read.add(tile);
              return Collections.nCopies(tile.width(), byHeight.get(8 * tile.level()));
            },
            size);
    assertTrue(tree.inclusion(size / 3).verify(ALL.get(0), tree.root()));
    assertTrue(read.size() < 2 * levels, read::toString);
    assertTrue(tree.consistency(1024).verify(byHeight.get(10), tree.root()));
  }

  @Test
  void refusesWhatIsOutsideTheTree() {
    TiledTree tree = new TiledTree(VectorLog.tiles(ALL), 300);
    assertMalformed("index: got -1", () -> tree.inclusion(-1));
    assertMalformed("index: got 300", () -> tree.inclusion(300));
    assertMalformed("old size: got 0", () -> tree.consistency(0));
    assertMalformed("old size: got 301", () -> tree.consistency(301));
    assertMalformed("size: got -1", () -> new TiledTree(VectorLog.tiles(ALL), -1));
  }

  @Test
  void namesATileOfTheWrongWidth() {
    assertRejected("tile/0/000.p/4: got 3", () -> new TiledTree(tile -> HASHES, 4).root());
    assertRejected("tile/0/000.p/2: got 3", () -> new TiledTree(tile -> HASHES, 2).root());
  }
}
