package io.parley.app.erasure.service;

import io.parley.app.erasure.service.Impact.ViewPeriod;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.node.DataServices;
import io.parley.node.retention.ErasureTargets.Target;
import io.parley.node.retention.RetentionService;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.retention.Erasures;
import io.parley.text.internal.Warning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the erasure of an entry or a key, and works out its {@link Impact} beforehand, while the
 * entries can still be read. It reads the log, views and the archive, and may block for seconds, so
 * the writer must not call it. Thread-safe.
 */
public record AssessedErasures(DataServices data, Views views, Statements statements, Scans scans) {
  /**
   * An erasure that is ready for the writer.
   *
   * @param before the commits that must precede {@code write}, if one is too small for all
   * @param found how many entries it takes
   * @param unsearched what it cannot search, not even in the background
   * @param obstacles why it could not search everything now, as clauses
   * @param searching whether a repeated request would continue the search
   * @param repeated whether a complete erasure has already taken the named entry
   */
  public record Assessed(
      List<Write<Erasures.Result>> before,
      Write<Erasures.Result> write,
      Impact impact,
      long found,
      List<Warning> unsearched,
      List<String> obstacles,
      boolean searching,
      boolean repeated) {}

  /** The erasure of an entry, its equal copies and all versions of its event. */
  public Assessed ofEntry(Target target, String reason, @Nullable String by) {
    RetentionService retention = data.retention();
    Search search = new Search();
    List<Entry> entries = target.entries();
    Map<View, BillingImpact> billing =
        billingViews(
            search,
            view -> entries.stream().anyMatch(one -> view.definition().reads(one.stream())),
            // No key is erased here, so no row has an erased key.
            row -> false);
    billing.forEach(
        (view, impact) ->
            search.attempt(
                view,
                () -> {
                  impact.addAll(entries);
                  impact.forEachLine(line -> impact.countReturning(line, views.removals()));
                }));
    SearchReport report = SearchReport.ofEntry(target, retention.targets().unsearched(target));
    boolean repeated = retention.targets().isRepeat(target);
    return new Assessed(
        List.of(),
        report.addTo(retention.erasing(target, reason, by)),
        impact(
            billing,
            Map.of(),
            Map.of(),
            search,
            target.hasUnknownCopies() && !repeated,
            target.hasUnknownCorrections()),
        entries.size(),
        report.warnings(),
        obstacles(search),
        false,
        repeated);
  }

  /** The erasure of a key, with the entries that {@link Mentions} chooses. */
  public Assessed ofKey(KeyRequest request, String reason, @Nullable String by) {
    request.check();
    return new KeyErasure(this, request, reason, by).assess();
  }

  /** Starts a {@link BillingImpact} for each concerned view that has periods. */
  Map<View, BillingImpact> billingViews(
      Search search, Predicate<View> concerned, Predicate<ViewRow> hasErasedKey) {
    Map<View, BillingImpact> billing = new LinkedHashMap<>();
    for (View view : views.all()) {
      if (view.hasPeriods() && concerned.test(view)) {
        search.attempt(
            view,
            () -> billing.put(view, new BillingImpact(view, statements.books(view), hasErasedKey)));
      }
    }
    return billing;
  }

  static List<String> obstacles(Search search) {
    return search.incomplete.stream()
        .map("the view %s is behind the log or cannot be read"::formatted)
        .toList();
  }

  static Impact impact(
      Map<View, BillingImpact> billing,
      Map<Impact.Place, Long> taken,
      Map<Impact.Place, Long> remaining,
      Search search,
      boolean copiesUnknown,
      boolean correctionsUnknown) {
    Map<ViewPeriod, Long> unbilled = new LinkedHashMap<>();
    Map<ViewPeriod, Long> uncredited = new LinkedHashMap<>();
    Map<ViewPeriod, Long> staysInTotals = new LinkedHashMap<>();
    for (BillingImpact view : billing.values()) {
      unbilled.putAll(view.unbilled);
      uncredited.putAll(view.uncredited);
      staysInTotals.putAll(view.staysInTotals);
    }
    return new Impact(
        unbilled,
        uncredited,
        staysInTotals,
        taken,
        remaining,
        search.incomplete,
        copiesUnknown,
        correctionsUnknown);
  }
}
