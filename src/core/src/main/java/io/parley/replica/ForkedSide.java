package io.parley.replica;

import io.parley.replica.internal.fork.ForkPoint;
import io.parley.replica.internal.fork.LogComparison;
import java.util.List;

/**
 * Decides what happens to each write that only this node's side of a fork has, when that side is
 * given up: it is written again, or superseded, or dropped. For a named cell it asks the {@link
 * KindBehavior}, and tells it what the comparison has found.
 */
final class ForkedSide {
  private final Store store;
  private final ForkPoint point;
  private final LogComparison log;
  private final CellComparison cells;
  private final PeerRemovals removals;
  private final ForkedCounters counters;

  ForkedSide(
      Store store,
      ForkPoint point,
      LogComparison log,
      CellComparison cells,
      PeerRemovals removals,
      ForkedCounters counters) {
    this.store = store;
    this.point = point;
    this.log = log;
    this.cells = cells;
    this.removals = removals;
    this.counters = counters;
  }

  /** The writes among these that the peer lacks. */
  List<ForkedWrite> unshared(List<? extends Cell> page) {
    return page.stream()
        .filter(cell -> !(cell instanceof NamedCell named) || CellKinds.behavior(named).isListed())
        .filter(cell -> !isShared(cell))
        .map(this::write)
        .toList();
  }

  private boolean isShared(Cell cell) {
    return cell instanceof Entry entry
        ? log.isShared(entry.sequence())
        : cells.isShared((NamedCell) cell);
  }

  private ForkedWrite write(Cell cell) {
    if (cell instanceof Entry entry) {
      return getsCopy(entry) ? ForkedWrite.of(entry, false) : ForkedWrite.dropped(entry);
    }
    NamedCell named = (NamedCell) cell;
    return CellKinds.behavior(named).forked(named, this);
  }

  /** Whether the peer lacks an entry, and it {@link #getsCopy}. */
  boolean isCopied(Entry entry) {
    return !isShared(entry) && getsCopy(entry);
  }

  /** Whether an entry is written again. It must have its body, and no side may have erased it. */
  boolean getsCopy(Entry entry) {
    return entry.hasBody() && removals.erasure(entry).isEmpty();
  }

  /** For a cell that does not refer to a forked write: as {@link KindBehavior#inFork} says. */
  ForkedWrite asDeclared(NamedCell cell) {
    if (isSuperseded(cell)) {
      return ForkedWrite.of(cell, true);
    }
    // A cell below the first known difference may be common. The peer then lacks it only because
    // its side has deleted the value and purged the tombstone, and a copy would bring that value
    // back.
    boolean deleted = cell.version() < point.different() && removals.mayHavePurged(cell);
    return deleted || CellKinds.behavior(cell).inFork() == KindBehavior.InFork.DROP
        ? ForkedWrite.dropped(cell)
        : ForkedWrite.of(cell, false);
  }

  /** For the forked origin's share of a counter, or the reset of it. */
  ForkedWrite ofShare(CounterCell own) {
    // Another origin's reset, or a purged one, may have removed the common share at the peer. That
    // the peer has no share then does not prove that this one began from zero.
    boolean reset =
        store.named(CounterCell.KIND, own.name()).stream().anyMatch(other -> other.appliesTo(own));
    return counters.write(own, bounds(), point.peerTimestamp(), reset || removals.hasPurged());
  }

  /** Whether a cell of the peer replaces this one. */
  boolean isSuperseded(NamedCell cell) {
    return cells.isSuperseded(cell);
  }

  /** Whether a write is of the forked origin, and after the common history. */
  boolean isForked(EntryRef write) {
    return point.isForked(write);
  }

  ForkComparison.Bounds bounds() {
    return point.bounds();
  }
}
