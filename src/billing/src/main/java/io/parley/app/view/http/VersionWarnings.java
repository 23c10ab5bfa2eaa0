package io.parley.app.view.http;

import io.parley.app.view.Measure;
import io.parley.app.view.PeriodRange;
import io.parley.app.view.TimeRules;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.Filter;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.TotalsQuery;
import io.parley.json.Pointer;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says where a result covers periods whose definition lacks a column, or gives it another unit. */
final class VersionWarnings {
  private VersionWarnings() {}

  /** The warnings of a search, which shows all fields and values that the caller may see. */
  static List<Warning> of(ViewDefinition view, Selection selection) {
    Columns shown = selection.slice().columns();
    return of(
        view,
        selection,
        shown.fieldPositions(view)::contains,
        shown.valuePositions(view)::contains);
  }

  static List<Warning> of(ViewDefinition view, TotalsQuery query) {
    Selection selection = query.selection();
    List<Integer> filtered =
        Stream.ofNullable(selection.filter())
            .flatMap(filter -> filter.formula().paths().stream())
            .map(Pointer::root)
            .toList();
    return of(
        view,
        selection,
        field ->
            query.by().contains(field)
                || selection.fields().containsKey(field)
                || selection.missing().contains(field)
                || filtered.contains(field),
        value -> query.neededValues().contains(value) || filtered.contains(Filter.VALUES + value));
  }

  private static List<Warning> of(
      ViewDefinition view, Selection selection, IntPredicate fields, IntPredicate values) {
    List<Warning> warnings = new ArrayList<>();
    Map<PeriodRange, ViewDefinition> versions = Versions.byRange(view);
    versions.keySet().removeIf(periods -> !isSelected(view, periods, selection));
    versions.forEach(
        (periods, version) -> {
          if (selection.words() != null && version.texts().isEmpty() && version.needsJson()) {
            warnings.add(
                new Warning(
                    "periods-lack-texts",
                    "q: %s have no texts to search, so no word finds or excludes their entries"
                        .formatted(periods)));
          }
          IntStream.range(version.fields().size(), view.fields().size())
              .filter(fields)
              .forEach(
                  i ->
                      warnings.add(
                          new Warning(
                              "periods-lack-field",
                              "%s: %s lack this field"
                                  .formatted(view.fields().get(i).name(), periods))));
          IntStream.range(0, view.values().size())
              .filter(values)
              .forEach(
                  i ->
                      difference(view.values().get(i), periods, version, i)
                          .ifPresent(warnings::add));
        });
    return warnings;
  }

  /** Says that some of the selected periods have figures that compare times as texts. */
  static List<Warning> ofRules(ViewDefinition view, Selection selection) {
    return Versions.byRange(view).entrySet().stream()
        .filter(one -> TimeRules.areMissed(one.getValue()))
        .filter(one -> isSelected(view, one.getKey(), selection))
        .map(
            one ->
                new Warning(
                    TimeRules.COMPARED_AS_TEXTS,
                    "rules: %s compare times as texts, which is wrong for times with different spellings or offsets. %s"
                        .formatted(
                            view.earlier().isEmpty()
                                ? "the view's formulas"
                                : "the formulas for " + one.getKey(),
                            TimeRules.ADVICE)))
        .toList();
  }

  private static boolean isSelected(ViewDefinition view, PeriodRange periods, Selection selection) {
    return (periods.from().isEmpty() || view.periodNamed(periods.from()).start() < selection.to())
        && (periods.until().isEmpty()
            || selection.from() < view.periodNamed(periods.until()).start());
  }

  private static Optional<Warning> difference(
      Measure shown, PeriodRange periods, ViewDefinition version, int index) {
    if (index >= version.values().size()) {
      // A count reads nothing, so it covers the earlier periods too.
      return shown.kind() == Measure.Kind.COUNT
          ? Optional.empty()
          : Optional.of(
              new Warning(
                  "periods-lack-value",
                  "%s: %s lack this value, so their entries add nothing to it"
                      .formatted(shown.name(), periods)));
    }
    Measure earlier = version.values().get(index);
    return Objects.equals(earlier.unit(), shown.unit())
        ? Optional.empty()
        : Optional.of(
            new Warning(
                "units-differ",
                "%s: %s have it %s, but the latest definition has it %s. Nothing is converted"
                    .formatted(shown.name(), periods, unitOf(earlier), unitOf(shown))));
  }

  private static String unitOf(Measure value) {
    return value.unit() == null ? "without a unit" : "in " + value.unit();
  }
}
