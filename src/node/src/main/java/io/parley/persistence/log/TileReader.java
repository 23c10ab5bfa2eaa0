package io.parley.persistence.log;

import io.parley.head.PrunedException;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.log.LogTree.Span;
import io.parley.persistence.log.SpanCache.Subtree;
import io.parley.replica.DamagedException;
import io.parley.tlog.Tile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads a tile of a log's Merkle tree, and verifies it from the top: each tile's root must match
 * its hash in the level above, up to the stored frontier. See {@link LogTree} for these terms.
 *
 * <p>A damaged tile is reported and recomputed from the level below, because it would otherwise
 * fail every proof of its log. Use an instance for one read.
 */
final class TileReader {
  private static final System.Logger LOG = System.getLogger(TileReader.class.getName());

  private final EntryTable table;
  private final LogTree tree;
  private final SpanCache cache;
  private final Consumer<DamagedException> damage;

  TileReader(EntryTable table, SpanCache cache, Consumer<DamagedException> damage) {
    this.table = table;
    this.tree = new LogTree(table);
    this.cache = cache;
    this.damage = damage;
  }

  /**
   * Empty if the log does not reach the tile.
   *
   * @throws PrunedException if it is below the cut, and this node lacks it or a tile above it
   */
  Optional<List<Hash>> read(Tile tile) {
    if (!tile.existsAt(tree.size())) {
      return Optional.empty();
    }
    List<Hash> hashes = new ArrayList<>();
    while (hashes.size() < tile.width()) {
      hashes.addAll(checked(tree.span(tile.level(), tile.index() * TileRow.WIDTH + hashes.size())));
    }
    return Optional.of(hashes.subList(0, tile.width()));
  }

  private List<Hash> checked(Span span) {
    Predicate<Subtree> expected = expected(span);
    Optional<Subtree> cached = cache.get(table.originNo(), span).filter(expected);
    if (cached.isPresent()) {
      return cached.get().hashes();
    }
    Subtree found = span.isTile() ? stored(span, expected) : computed(span, expected);
    // Full tiles of leaves take one lookup, and an audit would flush the cache with them.
    if (span.level() > 0 || !span.isTile()) {
      cache.put(table.originNo(), span, found);
    }
    return found.hashes();
  }

  /**
   * Returns the test that a span's hashes must pass: their root is in the frontier or, for a tile,
   * in the level above, which is verified first.
   */
  private Predicate<Subtree> expected(Span span) {
    if (!span.isTile()) {
      return found -> tree.isInFrontier(span, found.root());
    }
    Span parent = tree.span(span.level() + 1, span.index());
    Hash root = checked(parent).get(parent.offset(span.index()));
    return found -> found.root().equals(root);
  }

  private Subtree stored(Span tile, Predicate<Subtree> expected) {
    if (tree.isCut(tile)) {
      return kept(tile, expected);
    }
    Subtree found = Subtree.of(tree.recorded(tile));
    if (!expected.test(found)) {
      found = computed(tile, expected);
      report(tile, found.hashes());
    }
    return found;
  }

  /**
   * Reads a tile whose entries are all deleted. If it is damaged, it is computed from the level
   * below, as far as that is still stored. No repair can restore such a tile, so if that fails too,
   * it is reported as pruned and not as damage.
   */
  private Subtree kept(Span tile, Predicate<Subtree> expected) {
    Subtree found = Subtree.of(tree.tile(tile).orElseThrow(() -> pruned(tile)));
    if (expected.test(found)) {
      return found;
    }
    LOG.log(
        System.Logger.Level.WARNING,
        "Tile %s of level %s of %s, below the cut, does not match the log's root. Proofs for deleted entries may fail at this node; check its disk"
            .formatted(tile.index(), tile.level(), table.origin()));
    return Optional.of(Subtree.of(tree.computed(tile)))
        .filter(expected)
        .orElseThrow(() -> pruned(tile));
  }

  private PrunedException pruned(Span tile) {
    return new PrunedException(table.origin(), new Tile(tile.level(), tile.index(), Tile.WIDTH));
  }

  /**
   * Computes a span from the level below. If the result fails the test, a stored tile of that level
   * may be damaged, so those tiles are in turn computed from what is below them, one by one, until
   * the test passes. Throws a {@link DamagedException} if it never does.
   */
  private Subtree computed(Span span, Predicate<Subtree> expected) {
    List<Hash> hashes = new ArrayList<>(tree.computed(span));
    Subtree found = Subtree.of(hashes);
    // Search the level below for damaged tiles.
    for (int i = 0; span.level() > 0 && i < span.count() && !expected.test(found); i++) {
      if (tree.isCut(span.below(i))) {
        continue;
      }
      List<Hash> below = tree.computed(span.below(i));
      Hash root = MerkleTree.root(below);
      if (!root.equals(hashes.get(i)) && !below.contains(LogTree.UNKNOWN)) {
        report(span.below(i), below);
        hashes.set(i, root);
        found = Subtree.of(hashes);
      }
    }
    if (!expected.test(found)) {
      throw table.damaged(firstDifference(span, hashes));
    }
    return found;
  }

  private void report(Span tile, List<Hash> computed) {
    if (tile.level() == 0) {
      damage.accept(table.damaged(firstDifference(tile, computed)));
    } else {
      LOG.log(
          System.Logger.Level.WARNING,
          "Tile %s of level %s of %s does not match the tiles below it. It is recomputed for each proof that needs it; check this node's disk"
              .formatted(tile.index(), tile.level(), table.origin()));
    }
  }

  /** The first entry whose row and tile disagree, or else the first one under the span. */
  private long firstDifference(Span span, List<Hash> computed) {
    if (span.level() > 0) {
      return Math.max(table.first(), span.firstLeaf());
    }
    return span.from()
        + Math.max(0, Arrays.mismatch(tree.recorded(span).toArray(), computed.toArray()));
  }
}
