package io.parley.persistence.log;

import io.parley.merkle.Hash;
import io.parley.replica.Damage;
import io.parley.replica.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces damaged entries with a peer's copies, within the caller's transaction. It works on one
 * {@link LogTree.Span} of the log, and accepts only copies whose hashes match the log's Merkle
 * tree. If the stored leaf hashes are damaged too, it takes the peer's, provided that they lead to
 * the origin's frontier: the stored roots of the tree's complete subtrees.
 */
public final class EntryRepair {
  private final EntryTable table;
  private final LogTree tree;
  private final List<Entry> replaced = new ArrayList<>();

  public EntryRepair(EntryTable table) {
    this.table = table;
    this.tree = new LogTree(table);
  }

  /** As {@link io.parley.replica.RepairStore#restore}. Returns the damage left in the span. */
  public List<Damage> restore(List<Entry> copies, List<Hash> peerLeaves) {
    Entry first = copies.get(0);
    if (first.sequence() < table.first() || first.sequence() >= tree.size()) {
      return List.of();
    }
    LogTree.Span span = tree.span(0, first.sequence());
    // If the recorded leaves confirm the first copy, they are trusted for the whole span. Otherwise
    // they may be damaged themselves, and the peer's leaves are tried.
    Optional<List<Hash>> known =
        tree.has(first.sequence(), first.leaf())
            ? Optional.of(tree.recorded(span))
            : proved(span, peerLeaves);
    if (known.isEmpty()) {
      return List.of();
    }
    List<Hash> leaves = known.get();
    if (span.isTile() && !leaves.equals(tree.recorded(span))) {
      new TileWriter(table).repaired(span.index(), leaves);
    }
    write(
        copies.stream()
            .filter(
                copy ->
                    span.has(copy.sequence())
                        && leaves.get(span.offset(copy.sequence())).equals(copy.leaf()))
            .toList());
    List<Hash> rows = tree.computed(span);
    return IntStream.range(0, span.count())
        .filter(i -> !rows.get(i).equals(leaves.get(i)))
        .mapToObj(i -> Damage.entry(table.origin(), span.from() + i))
        .toList();
  }

  /** Whether the frontier proves the stored leaves around a sequence. */
  public boolean isTileIntact(long sequence) {
    LogTree.Span span = tree.span(0, sequence);
    return tree.proves(span, tree.recorded(span));
  }

  /** Writes the tile of a sequence from its rows, if the frontier proves them. */
  public void restoreTile(long sequence) {
    LogTree.Span span = tree.span(0, sequence);
    List<Hash> rows = tree.computed(span);
    if (span.isTile() && tree.proves(span, rows)) {
      new TileWriter(table).repaired(span.index(), rows);
    }
  }

  /** The entries whose rows {@link #restore} has written. */
  public List<Entry> replaced() {
    return replaced;
  }

  /**
   * Returns the span's leaves as the peer has them, completed from the local rows if the peer has
   * fewer. Returns empty unless the frontier proves them, or they equal the hashes of all local
   * rows. The latter is needed because the proof of a tile uses the stored tiles beside and above
   * it, which may be damaged too. A peer and the local rows that agree are then evidence enough.
   */
  private Optional<List<Hash>> proved(LogTree.Span span, List<Hash> peerLeaves) {
    List<Hash> rows = tree.computed(span);
    // The peer's leaves begin at the start of a tile, but a span of the frontier may begin later.
    List<Hash> offered =
        peerLeaves.stream().skip(span.from() % TileRow.WIDTH).limit(span.count()).toList();
    List<Hash> leaves =
        Stream.concat(offered.stream(), rows.stream().skip(offered.size())).toList();
    return offered.equals(rows) || tree.proves(span, leaves)
        ? Optional.of(leaves)
        : Optional.empty();
  }

  /** An intact row stays as it is, with or without its body. */
  private void write(List<Entry> proved) {
    if (proved.isEmpty()) {
      return;
    }
    Set<Hash> intact =
        table.rows(proved.get(0).sequence(), proved.get(proved.size() - 1).sequence() + 1).stream()
            .flatMap(row -> row.unchecked(table.origin()).stream())
            .map(Entry::leaf)
            .collect(Collectors.toSet());
    List<Entry> damaged = proved.stream().filter(copy -> !intact.contains(copy.leaf())).toList();
    table.replace(damaged);
    replaced.addAll(damaged);
  }
}
