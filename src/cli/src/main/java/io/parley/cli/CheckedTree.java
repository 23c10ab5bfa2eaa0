package io.parley.cli;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.tlog.Tile;
import io.parley.tlog.TileSource;
import io.parley.tlog.TiledTree;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerificationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The Merkle tree of one signed head, read in <b>tiles</b> of up to 256 hashes. Each tile is
 * checked before it is returned: the partial ones at the tree's right edge against the root, and a
 * full one against its hash in the level above. So a damaged tile is named, and is never taken for
 * a fork. It keeps two tiles for each level. For one thread.
 */
final class CheckedTree implements TileSource {
  private final LogSource source;
  private final TreeHead head;

  /** The partial tile of each level, once they are verified together. */
  private final Map<Tile, List<Hash>> partial = new LinkedHashMap<>();

  /** By level, the tile that was read last. */
  private final Map<Integer, Cached> latest = new HashMap<>();

  private record Cached(Tile tile, List<Hash> hashes) {}

  CheckedTree(LogSource source, TreeHead head) {
    this.source = source;
    this.head = head;
  }

  /**
   * Proves that this tree extends an older head, which must not be larger. Returns how many of that
   * head's entries are proved unchanged: all, unless tiles are pruned. The result is empty if the
   * two contradict each other.
   */
  OptionalLong link(SignedHead old) {
    try {
      return rootAt(old.size()).equals(old.tree().root())
          ? OptionalLong.of(old.size())
          : OptionalLong.empty();
    } catch (GoneException gone) {
      // A tile for the old root is pruned. Compare the old head's complete subtrees instead, from
      // the largest on. Their sizes are the bits of its size, such as 512, 256, 2 and 1 for 771.
      long linked = 0;
      for (Hash root : old.subtrees()) {
        long leaves = Long.highestOneBit(old.size() - linked);
        // rootAt() reads from the top down, so only the levels above the pruned tile are known to
        // exist.
        if (level(leaves) <= gone.tile.level()) {
          break;
        }
        if (!subtree(linked, leaves).equals(root)) {
          return OptionalLong.empty();
        }
        linked += leaves;
      }
      source.requireCut(gone, old.size() - 1);
      return OptionalLong.of(linked);
    }
  }

  /** The roots of the tree's complete subtrees, from left to right; see {@link SignedHead}. */
  List<Hash> subtrees() {
    List<Hash> roots = new ArrayList<>();
    for (long rest = head.size(); rest > 0; rest -= Long.highestOneBit(rest)) {
      roots.add(subtree(head.size() - rest, Long.highestOneBit(rest)));
    }
    return roots;
  }

  /** The root of a complete subtree, whose number of leaves is a power of two. */
  private Hash subtree(long from, long leaves) {
    int level = level(leaves);
    long position = from >> (Tile.HEIGHT * level);
    int first = (int) (position % Tile.WIDTH);
    int count = (int) (leaves >> (Tile.HEIGHT * level));
    return MerkleTree.root(read(tile(level, position / Tile.WIDTH)).subList(first, first + count));
  }

  /**
   * The highest level of tiles that has hashes within a complete subtree. A hash of level n covers
   * 256 to the power of n leaves.
   */
  private static int level(long leaves) {
    return Long.numberOfTrailingZeros(leaves) / Tile.HEIGHT;
  }

  /** The root of the first {@code size} entries. */
  Hash rootAt(long size) {
    if (size == 0) {
      return MerkleTree.emptyRoot();
    }
    return size == head.size() ? head.root() : new TiledTree(this, size).root();
  }

  /** The tile at this place, with the width that it has under the head. */
  Tile tile(int level, long index) {
    long hashes = head.size() >> (Tile.HEIGHT * level);
    return new Tile(level, index, (int) Math.min(Tile.WIDTH, hashes - index * Tile.WIDTH));
  }

  @Override
  public List<Hash> read(Tile wanted) {
    Tile tile = tile(wanted.level(), wanted.index());
    Cached kept = latest.get(tile.level());
    if (kept == null || !kept.tile().equals(tile)) {
      kept = new Cached(tile, reader(tile).get());
      latest.put(tile.level(), kept);
    }
    return kept.hashes().subList(0, wanted.width());
  }

  /** Reads the levels above a tile now, and returns what reads the tile itself on any thread. */
  Supplier<List<Hash>> reader(Tile tile) {
    if (tile.width() < Tile.WIDTH) {
      List<Hash> hashes = Objects.requireNonNull(partialTiles().get(tile));
      return () -> hashes;
    }
    Hash root =
        read(tile(tile.level() + 1, tile.index() / Tile.WIDTH))
            .get((int) (tile.index() % Tile.WIDTH));
    return () -> {
      List<Hash> hashes = source.hashes(tile);
      if (!MerkleTree.root(hashes).equals(root)) {
        throw new VerificationException(tile.path() + " does not match the signed root");
      }
      return hashes;
    };
  }

  private Map<Tile, List<Hash>> partialTiles() {
    if (partial.isEmpty()) {
      // The root is made of all hashes of all partial tiles.
      Map<Tile, List<Hash>> read = new LinkedHashMap<>();
      Hash root =
          new TiledTree(tile -> read.computeIfAbsent(tile, source::hashes), head.size()).root();
      if (!root.equals(head.root())) {
        throw new VerificationException(
            read.keySet().stream().map(Tile::path).collect(Collectors.joining(" or "))
                + " does not match the signed root");
      }
      partial.putAll(read);
    }
    return partial;
  }
}
