package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.head.PrunedException;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.log.TileRow;
import io.parley.persistence.log.TileWriter;
import io.parley.released.Folders;
import io.parley.released.Released;
import io.parley.replica.Cell;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;
import io.parley.tlog.TiledTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LogTilesTest {
  private static final Origin A = new Origin("a", 1);

  @TempDir Path folder;
  private final List<Hash> leaves = new ArrayList<>();
  private RepairingNode node;
  private LogTiles tiles;
  private int first;

  @BeforeEach
  void open() {
    node = new RepairingNode("a", Database.h2(folder));
    tiles = uncached();
  }

  @AfterEach
  void close() {
    node.database.close();
  }

  private LogTiles uncached() {
    return new JpaLogTiles(node.store.reads(), node.store.origins());
  }

  private void growTo(int size) {
    while (leaves.size() < size) {
      Replicas.write(
          node.replica,
          batch -> {
            for (int i = Math.min(5000, size - leaves.size()); i > 0; i--) {
              leaves.add(batch.append("text/plain", new byte[1]).leaf());
            }
          });
    }
  }

  private void assertProves(LogTiles source, int size) {
    Hash root = MerkleTree.root(leaves.subList(0, size));
    assertEquals(root, source.tree(A, size).root(), "size " + size);
    for (int index :
        size <= first ? List.<Integer>of() : List.of(first, (first + size) / 2, size - 1)) {
      assertTrue(
          source.tree(A, size).inclusion(index).verify(leaves.get(index), root),
          index + " of " + size);
    }
  }

  private void damageTile(int level, long index) {
    node.database.execute(
        "update parley_tile set hashes = substring(hashes from 1 for 8160) || substring(hashes from 1 for 32) where id = "
            + TileRow.id(1, level, index));
  }

  @Test
  void everyEarlierSizeIsProvedOnThreeLevelsEvenWithADamagedUpperTile() {
    List<Integer> sizes = List.of(1, 2, 7, 255, 256, 257, 700, 768, 1031, 65_535, 65_536, 66_111);
    for (int size : sizes) {
      growTo(size);
      sizes.parallelStream().filter(old -> old <= size).forEach(old -> assertProves(tiles, old));
    }
    assertEquals(List.of(), node.rows.takeSuspects());
    damageTile(1, 0);
    assertProves(uncached(), leaves.size());
  }

  private static void cut(Replica replica, Store store, long at) {
    long from = replica.state().of(A).pruning().firstSequence();
    Replicas.write(
        replica,
        batch -> batch.pruner().cut(store.summaries(A, null, from, at, (int) (at - from))));
  }

  @Test
  void aCutKeepsEarlierSizesProvableAndADamagedTileBelowItIsPruned() {
    growTo(768);
    cut(node.replica, node.store, 768);
    List.of(7, 256, 700, 768).forEach(size -> assertProves(uncached(), size));
    growTo(1100);
    damageTile(0, 1);
    assertThrows(PrunedException.class, () -> uncached().tree(A, 300).root());
    assertProves(uncached(), 1100);
    assertEquals(List.of(), node.rows.takeSuspects());
    damageTile(0, 3);
    assertProves(uncached(), 1100);
    assertEquals(List.of(Damage.entry(A, 1023)), node.rows.takeSuspects());
  }

  /** Merges the log of another node that is cut at {@code at}. */
  private void jump(int at, int size) {
    first = at;
    while (leaves.size() < at) {
      leaves.add(Hash.sha256(new byte[] {(byte) (leaves.size() % 251)}));
    }
    List<Hash> edge = new ArrayList<>();
    for (int from = 0, span; from < at; from += span) {
      span = at - from >= 65_536 ? 65_536 : 256;
      edge.add(MerkleTree.root(leaves.subList(from, from + span)));
    }
    List<Cell> entries = new ArrayList<>();
    for (int i = at; i < size; i++) {
      Entry entry = new Entry(new Stamp(A, i + 1, i + 1), i, "x", new byte[16], new byte[1]);
      entries.add(entry);
      leaves.add(entry.leaf());
    }
    Delta delta =
        new Delta(
            A,
            node.replica.state().version(A),
            size,
            entries,
            null,
            new LogStart(A, at, at, at, edge, List.of()),
            null);
    Replicas.write(
        node.replica,
        batch ->
            assertDoesNotThrow(
                () -> batch.apply(List.of(delta), Set.of(), origin -> Long.MAX_VALUE)));
  }

  @Test
  void aLogThatBeginsAtACutCompletesItsUpperTilesAndKeepsThemWhenItsLeavesGo() {
    node.database.close();
    node = new RepairingNode("b", Database.h2(folder.resolve("b")));
    tiles = uncached();
    jump(130_816, 131_328);
    List.of(65_536, 65_792, 130_816, 130_817, 131_072, 131_328)
        .forEach(size -> assertProves(tiles, size));
    for (int size : List.of(1, 256, 130_815)) {
      assertThrows(PrunedException.class, () -> tiles.tree(A, size).root());
    }

    cut(node.replica, node.store, 131_328);
    int next = 131_072 + (int) TileWriter.KEPT_LEAVES;
    jump(next, next + 3);
    List.of(130_816, next, next + 3).forEach(size -> assertProves(uncached(), size));
    assertThrows(PrunedException.class, () -> tiles.read(A, new Tile(0, 511, 256)));
    int left =
        node.store
            .reads()
            .read(
                "tiles",
                em ->
                    em.createQuery("select t.id from TileRow t", Long.class)
                        .getResultList()
                        .size());
    assertEquals(2, left, "tiles 0/512 and 1/001");
    assertEquals(List.of(), node.rows.takeSuspects());
  }

  @Test
  void aTileBeyondTheLogIsNoDamage() {
    growTo(300);
    for (Tile tile :
        List.of(new Tile(0, 1, 45), new Tile(0, 2, 1), new Tile(1, 0, 2), new Tile(8, 0, 1))) {
      assertEquals(
          "The log of " + A + " does not reach " + tile.path(),
          assertThrows(StoreException.class, () -> tiles.read(A, tile)).getMessage());
    }
    assertThrows(StoreException.class, () -> tiles.read(new Origin("b", 1), new Tile(0, 0, 1)));
    assertEquals(List.of(), node.rows.takeSuspects());
  }

  @Test
  void partialTilesAreNotComputedAgain() {
    growTo(800);
    assertProves(tiles, 800);
    node.database.execute(
        "delete from parley_tile; delete from parley_entry; delete from parley_entry_block");
    assertEquals(MerkleTree.root(leaves), tiles.tree(A, 800).root());
    assertThrows(DamagedException.class, () -> uncached().tree(A, 800).root());
  }

  @Test
  void theCacheFollowsALogThatWasReplaced() {
    growTo(800);
    Hash before = tiles.tree(A, 800).root();
    Replicas.write(node.replica, batch -> batch.startIncarnation(2));
    node.replica.truncate(A, 0, 0);
    node.replica.reload();
    Replica fork =
        Replica.open("a", new MemoryStore(), 1, Replicas.MAX_AHEAD, new SplittableRandom(2));
    Replicas.write(
        fork, batch -> IntStream.range(0, 800).forEach(i -> batch.append("x", new byte[1])));
    Replicas.merge(node.replica, fork, 1 << 20);
    leaves.clear();
    node.store.entries(A, 0, 800, 800, 1 << 20).forEach(entry -> leaves.add(entry.leaf()));
    assertNotEquals(before, MerkleTree.root(leaves));
    assertProves(tiles, 800);
    assertEquals(List.of(), node.rows.takeSuspects());
  }

  @Test
  void aDamagedTileIsReportedAndRecomputedUnlessARowIsDamagedToo() {
    growTo(800);
    assertProves(tiles, 800);
    damageTile(0, 1);
    Tile tile = new Tile(0, 1, 256);
    for (LogTiles source : List.of(tiles, uncached())) {
      assertEquals(leaves.subList(256, 512), source.read(A, tile));
      assertEquals(List.of(Damage.entry(A, 511)), node.rows.takeSuspects());
    }
    StoredEntries.damage(node.database, 300, "stamp = 1");
    for (LogTiles source : List.of(tiles, uncached())) {
      assertThrows(DamagedException.class, () -> source.read(A, tile));
      assertTrue(node.rows.takeSuspects().contains(Damage.entry(A, 300)));
    }
  }

  @Test
  void aDamagedRowAfterTheLastFullTileIsWithheldAndAwaitsRepair() {
    growTo(300);
    StoredEntries.damage(node.database, 290, "stamp = 1");
    assertThrows(DamagedException.class, () -> tiles.read(A, new Tile(0, 1, 44)));
    node.repairs.tick();
    assertEquals(List.of(Damage.entry(A, 288)), node.repairs.damage());
    assertProves(tiles, 288);
  }

  @ParameterizedTest
  @EnumSource
  void releasedDataHasTiles(Released release) throws IOException {
    Folders.unpack(release.file("h2.zip"), folder);
    try (Database database =
        Database.at(new Address(Address.h2(folder.resolve("data")).url(), "sa", "sa"))) {
      JpaStore store = database.store();
      LogTiles released = new JpaLogTiles(store.reads(), store.origins());
      int proved = 0;
      for (OriginState log : store.load().origins()) {
        TiledTree tree = released.tree(log.origin(), log.log().size());
        for (Entry entry : store.entries(log.origin(), 0, log.version(), 100_000, Long.MAX_VALUE)) {
          assertTrue(tree.inclusion(entry.sequence()).verify(entry.leaf(), log.log().root()));
          proved++;
        }
      }
      assertTrue(proved > TileRow.WIDTH, proved + " entries");
      assertEquals(List.of(), store.suspects().take());
    }
  }
}
