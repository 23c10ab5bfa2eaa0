package io.parley.app.view;

import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.Traits;
import io.parley.json.Pointer;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the formulas of a definition that are valid, but may not do what was meant. */
public final class FormulaWarnings {
  private static final String OVER_TOTALS =
      " row by row. For a ratio of totals, define a sum for each side, and use a formula over totals: parley totals VIEW --derive 'rate=round(tips / amount, 4)'";

  /**
   * Matches the names of exchange rates and tax rates, such as {@code fx_eur} or {@code vatRate},
   * but not {@code rated}. Dividing by one converts an amount, which may be added up, so it gets no
   * warning.
   */
  private static final Pattern CONVERSION =
      Pattern.compile("(?i)(rate|factor)(?-i:(?![a-z]))|\\bfx|exchange");

  private FormulaWarnings() {}

  /** All warnings about a view's formulas. Each begins with its place in the definition. */
  public static List<Warning> of(ViewDefinition view) {
    List<Warning> warnings = new ArrayList<>();
    Formulas formulas = view.formulas();
    formulas
        .byPlace()
        .forEach(
            (place, formula) -> {
              warnings.addAll(ofComparisons(place, formula, name -> true));
              if (formula.traits().extracts("epoch")
                  && view.rules() < ViewDefinition.CANONICAL_RULES) {
                warnings.add(
                    new Warning(
                        "epoch-drops-fractions",
                        place
                            + ": under this view's rules, epoch drops fractions of a second. Add \"rules\":4 to keep them"));
              }
            });
    BitSet summed =
        formulas.needs(
            view.values().stream()
                .filter(value -> value.kind() == Measure.Kind.SUM)
                .flatMap(value -> Stream.ofNullable(value.path()))
                .toList());
    for (int i = 0; i < formulas.computed().size(); i++) {
      Formulas.Computed one = formulas.computed().get(i);
      Traits traits = one.formula().traits();
      List<Pointer> divisors =
          traits.divisors().stream()
              .filter(path -> !CONVERSION.matcher(path.text()).find())
              .toList();
      if (summed.get(i) && readsPayload(formulas, divisors)) {
        warnings.add(
            new Warning(
                "ratio-per-entry",
                "computed." + one.name() + ": this ratio is computed and added up" + OVER_TOTALS));
      } else if (traits.dividesBySum()) {
        warnings.add(
            new Warning(
                "ratio-per-entry",
                "computed."
                    + one.name()
                    + ": sum reads only one entry, so this ratio is computed"
                    + OVER_TOTALS));
      }
    }
    warnings.addAll(TimeRules.warnings(view));
    return warnings;
  }

  /**
   * Warns of comparisons in one formula that are never true, or that mistake a text for a time.
   *
   * @param blankIsNull selects the names whose blank texts are read as null
   */
  public static List<Warning> ofComparisons(
      String place, Formula formula, Predicate<Pointer> blankIsNull) {
    return Stream.concat(
            formula.traits().neverTrue(blankIsNull).stream()
                .map(text -> new Warning("comparison-never-true", place + ": " + text)),
            formula.traits().unreadableTimes().stream()
                .map(text -> new Warning("text-is-no-time", place + ": " + text)))
        .toList();
  }

  private static boolean readsPayload(Formulas formulas, List<Pointer> paths) {
    Stream<Pointer> indirect =
        formulas.needs(paths).stream()
            .boxed()
            .flatMap(index -> formulas.computed().get(index).formula().paths().stream());
    return Stream.concat(paths.stream(), indirect).anyMatch(path -> path.root() == Pointer.PAYLOAD);
  }
}
