package io.parley.app.threshold.service;

import io.parley.app.statement.service.ClosedTotals;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.Measure;
import io.parley.app.view.Omissions;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one period's totals with the thresholds that apply to it. Its reads may block for
 * seconds.
 */
final class Meter {
  private final Statements statements;
  private final View view;
  private final Period period;
  private final List<String> values;
  private final List<Threshold> forEachKey = new ArrayList<>();
  private final Map<String, List<Threshold>> byKey = new TreeMap<>();

  Meter(Statements statements, View view, Period period, List<Threshold> thresholds) {
    this.statements = statements;
    this.view = view;
    this.period = period;
    ViewDefinition definition = view.definition().at(period);
    Set<String> needed = new TreeSet<>();
    for (Threshold one : thresholds) {
      // A threshold with a problem is skipped. A value that has passed once is not checked again.
      if (one.appliesTo(period)
          && (needed.contains(one.value()) || one.problem(definition).isEmpty())) {
        needed.add(one.value());
        String key = one.key();
        (key == null ? forEachKey : byKey.computeIfAbsent(key, first -> new ArrayList<>()))
            .add(one);
      }
    }
    this.values = List.copyOf(needed);
  }

  /** The keys that have thresholds; null if some threshold applies to every key. */
  @Nullable Set<String> keys() {
    return forEachKey.isEmpty() ? byKey.keySet() : null;
  }

  /** A key's usage for its notices, which are due even if the total lacks something. */
  List<Usage> of(String key) {
    return of(key, Slice.ALL, (totals, rows) -> Omissions.NONE);
  }

  List<Usage> of(
      String key, Slice slice, BiFunction<ClosedTotals, ViewReader, Omissions> omissions) {
    if (forEachKey.isEmpty() && !byKey.containsKey(key)) {
      return List.of();
    }
    ClosedTotals totals = totals(key, slice);
    Function<ViewReader, List<Usage>> query =
        rows -> {
          List<Total> found = totals.page(rows, null, 1).items();
          return usage(
              key, found.isEmpty() ? null : found.getFirst(), omissions.apply(totals, rows));
        };
    return totals.read(false, query).value();
  }

  /** Passes on the usage of all keys that have entries, a page at a time. */
  void forEachPage(Consumer<Stream<Usage>> action) {
    ClosedTotals totals = totals(null, Slice.ALL);
    String after = null;
    do {
      ResultPage<Total> page = page(totals, after);
      action.accept(
          page.items().stream()
              .flatMap(
                  total ->
                      Stream.ofNullable(total.group().get(0))
                          .flatMap(key -> usage(key, total, Omissions.NONE).stream())));
      after = page.next();
    } while (after != null);
  }

  private ClosedTotals totals(@Nullable String key, Slice slice) {
    List<String> names = view.definition().values().stream().map(Measure::name).toList();
    var selection =
        new Selection(stream -> true, period.start(), period.end(), key, Map.of(), Set.of())
            .within(slice);
    return statements.totals(
        view,
        new TotalsQuery(
            selection,
            null,
            List.of(Selection.KEY),
            values.stream().map(names::indexOf).toList(),
            List.of()));
  }

  private static ResultPage<Total> page(ClosedTotals totals, @Nullable String after) {
    return totals.read(false, rows -> totals.page(rows, after, ViewLimits.GROUPS)).value();
  }

  private List<Usage> usage(String key, @Nullable Total total, Omissions omissions) {
    return Stream.concat(forEachKey.stream(), byKey.getOrDefault(key, List.of()).stream())
        .map(
            one -> {
              String figure =
                  total == null ? null : total.values().get(values.indexOf(one.value()));
              return new Usage(one, key, figure == null ? "0" : figure, omissions);
            })
        .toList();
  }
}
