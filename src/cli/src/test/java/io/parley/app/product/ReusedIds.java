package io.parley.app.product;

import io.parley.app.product.Model.Arrival;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a sale that uses a forgotten id again is a rival of a corrected sale. It reads no
 * totals, statement or table.
 *
 * <p>Only their equal time makes the two one event, and a correction does not have that time. So a
 * view must have had the corrected sale while it read the correction, or must have billed it. The
 * steps lead to one of three results.
 *
 * <ul>
 *   <li>They are <b>one event</b> if headquarters has had the sale and a correction at a rest or
 *       during an undisturbed tick, or if no step has allowed the sale to go unread.
 *   <li>They are <b>two events</b>, of which each must count, if the sale has never arrived. The
 *       same holds if all nodes had its erasure before any closing and any correction.
 *   <li>Otherwise the loss has raced with a view, and the sales of this id are <b>in doubt</b>.
 * </ul>
 */
final class ReusedIds {
  private static final long HOUR = Clock.micros(Duration.ofHours(1));
  private static final long DAY = 24 * HOUR;

  private final Company company;
  private final Model model;
  private final Losses losses;
  private final Excuses excuses;
  private final boolean closesByItself;

  private final Set<Copy> readWithCorrection = new HashSet<>();

  /** The unbilled copies that a node of headquarters has erased since the last tick. */
  private final Set<Copy> justErased = new HashSet<>();

  /** From when on no view has had an erased copy that no statement has billed. */
  private final Map<Copy, Long> forgotten = new HashMap<>();

  private boolean wasAskedToClose;
  private long lastTick;

  ReusedIds(Company company, Model model, Losses losses, Excuses excuses, boolean closesByItself) {
    this.company = company;
    this.model = model;
    this.losses = losses;
    this.excuses = excuses;
    this.closesByItself = closesByItself;
  }

  void closing() {
    wasAskedToClose = true;
  }

  void erasedAtHq(Predicate<Sale> covered) {
    model.copies.stream()
        .filter(one -> covered.test(one.sale) && !mayBeBilled(one))
        .forEach(justErased::add);
  }

  /** Only ticks make statements. The zone's offset can end a period an hour early. */
  private boolean mayBeBilled(Copy copy) {
    long end = ((model.time(copy) - HOUR) / DAY + 1) * DAY - HOUR;
    return copy.appended < lastTick && (wasAskedToClose || (closesByItself && end <= lastTick));
  }

  /** In a tick, the nodes gossip, then their views read, and only then can an entry expire. */
  void during(Runnable tick) {
    lastTick = company.clock.now();
    if (!company.hq.isSplit()) {
      justErased.forEach(one -> forgotten.putIfAbsent(one, lastTick));
    }
    justErased.clear();
    // Reading the log takes time, and few runs have such sales.
    boolean matters = model.copies.stream().anyMatch(one -> !reusing(one).isEmpty());
    Set<Copy> read =
        matters && company.viewsWork() ? NodeLog.unexpired(company.hq.first(), model) : Set.of();
    tick.run();
    model.arrivals.stream()
        .map(Arrival::original)
        .filter(one -> read.contains(one) && one.state == Model.State.LIVE)
        .flatMap(one -> model.eventOf(one).stream())
        .filter(one -> read.contains(one) && one.state == Model.State.LIVE)
        .forEach(readWithCorrection::add);
  }

  /** The other sales that only their time makes one event with this copy. */
  private List<Copy> reusing(Copy copy) {
    return model.eventOf(copy).stream()
        .filter(one -> !one.sale.equals(copy.sale) && !Model.isWithinRetention(one, copy))
        .toList();
  }

  void restored() {
    readWithCorrection.clear();
    justErased.clear();
    forgotten.clear();
  }

  /** Call it at rest, with the copies whose bodies the log still has. */
  void decide(Set<Copy> present) {
    model.unrelated.clear();
    for (Arrival arrival : model.arrivals) {
      Copy corrected = arrival.original();
      if (present.contains(corrected)) {
        readWithCorrection.add(corrected);
      } else if (!readWithCorrection.contains(corrected)
          && losses.whyUnread(corrected).isPresent()) {
        separate(corrected);
      }
    }
  }

  private void separate(Copy corrected) {
    List<Copy> reused = reusing(corrected);
    if (reused.isEmpty()) {
      return;
    }
    long since = forgotten.getOrDefault(corrected, Long.MAX_VALUE);
    if (corrected.stored == 0
        || model.arrivalsOf(corrected).stream().allMatch(one -> one.time() >= since)) {
      excuses.use("a reused id counts, as the corrected sale's time is gone", reused);
    } else {
      model.doubtEvent(corrected, "a reused id, whose first sale went while it was corrected");
    }
    reused.forEach(one -> model.unrelated.add(one.sale));
  }
}
