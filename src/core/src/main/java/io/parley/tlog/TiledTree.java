package io.parley.tlog;

import io.parley.merkle.ConsistencyProof;
import io.parley.merkle.Hash;
import io.parley.merkle.InclusionProof;
import io.parley.merkle.MerkleTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes a log's root and its proofs (RFC 9162, section 2.1) from a few {@link Tile}s, instead of
 * from all entries. It trusts its source, and keeps the tiles that it has read. Not thread-safe.
 */
public final class TiledTree {
  private static final int MAX_ROOTS = 4096;

  private final TileSource source;
  private final long size;
  private final Map<Range, Hash> roots = new HashMap<>();
  private final Map<Tile, List<Hash>> tiles = new HashMap<>();

  /** The tree over a log's first {@code size} entries. */
  public TiledTree(TileSource source, long size) {
    if (size < 0) {
      throw new IllegalArgumentException("size: got " + size + ", want 0 or more");
    }
    this.source = source;
    this.size = size;
  }

  /** Its root. */
  public Hash root() {
    return size == 0 ? MerkleTree.emptyRoot() : hash(0, size);
  }

  /** Proves the leaf at an index below the size. */
  public InclusionProof inclusion(long index) {
    List<Hash> path = new ArrayList<>();
    for (long from = 0, to = size; to - from > 1; ) {
      long split = split(from, to);
      if (index < split) {
        path.add(0, hash(split, to));
        to = split;
      } else {
        path.add(0, hash(from, split));
        from = split;
      }
    }
    return new InclusionProof(index, size, path);
  }

  /** Proves that the tree begins with an earlier one of at least one entry. */
  public ConsistencyProof consistency(long oldSize) {
    List<Hash> path = new ArrayList<>();
    long from = 0;
    long to = size;
    while (from < oldSize && oldSize < to) {
      long split = split(from, to);
      if (oldSize <= split) {
        path.add(0, hash(split, to));
        to = split;
      } else {
        path.add(0, hash(from, split));
        from = split;
      }
    }
    // The old tree ends with this subtree. If that is the whole old tree, the verifier has its
    // root.
    if (from > 0) {
      path.add(0, hash(from, to));
    }
    return new ConsistencyProof(oldSize, size, path);
  }

  private List<Hash> read(Tile tile) {
    List<Hash> hashes = source.read(tile);
    if (hashes.size() != tile.width()) {
      throw new VerificationException(
          tile.path() + ": got " + hashes.size() + " hashes, want " + tile.width());
    }
    return hashes;
  }

  /**
   * Where RFC 9162 divides a range: after the largest power of two that is less than its length.
   */
  private static long split(long from, long to) {
    return from + Long.highestOneBit(to - from - 1);
  }

  private record Range(long from, long to) {}

  /**
   * Returns the root of a range of entries. It is cached, because the proofs of neighbouring
   * entries share most of their hashes.
   */
  private Hash hash(long from, long to) {
    Range range = new Range(from, to);
    Hash root = roots.get(range);
    if (root == null) {
      root = compute(from, to);
      if (roots.size() == MAX_ROOTS) {
        roots.clear();
      }
      roots.put(range, root);
    }
    return root;
  }

  /**
   * Computes the root of a range. A range whose length is a power of two lies within one tile, and
   * any other is split.
   */
  private Hash compute(long from, long to) {
    if (Long.bitCount(to - from) > 1) {
      return MerkleTree.nodeHash(hash(from, split(from, to)), hash(split(from, to), to));
    }
    // The range has 2^height entries. A hash in a tile of level n covers 2^(8n), so the range is
    // 2^(height % 8) neighbouring hashes of level height / 8.
    int height = Long.numberOfTrailingZeros(to - from);
    int level = height / Tile.HEIGHT;
    long position = from >>> (level * Tile.HEIGHT);
    long index = position / Tile.WIDTH;
    int first = (int) (position % Tile.WIDTH);
    List<Hash> hashes =
        tiles.computeIfAbsent(new Tile(level, index, Tile.widthAt(level, index, size)), this::read);
    return MerkleTree.root(hashes.subList(first, first + (1 << (height % Tile.HEIGHT))));
  }
}
