package io.parley.replica;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells a {@link WriteSet} what a new cell competes with. That is its stored and staged rivals, and
 * perhaps a tombstone that this node has already purged.
 */
final class MergeRivals {

  private MergeRivals() {}

  /**
   * The cells that a new cell must be merged with. In general those are all of its kind and name.
   *
   * <p>But a counter has a share for each origin ({@link CellKind#ofEachOrigin}), and reading them
   * all for every addition would be slow. A new share of n2 competes only with n2's earlier share,
   * and with resets, which are tombstones that any node may have written. The resets need not be
   * read in two cases:
   *
   * <ul>
   *   <li>n2's earlier share is still here. A reset that replaces the new share would have removed
   *       the earlier one too, so this node has none.
   *   <li>This node is n2, and is writing the share now. No reset can have seen it.
   * </ul>
   *
   * @param knownTombstones the batch's cache, so that each name's tombstones are read once
   */
  static <C extends NamedCell> List<? extends NamedCell> find(
      WriteSet writeSet,
      NamedCell cell,
      CellKind<C> kind,
      Map<CellKey, List<? extends NamedCell>> knownTombstones) {
    if (!kind.ofEachOrigin() || !cell.live()) {
      return writeSet.named(kind, cell.name());
    }
    List<C> own = writeSet.named(kind, cell.name(), cell.origin());
    if (cell.origin().equals(writeSet.base().current()) || own.stream().anyMatch(NamedCell::live)) {
      return own;
    }
    // The origin has no live cell here, so only tombstones compete. The batch may have staged
    // further ones since the cache was filled.
    List<? extends NamedCell> tombstones =
        knownTombstones.computeIfAbsent(
            CellKey.of(cell),
            key -> writeSet.named(kind, cell.name()).stream().filter(one -> !one.live()).toList());
    return Stream.<NamedCell>concat(
            tombstones.stream(),
            writeSet.staged(kind, cell.name()).stream().filter(one -> !one.live()))
        .toList();
  }

  /**
   * Whether a cell that has won its merge might have lost against a purged tombstone. The node must
   * then compare its cells with its peers', so that a deleted value does not come back (I20).
   *
   * <p>For example, n3 is cut off, and writes a register on Monday. On Tuesday the others remove n3
   * as a peer, delete the register, and purge the tombstone. When n3 returns, its write finds no
   * rival. It is suspect because it is not later than the last purged tombstone.
   *
   * <p>A {@link MaxCell} can be suspect even if it is later: a reset of 100 on Tuesday also wins
   * against a 50 that n3 writes on Wednesday in the same epoch. But if the 50 has replaced a 40
   * here, it needs no comparison, because that reset would have removed the 40 too.
   *
   * @param replacedRival whether the cell has replaced another one
   * @param purgedTimestamp the latest timestamp of a purged tombstone; -1 if there is none
   */
  static boolean mayLoseToPurged(NamedCell cell, boolean replacedRival, long purgedTimestamp) {
    return cell.live()
        && cell.deletableFrom() <= purgedTimestamp
        && (!replacedRival || cell.timestamp() <= purgedTimestamp);
  }
}
