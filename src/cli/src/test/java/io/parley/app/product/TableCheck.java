package io.parley.app.product;

import static io.parley.app.product.Comparison.copiesOf;
import static io.parley.app.product.Comparison.counted;
import static io.parley.app.product.Disagreement.unless;

import io.parley.app.product.Answers.Item;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Model.State;
import io.parley.app.sink.service.Repair;
import io.parley.app.sink.service.SinkStatus;
import io.parley.text.internal.Warning;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Compares the table with the totals, event by event. A difference needs a cause that concerns this
 * very event, and the product must have reported that cause. A row may be stale, or lacking through
 * the sink's fault, only while every node says that the table is unverified.
 */
final class TableCheck {
  private static final String TABLE = "the table";

  private final Company company;
  private final Model model;
  private final Comparison comparison;

  /** The sales that have been seen in this table, so that the sink cannot have missed them. */
  private final Set<Integer> delivered = new HashSet<>();

  /** The copies that were gone when the sink showed an overrun. A rewind resets its status. */
  private final Set<Copy> overrun = new HashSet<>();

  /** The copies before the start of a rewind that has reported skipped entries. */
  private final Set<Copy> skipped = new HashSet<>();

  /** The copies that were gone when someone filled a dropped table anew. */
  private final Set<Copy> dropped = new HashSet<>();

  /** Those of the above whose report a restore may have undone. */
  private final Set<Copy> restored = new HashSet<>();

  private boolean wasRestored;

  // These are as of the comparison that is under way.
  private Set<Copy> present;
  private long skipsLeft;
  private boolean unverified;
  private List<String> doubts;

  TableCheck(Company company, Model model, Comparison comparison) {
    this.company = company;
    this.model = model;
    this.comparison = comparison;
  }

  private void noteReports() {
    for (Server node : company.hq.nodes()) {
      SinkStatus status = node.sinks.status(Company.SINK);
      if (status.overrun() > 0) {
        goneAt(node).filter(copy -> copy.appended <= status.overrun()).forEach(overrun::add);
      }
      if (status.skipped().entries() > 0) {
        model.copies.stream()
            .filter(copy -> copy.stored > 0 && copy.appended < status.group().definition().from())
            .forEach(skipped::add);
      }
    }
    if (company.hasTable()) {
      company.table().forEach(row -> delivered.add(row.sale()));
    }
  }

  private Stream<Copy> goneAt(Server node) {
    Set<Copy> kept = NodeLog.unexpired(node, model);
    return model.copies.stream().filter(copy -> copy.stored > 0 && !kept.contains(copy));
  }

  void dropping() {
    delivered.clear();
  }

  void rewinding() {
    noteReports();
    if (!company.hasTable()) {
      company.hq.nodes().stream().flatMap(this::goneAt).forEach(dropped::add);
    }
  }

  /** Repairs an unverified table, and returns whether it was one. It accepts no expired row. */
  boolean repair() {
    Server node = company.hq.first();
    SinkStatus status = node.sinks.status(Company.SINK);
    if (!status.isUnverified() || status.loss().erasures()) {
      return false;
    }
    rewinding();
    forgetLostRows();
    CompletableFuture<?> repair = node.sinks.repair(Company.SINK, new Repair.Options(true, false));
    for (int ticks = 0; ticks < 40 && !repair.isDone(); ticks++) {
      company.run(1);
    }
    unless(repair.isDone() && !repair.isCompletedExceptionally(), "a repair ends", repair);
    company.rest();
    List<Warning> left = node.sinks.status(Company.SINK).doubts();
    unless(
        left.stream().allMatch(one -> one.message().contains("--accept-expired")),
        "a repair passes unless expired entries are in doubt",
        left);
    return true;
  }

  private void forgetLostRows() {
    delivered.removeIf(sale -> company.hasLostRow(sale, 0));
  }

  void restoring() {
    wasRestored = true;
    // A restore can undo the correction that has deleted a row, which must then be written again.
    model.copies.stream()
        .filter(copy -> !model.arrivalsOf(copy).isEmpty())
        .forEach(copy -> delivered.remove(copy.sale.number()));
    noteReports();
    List.of(overrun, skipped, dropped).forEach(restored::addAll);
  }

  /** The copies are those whose bodies the log still has. */
  void check(Set<Copy> withBodies, CorrectionCheck corrections) {
    noteReports();
    SinkStatus status = company.hq.first().sinks.status(Company.SINK);
    present = withBodies;
    skipsLeft = status.skipped().entries();
    doubts = status.doubts().stream().map(Warning::code).toList();
    unverified = status.isUnverified();
    for (Server node : company.hq.nodes()) {
      List<Warning> shown = node.sinks.status(Company.SINK).doubts();
      unless(shown.equals(status.doubts()), "all nodes have the same doubts", shown, doubts);
    }
    List<Item> rows = new ArrayList<>(company.table());
    List<Item> lost = rows.stream().filter(this::isLostInRestore).toList();
    unless(lost.size() <= status.loss().rows(), "the sink reports lost rows", lost, status.loss());
    unless(lost.isEmpty() || unverified, "a table with lost rows is unverified", lost);
    rows.removeAll(lost);
    comparison.requireKnown(rows, TABLE);
    List<List<Copy>> voided = corrections.staleRows(rows);
    List<Item> totals = Answers.items(new Answers(company.hq.first()).totals("by=sale,key,site"));
    for (List<Copy> event : model.events()) {
      Sale row = counted(event, rows, TABLE).orElse(null);
      Sale total = counted(event, totals, "a total").orElse(null);
      if (row != null) {
        List<Copy> copies = copiesOf(event, row);
        unless(
            copies.stream().anyMatch(copy -> copy.state != State.ERASED),
            "the table has no erased sale",
            event);
        if (row.equals(total)) {
          unless(
              amount(row, rows).compareTo(amount(row, totals)) == 0 || mayKeepOldPrice(copies),
              "the table has the amount of the totals",
              event,
              rows,
              totals);
        } else if (voided.contains(event)) {
          unless(
              hasMissedCorrection(copies) || isAmbiguous(copies),
              "the table has no voided sale",
              model.versionsOf(event.get(0)));
        } else {
          unless(
              total == null
                  ? mayOutliveTotals(copies)
                  : standsForMissedRival(copies, copiesOf(event, total)),
              "the table has only what the totals count",
              row,
              "of",
              event);
        }
      } else if (total != null) {
        unless(
            mayLack(copiesOf(event, total)),
            "the table has what the totals count",
            event,
            status.skipped());
      } else if (comparison.mustCount(event) && !comparison.isHeldBack(event)) {
        unless(
            isMissed(event) || excuse(comparison.isInReportedGap(event), "lost at its shop", event),
            "the sink reports what was gone",
            event);
      }
    }
  }

  private static BigDecimal amount(Sale sale, List<Item> items) {
    return items.stream()
        .filter(item -> item.sale() == sale.number())
        .map(Item::amount)
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private boolean excuse(boolean applies, String reason, List<Copy> event) {
    return applies && comparison.excuses.use("table: " + reason, event);
  }

  private boolean excuseIfUnverified(boolean applies, String reason, List<Copy> event) {
    return excuse(applies && unverified, reason, event);
  }

  /** A site's row does not say which node has written it, so a correction cannot be sure of it. */
  private boolean isAmbiguous(List<Copy> copies) {
    return excuseIfUnverified(
        doubts.contains("table-ambiguity")
            && copies.stream().allMatch(copy -> isGone(copy) && !copy.site.equals(Company.HQ)),
        "keeps an expired row of a site that a correction may mean",
        copies);
  }

  private boolean isGone(Copy copy) {
    return copy.stored > 0 && !present.contains(copy);
  }

  private boolean mayKeepOldPrice(List<Copy> copies) {
    return excuseIfUnverified(
        copies.stream().anyMatch(copy -> isGone(copy) && overrun.contains(copy)),
        "expired before its new price was written",
        copies);
  }

  /** The table is right here, and the check of the totals demands that they report their gap. */
  private boolean mayOutliveTotals(List<Copy> copies) {
    return excuse(
        model.allowsLoss && copies.stream().anyMatch(this::isGone),
        "keeps a sale that the totals have lost",
        copies);
  }

  /** A statement has billed the other side of a conflict, whose body no sender can get any more. */
  private boolean standsForMissedRival(List<Copy> copies, List<Copy> billed) {
    return excuseIfUnverified(
        model.allowsLoss
            && copies.stream().allMatch(this::isGone)
            && billed.stream().allMatch(copy -> isGone(copy) && overrun.contains(copy)),
        "keeps the rival of a billed sale that an overrun has taken",
        copies);
  }

  /** The view cannot void an expired row, so only the delivery of the correction would. */
  private boolean hasMissedCorrection(List<Copy> copies) {
    return excuseIfUnverified(
        copies.stream().anyMatch(this::isGone)
            && model.arrivalsOf(copies.get(0)).stream()
                .map(Model.Arrival::correction)
                .filter(correction -> !copies.contains(correction))
                .allMatch(skipped::contains),
        "a rewind has skipped the correction of an expired row",
        copies);
  }

  private boolean mayLack(List<Copy> copies) {
    return excuse(
            copies.stream().anyMatch(copy -> isGone(copy) && copy.state != State.LIVE),
            "erased, but a statement keeps it in the totals",
            copies)
        || excuse(
            wasRestored && copies.stream().allMatch(copy -> copy.state == State.EITHER),
            "stays erased, although a restore has brought it back",
            copies)
        || isMissed(copies)
        || excuse(
            (model.isVoided(copies.get(0)) && copies.stream().anyMatch(this::isGone))
                || (copies.get(0).stored > 1 && comparison.isHeldBack(copies)),
            "voided, and then gone before its credit",
            copies);
  }

  /** Whether the sink has never written these copies, and has said so. */
  private boolean isMissed(List<Copy> copies) {
    List<Copy> unwritten =
        copies.stream().filter(copy -> !delivered.contains(copy.sale.number())).toList();
    List<Copy> gone = unwritten.stream().filter(this::isGone).toList();
    return excuseIfUnverified(gone.stream().anyMatch(overrun::contains), "overrun", copies)
        || excuseIfUnverified(
            gone.stream().anyMatch(dropped::contains), "dropped after the expiry", copies)
        || excuseIfUnverified(
            unwritten.stream().anyMatch(restored::contains), "missed before a restore", copies)
        || excuseIfUnverified(
            gone.stream().anyMatch(skipped::contains)
                || (unwritten.stream().anyMatch(skipped::contains) && skipsLeft-- > 0),
            "skipped by a rewind",
            copies);
  }

  private boolean isLostInRestore(Item row) {
    List<Copy> copies = model.copiesOf(row.sale());
    return !copies.isEmpty()
        && (copies.stream().allMatch(copy -> copy.stored == 0) || isLostAfterErasure(copies));
  }

  /** A sale that is sent again after its erasure is a new entry, which a restore can lose too. */
  private boolean isLostAfterErasure(List<Copy> copies) {
    Copy last = copies.get(copies.size() - 1);
    return last.stored == 0
        && last.state != State.ERASED
        && copies.stream()
            .allMatch(copy -> copy.stored == 0 || (isGone(copy) && copy.state != State.LIVE))
        && company.hasLostRow(last.sale.number(), last.appended);
  }
}
