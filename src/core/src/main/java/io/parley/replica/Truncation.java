package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells a store to remove all cells of an origin after a version, when this node gives up its side
 * of a fork. Cells that they had replaced do not come back.
 *
 * @param state what is left; at version 0 the origin is no longer loaded, and its log has no cut
 * @param checkpointsBefore the cells of all checkpoints before the removal
 */
public record Truncation(
    OriginState state,
    CheckpointCells checkpointsBefore,
    CheckpointCells checkpointsAfter,
    List<CheckpointCell> removedCheckpoints) {
  /** Reads all that is left of the origin, page by page. */
  static Truncation of(Store store, Origin origin, long version, long timestamp) {
    Store.Contents contents = store.load();
    OriginState before = contents.states().get(origin);
    Pruning pruning = before == null || version == 0 ? Pruning.NONE : before.pruning();
    if (version < pruning.cutVersion()) {
      throw new IllegalArgumentException(
          "truncation: got version %d of %s, want 0 or at least the cut's %d"
              .formatted(version, origin, pruning.cutVersion()));
    }
    // While the origin was forked, it was left out when this node compared its cells with the
    // peers' to find missed deletions. So if any tombstone was purged, that must be made up for
    // (I20).
    if (contents.origins().stream().anyMatch(one -> one.pruning().purgedVersion() > 0)) {
      pruning = pruning.unreconciledUpTo(version);
    }
    Frontier log =
        store
            .start(origin)
            .filter(start -> version > 0)
            .map(LogStart::frontier)
            .orElse(Frontier.empty());
    SetHash.Accumulator cells = SetHash.empty().accumulate();
    Usage usage = Usage.NONE;
    for (List<Cell> page : new OriginPages<Cell>(store::cells, origin, version)) {
      for (Cell cell : page) {
        usage = usage.plus(cell.usage());
        if (cell instanceof Entry entry) {
          log = log.append(entry.leaf());
        } else if (((NamedCell) cell).live()) {
          cells.add(cell.canonical());
        }
      }
    }
    List<CheckpointCell> all = contents.checkpoints();
    Predicate<Cell> removed = cell -> cell.origin().equals(origin) && cell.version() > version;
    return new Truncation(
        new OriginState(
            origin,
            version,
            timestamp,
            log,
            cells.toSetHash(),
            usage,
            within(pruning, version, timestamp)),
        CheckpointCells.of(all),
        CheckpointCells.of(all.stream().filter(removed.negate()).toList()),
        all.stream().filter(removed).toList());
  }

  /**
   * Caps the versions and the timestamp in an origin's pruning at its new last write, after a
   * truncation or restamping. If the unverified entries were all beyond that write, none is left.
   */
  static Pruning within(Pruning old, long version, long timestamp) {
    return new Pruning(
        old.firstSequence(),
        old.cutVersion(),
        Math.min(old.purgedVersion(), version),
        Math.min(old.purgedTimestamp(), timestamp),
        Math.min(old.unreconciled(), version),
        old.unverified() > version ? 0 : old.unverified(),
        old.removals());
  }
}
