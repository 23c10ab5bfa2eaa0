package io.parley.app.product;

import static io.parley.app.product.Comparison.copiesOf;
import static io.parley.app.product.Comparison.counted;
import static io.parley.app.product.Disagreement.unless;

import io.parley.app.product.Answers.Item;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Model.State;
import io.parley.app.sink.service.SinkStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the table with the model. The sink's status must report each difference. */
final class TableCheck {
  private final Company company;
  private final Model model;
  private final Comparison comparison;

  /** Whether the sink has said that it has passed entries. A rewind resets its status. */
  private boolean hasReportedGap;

  /** Whether a restore may have brought back entries that the sink had reported as gone. */
  private boolean restoredGap;

  TableCheck(Company company, Model model, Comparison comparison) {
    this.company = company;
    this.model = model;
    this.comparison = comparison;
  }

  void noteReports() {
    for (Server node : company.hq.nodes()) {
      SinkStatus status = node.sinks.status(Company.SINK);
      hasReportedGap |= status.overrun() > 0 || status.skipped().entries() > 0;
    }
  }

  /** Whoever fills a dropped table anew expects only what the log still has. */
  void rewinding() {
    noteReports();
    hasReportedGap |= !company.hasTable();
  }

  void restoring() {
    noteReports();
    restoredGap |= hasReportedGap;
  }

  /** The copies are those whose bodies the log still has. */
  void check(Set<Copy> present, CorrectionCheck corrections) {
    noteReports();
    SinkStatus status = company.hq.first().sinks.status(Company.SINK);
    List<Item> rows = new ArrayList<>(company.table());
    List<Item> lost = rows.stream().filter(this::isUndone).toList();
    unless(lost.size() <= status.loss().rows(), "the sink reports lost rows", lost, status.loss());
    rows.removeAll(lost);
    comparison.requireKnown(rows, "the table");
    List<List<Copy>> stale = corrections.staleRows(rows);
    unless(stale.isEmpty() || hasReportedGap, "the table has no voided sale", stale);
    List<List<Copy>> skipped = new ArrayList<>();
    for (List<Copy> event : model.events()) {
      Optional<Sale> sale = counted(event, rows, "the table");
      if (sale.isPresent()) {
        unless(
            copiesOf(event, sale.get()).stream().anyMatch(one -> one.state != State.ERASED),
            "the table has no erased sale",
            event);
      } else if (comparison.mustCount(event) && !comparison.isHeldBack(event)) {
        if (comparison.isDeliverable(event)) {
          skipped.add(event);
        } else {
          unless(
              hasReportedGap || comparison.isInReportedGap(event),
              "the sink reports what was gone",
              event);
        }
      }
    }
    unless(
        restoredGap || skipped.size() <= status.skipped().entries(),
        "the table has every event",
        skipped,
        status.skipped());
  }

  private boolean isUndone(Item row) {
    List<Copy> copies =
        model.copies.stream().filter(one -> one.sale.number() == row.sale()).toList();
    return !copies.isEmpty() && copies.stream().allMatch(Copy::isUndone);
  }
}
