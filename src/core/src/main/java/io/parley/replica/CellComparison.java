package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.fork.ForkPoint;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The part of a {@link ForkComparison} that compares named cells, which are all cells but log
 * entries. It finds those of the forked origin that the peer lacks or has replaced, and narrows
 * down the {@link ForkPoint} with each difference. It holds about 200 bytes for each cell that
 * differs.
 */
final class CellComparison {
  private static final int PAGE_CELLS = 512;
  private static final long PAGE_BYTES = 1L << 20;

  private final Replica replica;
  private final Origin origin;
  private final long version;
  private final ForkPoint point;
  private final PeerRemovals removals;
  private final ForkedCounters counters;

  /** The versions of this node's cells that the peer lacks, or for which it has another cell. */
  private final Set<Long> unshared = new HashSet<>();

  /** The versions of this node's cells that a cell of the peer replaces. */
  private final Set<Long> superseded = new HashSet<>();

  private long compared;

  CellComparison(
      Replica replica,
      OriginState here,
      ForkPoint point,
      PeerRemovals removals,
      ForkedCounters counters) {
    this.replica = replica;
    this.origin = here.origin();
    this.version = here.version();
    this.point = point;
    this.removals = removals;
    this.counters = counters;
  }

  /** The version up to which the peer's cells were taken. */
  long compared() {
    return compared;
  }

  /** Takes the peer's next named cells. */
  void compare(Delta delta) {
    Optional.ofNullable(delta.purged()).ifPresent(removals::purged);
    // Both sides' cells are compared without their secrets, so that a cell whose secrets were
    // left out still equals its original.
    Map<Long, Cell> theirs = new TreeMap<>();
    delta
        .cells()
        .forEach(
            cell ->
                theirs.put(
                    cell.version(), cell instanceof NamedCell named ? named.redacted() : cell));
    long end = Math.min(delta.to(), version);
    for (long after = delta.from(); after < end; ) {
      List<NamedCell> page = page(after, end);
      for (NamedCell cell : page) {
        // Equal cells are crossed off, so the map ends up with those that only the peer has. A cell
        // that the peer merely lacks proves no fork, because it may have been replaced there.
        // Another cell with the same version does.
        if (!theirs.remove(cell.version(), cell.redacted())) {
          unshared.add(cell.version());
          if (theirs.containsKey(cell.version())) {
            point.differsAt(cell.version());
          }
        }
      }
      after = end(page, end);
    }
    for (Cell cell : theirs.values()) {
      if (cell instanceof NamedCell named) {
        compareRivals(named);
      }
    }
    compared = delta.to();
  }

  /**
   * Takes a cell that only the peer has. It shows that the sides have parted by its version, unless
   * it may have been here too, and was replaced or purged. It is also compared with the forked
   * origin's cells of the same name here.
   */
  private void compareRivals(NamedCell theirs) {
    KindBehavior<NamedCell> behavior = CellKinds.behavior(theirs);
    LateMerge merge = new LateMerge(replica);
    removals.add(theirs);
    if (!merge.isReplaced(theirs) && !mayBePurgedHere(theirs)) {
      point.onlyThere(theirs);
    }
    // The cells of checkpoints are not merged by name, because one removal can cover many ids.
    // So they are compared with the cells of all checkpoints.
    Collection<? extends NamedCell> rivals =
        behavior.mergesByName() ? merge.rivals(theirs) : replica.state().checkpoints().all();
    for (NamedCell own : rivals) {
      if (!own.origin().equals(origin)) {
        continue;
      }
      if (theirs.replaces(own)) {
        superseded.add(own.version());
      }
      // For a counter, this remembers the peer's share, from which ForkedCounters works out how
      // much only this side has added. Other kinds do nothing.
      behavior.contested(theirs, counters);
      // In one history, the later version has the later timestamp and can follow the earlier one,
      // as a counter's share only grows. If that fails, the sides had parted by the earlier
      // version.
      NamedCell first = own.version() < theirs.version() ? own : theirs;
      NamedCell second = own.version() < theirs.version() ? theirs : own;
      if (first.timestamp() >= second.timestamp() || !second.follows(first)) {
        point.differsAt(first.version());
      }
    }
  }

  /**
   * Whether this node may have had the cell and purged it: it has passed the version, has no cell
   * there, and has purged tombstones that are late enough to have deleted it.
   */
  private boolean mayBePurgedHere(NamedCell theirs) {
    return theirs.version() <= version
        && theirs.deletableFrom() <= replica.state().purgedTimestamp()
        && replica.store().cells(origin, theirs.version() - 1, theirs.version(), 1, 1).isEmpty();
  }

  boolean isShared(NamedCell cell) {
    return isShared(cell.version());
  }

  /**
   * Whether the peer has the same named cell as this node at this version. It is false for versions
   * that have not been compared yet.
   */
  boolean isShared(long cellVersion) {
    return cellVersion <= compared && !unshared.contains(cellVersion);
  }

  /** Whether a cell of the peer replaces this one. */
  boolean isSuperseded(NamedCell cell) {
    return superseded.contains(cell.version());
  }

  /** Reads a page of this node's named cells. */
  List<NamedCell> page(long after, long upTo) {
    return replica.store().named(origin, after, upTo, PAGE_CELLS, PAGE_BYTES);
  }

  /** The version at which a page ends. */
  static long end(List<? extends Cell> page, long ifEmpty) {
    return page.isEmpty() ? ifEmpty : page.get(page.size() - 1).version();
  }
}
