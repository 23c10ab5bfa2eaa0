package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Delta;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.PageEnd;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Consecutive pages from one peer, joined so that one transaction commits them (I13). A page alone
 * may end inside a commit, or skip a replaced cell whose replacement is in a later page. Readers
 * would then see half of an atomic batch.
 *
 * @param needs what the pages build on, including each other
 * @param more whether the peer has further pages
 * @param elapsed when the last page arrived
 */
public record PageRun(
    VersionVector needs, List<Delta> deltas, PageEnd end, boolean more, long elapsed) {
  /** How much may wait for the replacements of skipped cells. Writes wait while it commits. */
  static final long MAX_SKIPPING_BYTES = 16L << 20;

  /** The same for cells outside the log, each of which costs a query. */
  private static final int MAX_SKIPPING_NAMED = 2 * Limits.MAX_PAGE_CELLS;

  /** How much may wait for the rest of one commit. */
  private static final long MAX_BYTES = 32L << 20;

  /** Leaves room for the other origins in a page's list of versions. */
  private static final int MAX_ORIGINS = Limits.MAX_MESSAGE_ORIGINS / 2;

  /**
   * These pages and the next.
   *
   * @throws IllegalArgumentException if they contradict each other
   */
  public PageRun then(PageRun next) {
    Map<Origin, Delta> joined = new TreeMap<>();
    deltas.forEach(delta -> joined.put(delta.origin(), delta));
    Set<Origin> open = new HashSet<>(end.open());
    for (Delta delta : next.deltas) {
      // A delta begins later if this node has committed the earlier one from another source.
      joined.merge(delta.origin(), delta, (a, b) -> b.from() > a.to() ? b : a.concat(b));
      // The next page decides anew whether this origin ends inside a commit.
      open.remove(delta.origin());
    }
    open.addAll(next.end.open());
    return new PageRun(
        needs.merge(next.needs),
        List.copyOf(joined.values()),
        new PageEnd(open, end.skips() || next.end.skips()),
        next.more,
        next.elapsed);
  }

  /**
   * Whether to wait for the next page before committing.
   *
   * @param forReplacements whether skipped cells are a reason to wait
   */
  public boolean awaitsPage(boolean forReplacements) {
    if (!more || end.equals(PageEnd.CLEAN) || deltas.size() > MAX_ORIGINS) {
      return false;
    }
    long bytes = deltas.stream().mapToLong(Delta::weight).sum();
    if (!end.open().isEmpty()) {
      return bytes < MAX_BYTES;
    }
    return forReplacements && bytes < MAX_SKIPPING_BYTES && named() < MAX_SKIPPING_NAMED;
  }

  private long named() {
    return deltas.stream()
        .flatMap(delta -> delta.cells().stream())
        .filter(NamedCell.class::isInstance)
        .count();
  }
}
