package io.parley.replica.internal.scan;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Cell;
import io.parley.replica.Page;
import io.parley.replica.PageEnd;
import io.parley.replica.ReplicaState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds where a full {@link Page} should end while it is being read. It ends between commits if it
 * has such a place, so that the receiver can commit it alone (I13). An origin is <b>open</b> while
 * its last cell in the page is followed by another of the same commit.
 */
public final class PageCut {
  private final ReplicaState state;
  private final VersionVector have;

  /** The origins that have a cell in the page. */
  private final Set<Origin> started = new HashSet<>();

  private final Set<Origin> open = new HashSet<>();

  /**
   * Whether an origin's versions have a gap, where a replaced cell was; see {@link PageEnd#skips}.
   */
  private boolean skips;

  /** The last cell after which no commit was open. */
  private @Nullable Cell boundary;

  public PageCut(ReplicaState state, VersionVector have) {
    this.state = state;
    this.have = have;
  }

  /**
   * Notes the page's next cell.
   *
   * @param successor the next stored cell of the same origin
   */
  public void taken(Cell cell, @Nullable Cell successor) {
    Origin origin = cell.origin();
    long next = successor == null ? state.version(origin) + 1 : successor.version();
    // A gap may be before an origin's first cell in the page, or after any of its cells.
    skips |= started.add(origin) && cell.version() > have.get(origin) + 1;
    skips |= next > cell.version() + 1;
    if (successor != null && sameCommit(cell, successor)) {
      open.add(origin);
    } else {
      open.remove(origin);
    }
    if (open.isEmpty()) {
      boundary = cell;
    }
  }

  /**
   * Removes the cells after the last boundary, and describes the end that remains. A page without a
   * boundary keeps all its cells, and ends inside a commit.
   */
  public PageEnd trim(Map<Origin, List<Cell>> taken) {
    Cell last = boundary;
    if (last == null) {
      return new PageEnd(open, skips);
    }
    taken
        .values()
        .forEach(cells -> cells.removeIf(cell -> CellMerge.ORDER.compare(cell, last) > 0));
    return new PageEnd(Set.of(), skips);
  }

  /**
   * Whether two cells of one origin may be of one commit. Within a commit, each version is stamped
   * one microsecond after the one before.
   */
  public static boolean sameCommit(Cell cell, Cell later) {
    return later.timestamp() - cell.timestamp() == later.version() - cell.version();
  }
}
