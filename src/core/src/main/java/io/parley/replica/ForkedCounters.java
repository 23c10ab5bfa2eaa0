package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter.Share;
import io.parley.replica.CounterBaselines.Baseline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Works out how much this node's side of a fork has added to each counter, so that a resolution can
 * add that amount again.
 *
 * <p>A {@link CounterCell} holds an origin's running total, so the amount is this side's total
 * minus the <b>baseline</b> at which the sides parted. The baseline is zero if the share began
 * after the fork, and the peer's share if the peer has not changed it. Otherwise it comes from
 * {@link CounterBaselines}. Unless exactly one baseline is possible, the administrator must state
 * the amount.
 *
 * <p>For example, n1's share is 10 when its database is cloned. This side raises it to 13, and the
 * peer's side to 15. The resolution keeps the 15, and adds 13 - 10 = 3 under a new origin.
 */
final class ForkedCounters {
  private final CounterBaselines baselines;
  private final Origin origin;

  /** The peer's share of each counter that differs, or else its reset of that share. */
  private final Map<String, CounterCell> peerCells = new HashMap<>();

  ForkedCounters(CounterBaselines baselines, Origin origin) {
    this.baselines = baselines;
    this.origin = origin;
  }

  /** Takes the peer's cells in the order of their versions. */
  void add(CounterCell theirs) {
    if (theirs.subject().origin().equals(origin)) {
      peerCells.put(theirs.name(), theirs);
    }
  }

  /**
   * What to do with a share, or the reset of one, that the peer lacks.
   *
   * @param peerTimestamp of the first write that is known to be only the peer's
   * @param removed whether the peer may have reset the share without a cell of this origin to show
   *     it
   */
  ForkedWrite write(
      CounterCell own, ForkComparison.Bounds bounds, long peerTimestamp, boolean removed) {
    CounterCell theirs = peerCells.get(own.name());
    Share peer = theirs == null || !theirs.live() ? Share.ZERO : theirs.share();
    Set<Baseline> possible;
    if (own.start() >= bounds.different() || (theirs == null && !(removed && own.live()))) {
      // The share began after the fork, or the peer has none and cannot have lost one to a reset.
      possible = Set.of(Baseline.NONE);
    } else if (theirs != null
        && theirs.live()
        && (theirs.version() <= bounds.common()
            || (theirs.subject().equals(own.reset()) && peer.equals(own.share())))) {
      // The peer's share is from the common history, or is exactly the one that this side has
      // reset. It is the baseline, unless this side's share has begun from zero since.
      possible =
          Set.of(
              own.start() > theirs.version()
                  ? Baseline.NONE
                  : new Baseline(theirs.version(), peer));
    } else {
      // The baseline may be the share at any start at which the fork can have begun.
      possible =
          baselines.shares(
              own,
              bounds.common(),
              start ->
                  start.version() < bounds.different()
                      && start.timestamp() < peerTimestamp
                      && canFollow(theirs, start));
    }
    // Both sides' shares must be able to have grown from the baseline.
    List<Baseline> bases =
        possible.stream().filter(base -> continues(own, base) && continues(theirs, base)).toList();
    if (!own.live()) {
      return bases.size() == 1 ? reset(own, bases.get(0)) : ForkedWrite.dropped(own);
    }
    if (bases.size() != 1) {
      return new ForkedWrite(own, ForkedWrite.Action.NEEDS_AMOUNT, peer, null);
    }
    Share base = bases.get(0).share();
    Share amount =
        new Share(
            own.share().increments() - base.increments(),
            own.share().decrements() - base.decrements());
    return new ForkedWrite(
        own,
        amount.equals(Share.ZERO) ? ForkedWrite.Action.SUPERSEDED : ForkedWrite.Action.REWRITE,
        peer,
        amount);
  }

  /**
   * Rewrites a reset so that it covers only the common share, which is all that it saw of the kept
   * side.
   */
  private ForkedWrite reset(CounterCell own, Baseline base) {
    return base.equals(Baseline.NONE)
        ? ForkedWrite.of(own, true)
        : ForkedWrite.of(
            new CounterCell(
                own.stamp(), own.name(), base.share(), 0, new EntryRef(origin, base.version())),
            false);
  }

  /**
   * Whether the peer's cell fits a fork at this start: if it has a later version, it must also have
   * a later timestamp.
   */
  private static boolean canFollow(@Nullable CounterCell theirs, CounterBaselines.Start start) {
    return theirs == null
        || theirs.version() <= start.version()
        || theirs.timestamp() > start.timestamp();
  }

  /** A share only grows, unless it was reset since. */
  private static boolean continues(@Nullable CounterCell cell, Baseline base) {
    return cell == null
        || !cell.live()
        || cell.start() > base.version()
        || base.share().merge(cell.share()).equals(cell.share());
  }
}
