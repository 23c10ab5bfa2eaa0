package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import java.util.List;
import java.util.function.Predicate;

/**
 * Removes all cells of an origin after a version. Cells that they had replaced do not come back.
 *
 * @param state what is left; at version 0 the origin is no longer loaded
 * @param checkpointsBefore the cells of all checkpoints before the removal
 */
public record Truncation(
    OriginState state,
    CheckpointCells checkpointsBefore,
    CheckpointCells checkpointsAfter,
    List<CheckpointCell> removedCheckpoints) {
  /** Reads all that is left of the origin, page by page. */
  static Truncation of(Store store, Origin origin, long version, long timestamp) {
    Frontier log = Frontier.empty();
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
    List<CheckpointCell> all = store.load().checkpoints();
    Predicate<Cell> removed = cell -> cell.origin().equals(origin) && cell.version() > version;
    return new Truncation(
        new OriginState(origin, version, timestamp, log, cells.toSetHash(), usage),
        CheckpointCells.of(all),
        CheckpointCells.of(all.stream().filter(removed.negate()).toList()),
        all.stream().filter(removed).toList());
  }
}
