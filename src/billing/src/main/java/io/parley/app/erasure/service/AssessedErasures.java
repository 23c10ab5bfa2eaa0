package io.parley.app.erasure.service;

import io.parley.app.statement.service.Statements;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.archive.ArchiveException;
import io.parley.crdt.InvalidInputException;
import io.parley.node.DataServices;
import io.parley.node.error.ParleyException;
import io.parley.node.retention.ErasureTargets.Target;
import io.parley.node.retention.RetentionService;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.retention.Erasures;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the erasure of an entry or a key, and works out its {@link Impact} beforehand, while the
 * entries can still be read. It reads the log, views and the archive, and may block for seconds, so
 * the writer must not call it. Thread-safe.
 */
public record AssessedErasures(DataServices data, Views views, Statements statements, Scans scans) {
  private static final System.Logger LOG = System.getLogger(AssessedErasures.class.getName());

  /**
   * An erasure that is ready for the writer.
   *
   * @param request null for the erasure of an entry
   * @param before the commits that must precede {@code write}, if one is too small for all
   * @param found how many entries it takes
   * @param obstacles why it could not search the whole log now, as clauses
   * @param searching whether a repeated request would continue the search
   * @param repeated whether a complete erasure has already taken the named entry
   * @param copiesUnknown whether the named entry or its original has no body, so that its copies
   *     cannot be recognised
   * @param correctionsUnknown whether the archive could not be searched to the end for other
   *     versions of the erased events
   */
  public record Assessed(
      @Nullable KeyRequest request,
      List<Write<Erasures.Result>> before,
      Write<Erasures.Result> write,
      Impact impact,
      long found,
      SearchReport report,
      List<String> obstacles,
      boolean searching,
      boolean repeated,
      boolean copiesUnknown,
      boolean correctionsUnknown) {}

  /** The erasure of an entry, its equal copies and all versions of its event. */
  public Assessed ofEntry(Target target, String reason, @Nullable String by) {
    RetentionService retention = data.retention();
    List<Entry> entries = target.entries();
    Impact impact = new Impact();
    assessViews(
        impact,
        view -> entries.stream().anyMatch(one -> view.definition().reads(one.stream())),
        // No key is erased here, so no row has an erased key.
        row -> false,
        view -> {
          view.addAll(entries);
          view.forEachLine(line -> view.countReturning(line, views.removals()));
        });
    SearchReport report = SearchReport.ofEntry(target, retention.targets().unsearched(target));
    boolean repeated = retention.targets().isRepeat(target);
    return new Assessed(
        null,
        List.of(),
        report.addTo(retention.erasing(target, reason, by), batch -> {}),
        impact,
        entries.size(),
        report,
        List.of(),
        false,
        repeated,
        target.hasUnknownCopies() && !repeated,
        target.hasUnknownCorrections());
  }

  /** The erasure of a key, with the entries that {@link Mentions} chooses. */
  public Assessed ofKey(KeyRequest request, String reason, @Nullable String by) {
    return new KeyErasure(this, request, reason, by).assess();
  }

  /** Assesses each concerned view that has periods, and notes those that cannot be read. */
  void assessViews(
      Impact impact,
      Predicate<View> concerned,
      Predicate<ViewRow> hasErasedKey,
      Consumer<BillingImpact> assessment) {
    for (View view : views.all()) {
      try {
        if (view.hasPeriods() && concerned.test(view)) {
          assessment.accept(new BillingImpact(view, statements.books(view), impact, hasErasedKey));
        }
      } catch (ViewBehindException | ArchiveException | InvalidInputException | ParleyException e) {
        LOG.log(System.Logger.Level.DEBUG, "An erasure could not search a view", e);
        impact.incomplete().add(view.name());
      }
    }
  }
}
