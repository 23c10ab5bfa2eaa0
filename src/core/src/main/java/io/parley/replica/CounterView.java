package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A counter as computed from all its {@link CounterCell}s: its value after the resets, and what an
 * origin's next share builds on. Immutable.
 */
final class CounterView {

  private final PnCounter value;

  /** By origin, the reset that has seen the latest of its shares. */
  private final Map<Origin, CounterCell> resets;

  /** By origin, the {@link CounterCell#start} of its share, if that is above 0. */
  private final Map<Origin, Long> starts;

  private CounterView(PnCounter value, Map<Origin, CounterCell> resets, Map<Origin, Long> starts) {
    this.value = value;
    this.resets = resets;
    this.starts = starts;
  }

  /** Takes all cells of one name. */
  static CounterView of(List<CounterCell> cells) {
    Map<Origin, CounterCell> resets = new HashMap<>();
    Map<Origin, Long> starts = new HashMap<>();
    for (CounterCell cell : cells) {
      if (!cell.live()) {
        resets.merge(cell.subject().origin(), cell, BinaryOperator.maxBy(CounterCell.ORDER));
      } else if (cell.start() > 0) {
        starts.put(cell.origin(), cell.start());
      }
    }
    CounterView empty = new CounterView(PnCounter.EMPTY, Map.copyOf(resets), Map.copyOf(starts));
    return empty.with(
        PnCounter.merged(cells.stream().filter(CounterCell::live).map(empty::net).toList()));
  }

  PnCounter value() {
    return value;
  }

  /** Estimates its memory in map entries. A reset is a whole cell, and counts as four. */
  int size() {
    return value.increments().size()
        + value.decrements().size()
        + 4 * resets.size()
        + starts.size();
  }

  /** The counter with one more cell; null if it must be computed from all its cells again. */
  @Nullable CounterView plus(CounterCell cell) {
    return cell.live() && cell.start() == starts.getOrDefault(cell.origin(), 0L)
        ? with(value.merge(net(cell)))
        : null;
  }

  private CounterView with(PnCounter other) {
    return new CounterView(other, resets, starts);
  }

  /**
   * An origin's share after adding an amount.
   *
   * @param purged whether a reset may be gone here, and still be stored at a peer
   */
  CounterCell next(Stamp stamp, String name, PnCounter.Share amount, boolean purged) {
    Origin own = stamp.origin();
    PnCounter.Share net = value.share(own);
    // Nothing of this origin counts now, so its share begins from zero. If a reset may exist
    // anywhere, the share records this version as its start, so that the reset is not subtracted.
    if (net.equals(PnCounter.Share.ZERO)) {
      return new CounterCell(
          stamp, name, amount, purged || resets.containsKey(own) ? stamp.version() : 0, null);
    }
    long start = starts.getOrDefault(own, 0L);
    return new CounterCell(stamp, name, sum(sum(base(own, start), net), amount), start, null);
  }

  /** What a share adds to the counter: its totals minus its {@link #base}. */
  private PnCounter net(CounterCell cell) {
    PnCounter.Share base = base(cell.origin(), cell.start());
    return PnCounter.of(
        cell.origin(),
        new PnCounter.Share(
            Math.max(0, cell.share().increments() - base.increments()),
            Math.max(0, cell.share().decrements() - base.decrements())));
  }

  /**
   * The totals that a reset has seen of the origin's share with this start; zero if there is no
   * reset, or if the share began after it.
   */
  private PnCounter.Share base(Origin origin, long start) {
    CounterCell reset = resets.get(origin);
    return reset != null && start <= reset.subject().version()
        ? reset.share()
        : PnCounter.Share.ZERO;
  }

  private static PnCounter.Share sum(PnCounter.Share a, PnCounter.Share b) {
    return new PnCounter.Share(
        Math.addExact(a.increments(), b.increments()),
        Math.addExact(a.decrements(), b.decrements()));
  }
}
