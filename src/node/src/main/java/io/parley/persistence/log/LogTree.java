package io.parley.persistence.log;

import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies the entries of one log against the log's stored Merkle tree. Use an instance for one
 * read or transaction.
 *
 * <p>An entry's <b>leaf</b> is a hash that covers all its columns. Each 256 hashes of a level are
 * stored as a <b>tile</b>, and an entry is intact if its leaf equals the one in its tile. The
 * entries after the last full tile are instead checked together against the <b>frontier</b>: the
 * roots of the tree's largest complete subtrees, which are stored with the origin.
 *
 * <p>Where the log is cut, the deleted entries cannot be hashed again. The hashes that the cut has
 * kept (its <b>edge</b>, see {@link io.parley.replica.LogStart}) take their place.
 */
public final class LogTree {
  /** Stands for a hash that is lost. It matches nothing. */
  static final Hash UNKNOWN = Hash.of(new byte[Hash.SIZE]);

  private static final int LEVEL_BITS = Integer.numberOfTrailingZeros(TileRow.WIDTH);

  /**
   * Hashes of one level that are proved together: a tile, or a subtree of the frontier.
   *
   * @param level 0 for leaves; a hash of each higher level is the root of a tile of the level below
   * @param from the position of the first hash within its level
   * @param count a power of two, which is 256 for a tile
   */
  public record Span(int level, long from, int count) {
    boolean isTile() {
      return count == TileRow.WIDTH;
    }

    /**
     * The number of the span's tile within its level, which is also the position of that tile's
     * root in the level above.
     */
    long index() {
      return from / TileRow.WIDTH;
    }

    boolean has(long position) {
      return position >= from && position < from + count;
    }

    long firstLeaf() {
      return from << (LEVEL_BITS * level);
    }

    long endLeaf() {
      return (from + count) << (LEVEL_BITS * level);
    }

    /** The tile whose root is the hash at this offset. */
    Span below(int offset) {
      return new Span(level - 1, (from + offset) * TileRow.WIDTH, TileRow.WIDTH);
    }

    int offset(long position) {
      return (int) (position - from);
    }
  }

  private final EntryTable table;
  private final Frontier frontier;
  private final Map<Span, List<Hash>> recorded = new HashMap<>();

  public LogTree(EntryTable table) {
    this.table = table;
    this.frontier =
        Statements.query(
                table.em(),
                "select frontier from parley_origin where origin_no = ?",
                row -> Frontier.decode(row.getBytes(1)),
                table.originNo())
            .stream()
            .findFirst()
            .orElse(Frontier.EMPTY);
  }

  public long size() {
    return frontier.size();
  }

  /** The entry of a row, unless it is damaged. */
  public Optional<Entry> intact(EntryRow row) {
    return row.unchecked(table.origin()).filter(entry -> has(entry.sequence(), entry.leaf()));
  }

  /**
   * The entries in [{@code from}, {@code to}). Throws a {@link DamagedException} unless all are
   * intact.
   */
  public List<Entry> entries(long from, long to) {
    List<Entry> entries = new ArrayList<>();
    for (EntryRow row : table.rows(from, to)) {
      if (row.sequence() != from + entries.size()) {
        break;
      }
      entries.add(intact(row).orElseThrow(() -> table.damaged(row.sequence())));
    }
    if (from + entries.size() < to) {
      throw table.damaged(from + entries.size());
    }
    return entries;
  }

  /** As {@link #entries(long, long)}, for ascending sequences that may be far apart. */
  public List<Entry> entries(List<Long> sequences) {
    if (EntryTable.areConsecutive(sequences)) {
      return entries(sequences.get(0), sequences.get(0) + sequences.size());
    }
    List<Entry> entries = new ArrayList<>();
    for (EntryQuery.WithLeaf found : table.withLeaves(sequences)) {
      long sequence = sequences.get(entries.size());
      entries.add(
          found
              .row()
              .unchecked(table.origin())
              .filter(entry -> entry.sequence() == sequence)
              .filter(
                  entry ->
                      Arrays.equals(entry.leaf().bytes(), found.leaf())
                          || has(sequence, entry.leaf()))
              .orElseThrow(() -> table.damaged(sequence)));
    }
    if (entries.size() < sequences.size()) {
      throw table.damaged(sequences.get(entries.size()));
    }
    return entries;
  }

  /** As {@link #entries(List)}, but reads no payload, and so checks no body. */
  public List<EntrySummary> summaries(List<Long> sequences) {
    List<EntrySummary> summaries = new ArrayList<>();
    for (EntryRow row : table.outlines(sequences)) {
      long sequence = sequences.get(summaries.size());
      summaries.add(
          row.summary(table.origin())
              .filter(one -> has(sequence, one.entry().leaf()))
              .orElseThrow(() -> table.damaged(sequence)));
    }
    if (summaries.size() < sequences.size()) {
      throw table.damaged(sequences.get(summaries.size()));
    }
    return summaries;
  }

  /** Confirms a search of [{@code from}, {@code to}) by the rows before and at its result. */
  public void checkAround(long found, long from, long to) {
    long start = Math.max(Math.max(from, table.first()), found - 1);
    long end = Math.min(to, found + 1);
    List<EntryRow> rows = table.consecutiveHeaders(start, end);
    rows.forEach(this::check);
    if (start + rows.size() < end) {
      throw table.damaged(start + rows.size());
    }
  }

  /** Checks a row that was read without its payload. */
  public void check(EntryRow row) {
    if (!has(row.sequence(), row.leaf(table.origin()))) {
      throw table.damaged(row.sequence());
    }
  }

  /** Whether this is the recorded leaf of an entry. */
  boolean has(long sequence, Hash leaf) {
    if (sequence >= size() || leaf.equals(UNKNOWN)) {
      return false;
    }
    Span span = span(0, sequence);
    return recorded(span).get(span.offset(sequence)).equals(leaf);
  }

  /** The leaves of a span as they were written, as far as that is known. */
  public List<Hash> recorded(Span span) {
    return recorded.computeIfAbsent(
        span, same -> span.isTile() ? tile(span).orElse(unknown(span)) : proved(span));
  }

  /** The leaves of a span's rows if they lead to the frontier; otherwise all are unknown. */
  List<Hash> proved(Span span) {
    List<Hash> leaves = computed(span);
    return proves(span, leaves) ? leaves : unknown(span);
  }

  private static List<Hash> unknown(Span span) {
    return Collections.nCopies(span.count(), UNKNOWN);
  }

  /**
   * Returns the span that contains the hash at this level and position, which must be in the tree.
   */
  public Span span(int level, long position) {
    long hashes = size() >>> (LEVEL_BITS * level);
    // The frontier has a subtree for each set bit of the number of hashes, the largest first. The
    // highest bit in which the position differs from that number is the size of its subtree. For
    // example, 13 hashes form subtrees of 8, 4 and 1. Position 9 gives 1101 ^ 1001 = 0100, so its
    // span has the 4 hashes from 8 on. In a subtree of 256 or more, the span is the position's
    // tile.
    int count = (int) Math.min(TileRow.WIDTH, Long.highestOneBit(hashes ^ position));
    return new Span(level, position & -count, count);
  }

  /** Whether these hashes of a span lead to the frontier. */
  boolean proves(Span span, List<Hash> hashes) {
    Hash root = MerkleTree.root(hashes);
    if (!span.isTile()) {
      return isInFrontier(span, root);
    }
    Span parent = span(span.level() + 1, span.index());
    List<Hash> above = new ArrayList<>(stored(parent));
    above.set(parent.offset(span.index()), root);
    return proves(parent, above);
  }

  /** Whether this is the root of a span that is less than a tile. */
  boolean isInFrontier(Span span, Hash root) {
    return frontier.hasSubtree((long) span.count() << (LEVEL_BITS * span.level()), root);
  }

  /** The hashes of a span, unchecked, from the level below or from the rows. */
  List<Hash> computed(Span span) {
    List<Hash> hashes = new ArrayList<>(unknown(span));
    if (span.level() == 0) {
      for (EntryRow row : table.headers(span.from(), span.from() + span.count())) {
        hashes.set(span.offset(row.sequence()), row.leaf(table.origin()));
      }
    } else {
      for (int i = 0; i < span.count(); i++) {
        hashes.set(i, rootBelow(span, i));
      }
    }
    return hashes;
  }

  private Hash rootBelow(Span span, int offset) {
    Span below = span.below(offset);
    if (!isCut(below)) {
      return MerkleTree.root(stored(below));
    }
    // The entries under this hash are deleted. If the span is in the tile of its level that the cut
    // falls into, the edge has the hash. Otherwise only the stored tile below can supply it.
    return span.index() == table.first() >>> (LEVEL_BITS * (span.level() + 1))
        ? table.start().orElseThrow().hash(span.level(), below.index()).orElseThrow()
        : tile(below).map(MerkleTree::root).orElse(UNKNOWN);
  }

  /** Whether all entries under a span are below the cut. */
  boolean isCut(Span span) {
    return span.endLeaf() <= table.first();
  }

  /** The hashes of a span, unchecked: from its stored tile if there is one, and else computed. */
  private List<Hash> stored(Span span) {
    return span.isTile() ? tile(span).orElseGet(() -> computed(span)) : computed(span);
  }

  /** A full tile as it is stored, unchecked. */
  Optional<List<Hash>> tile(Span span) {
    return Statements.query(
            table.em(),
            "select hashes from parley_tile where id = ?",
            row -> row.getBytes(1),
            TileRow.id(table.originNo(), span.level(), span.index()))
        .stream()
        .filter(bytes -> bytes.length == TileRow.WIDTH * Hash.SIZE)
        .findFirst()
        .map(TileRow::decode);
  }
}
