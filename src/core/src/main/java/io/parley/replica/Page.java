package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.internal.scan.CellMerge;
import io.parley.replica.internal.scan.PageCut;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Some of what a replica has and another lacks: one delta per origin, cut at a timestamp over all
 * origins, so that no cell travels before what its writer had seen (I10).
 *
 * @param more whether the sender has still more for the same receiver
 */
public record Page(List<Delta> deltas, boolean more, PageEnd end) {

  /** The most cells of one origin that are read from the store at once. */
  private static final int CHUNK_CELLS = 512;

  /** A page that can be committed alone. */
  public Page(List<Delta> deltas, boolean more) {
    this(deltas, more, PageEnd.CLEAN);
  }

  /** Copies the list. */
  public Page {
    deltas = List.copyOf(deltas);
  }

  /**
   * The next page for a replica that has {@code have}.
   *
   * @param state the committed state that {@code store} holds at this moment
   * @param without origins to leave out
   * @param bytes the greatest sum of weights; a page with something to send holds one cell at
   *     least, even a larger one
   */
  public static Page read(
      Store store, ReplicaState state, VersionVector have, Set<Origin> without, long bytes) {
    List<OriginState> ahead = new ArrayList<>();
    for (Origin origin : state.version().above(have).keySet()) {
      if (!without.contains(origin)) {
        ahead.add(state.of(origin));
      }
    }
    if (ahead.isEmpty()) {
      return new Page(List.of(), false);
    }
    CellMerge<Cell> merge =
        new CellMerge<>(
            store::cells, CHUNK_CELLS, Math.max(CellMerge.MIN_READ_BYTES, bytes / ahead.size()));
    for (OriginState origin : ahead) {
      long after = have.get(origin.origin());
      merge.add(origin.origin(), after, origin.version(), store.earliest(origin.origin(), after));
    }
    Map<Origin, List<Cell>> taken = new TreeMap<>();
    long weight = 0;
    int cells = 0;
    PageCut cut = new PageCut(state, have);
    for (Cell next = merge.peek(); next != null; next = merge.peek()) {
      long added =
          (long) next.weight()
              + (taken.containsKey(next.origin()) ? 0 : overhead(state.of(next.origin()), have));
      if (cells > 0
          && (weight + added > bytes
              || cells >= Limits.MAX_PAGE_CELLS
              || taken.size() >= Limits.MAX_MESSAGE_ORIGINS)) {
        PageEnd end = cut.trim(taken);
        return new Page(deltas(store, ahead, have, taken, false), true, end);
      }
      taken.computeIfAbsent(next.origin(), o -> new ArrayList<>()).add(merge.take());
      cut.taken(next, merge.successor());
      weight += added;
      cells++;
    }
    // All remaining cells fit. An origin can still be ahead without having a cell in the page,
    // because its missing cells were replaced. It gets an empty delta that advances its version, if
    // there is room. One such delta is always sent, so that the receiver makes progress.
    int room = Limits.MAX_MESSAGE_ORIGINS - taken.size();
    List<OriginState> ended = new ArrayList<>();
    for (OriginState origin : ahead) {
      if (taken.containsKey(origin.origin())) {
        ended.add(origin);
      } else if ((room > 0 && weight + overhead(origin, have) <= bytes)
          || (taken.isEmpty() && ended.isEmpty())) {
        room--;
        weight += overhead(origin, have);
        ended.add(origin);
      }
    }
    return new Page(deltas(store, ended, have, taken, true), ended.size() < ahead.size());
  }

  /**
   * The bytes of an origin's delta without its cells, including the cut if the receiver is before
   * it.
   */
  private static int overhead(OriginState state, VersionVector have) {
    Pruning pruning = state.pruning();
    return Delta.OVERHEAD_BYTES
        + (have.get(state.origin()) < pruning.cutVersion()
            ? LogStart.weight(pruning.firstSequence())
            : 0);
  }

  /**
   * Builds the page's deltas. The versions after an origin's last cell belong to replaced cells. A
   * delta may cover them only if their replacements have arrived too, which is certain only in the
   * last page.
   *
   * @param last whether the page has all remaining cells
   */
  private static List<Delta> deltas(
      Store store,
      List<OriginState> ahead,
      VersionVector have,
      Map<Origin, List<Cell>> taken,
      boolean last) {
    List<Delta> deltas = new ArrayList<>();
    for (OriginState state : ahead) {
      List<Cell> cells = taken.getOrDefault(state.origin(), List.of());
      if (last || !cells.isEmpty()) {
        long to = last ? state.version() : cells.get(cells.size() - 1).version();
        LogHead head = to == state.version() && !state.isBeforeCut() ? state.head() : null;
        long from = have.get(state.origin());
        Pruning pruning = state.pruning();
        deltas.add(
            new Delta(
                state.origin(),
                from,
                to,
                cells,
                head,
                from < pruning.cutVersion() ? store.start(state.origin()).orElseThrow() : null,
                from < pruning.purgedVersion()
                    ? new Stamp(state.origin(), pruning.purgedVersion(), pruning.purgedTimestamp())
                    : null));
      }
    }
    return deltas;
  }
}
