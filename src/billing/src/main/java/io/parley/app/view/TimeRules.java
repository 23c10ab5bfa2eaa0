package io.parley.app.view;

import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.Traits;
import io.parley.json.Pointer;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the definitions for which the {@link ViewDefinition#TIME_RULES} make a difference. Under
 * those rules, formulas compare times as times, where earlier rules compare them as texts. This
 * class decides which new views need them, and warns old views that lack them.
 */
public final class TimeRules {
  /** The code of the warning that a view's rules compare times as texts. */
  public static final String COMPARED_AS_TEXTS = "times-compared-as-texts";

  /** What to do about any of these warnings. */
  public static final String ADVICE =
      "Define the view with \"rules\":4, and with --from if it has statements";

  private TimeRules() {}

  /** Whether the time rules may read some entry differently from the rules before them. */
  public static boolean affect(ViewDefinition view) {
    return traits(view).anyMatch(one -> one.parsesTimes() || !one.timeComparisons().isEmpty())
        || roundedTexts(view).findAny().isPresent();
  }

  /**
   * Whether a formula evidently compares times, although the view's rules compare them as texts.
   */
  public static boolean areMissed(ViewDefinition view) {
    return view.rules() < ViewDefinition.TIME_RULES
        && traits(view)
            .flatMap(one -> one.timeComparisons().stream())
            .anyMatch(Traits.TimeComparison::evident);
  }

  /** Whether the time rules may give an entry another time, and so another period. */
  static boolean mayMoveEntries(ViewDefinition view) {
    Formulas formulas = view.formulas();
    return formulas.needs(Stream.ofNullable(view.time()).toList()).stream()
        .mapToObj(formulas.computed()::get)
        .anyMatch(one -> !one.formula().traits().timeComparisons().isEmpty());
  }

  /**
   * What a view gets wrong without the time rules. Each warning begins with its place in the
   * definition.
   */
  public static List<Warning> warnings(ViewDefinition view) {
    if (view.rules() >= ViewDefinition.TIME_RULES) {
      return List.of();
    }
    List<Warning> warnings = new ArrayList<>();
    Set<String> numbers = numbers(view);
    view.formulas()
        .byPlace()
        .forEach(
            (place, formula) -> {
              if (formula.traits().timeComparisons().stream()
                  .anyMatch(one -> isLikely(view, one, numbers))) {
                warnings.add(
                    new Warning(
                        COMPARED_AS_TEXTS,
                        "%s: this view's rules compare times as texts, which is wrong for times with different spellings or offsets. %s"
                            .formatted(place, ADVICE)));
              }
            });
    if (view.rules() == ViewDefinition.CANONICAL_RULES) {
      roundedTexts(view)
          .forEach(
              name ->
                  warnings.add(
                      new Warning(
                          "round-drops-zeros",
                          "computed.%s: as a text, this view's rules give 1.50 as 1.5. %s"
                              .formatted(name, ADVICE))));
    }
    return Collections.unmodifiableList(warnings);
  }

  /** For a view that has rejected entries, a warning if the lack of the time rules may be why. */
  public static List<Warning> ofRejections(ViewDefinition view) {
    return view.rules() < ViewDefinition.TIME_RULES && traits(view).anyMatch(Traits::parsesTimes)
        ? List.of(
            new Warning(
                "time-spellings-rejected",
                "rules: this view's formulas read fewer spellings of a time than its \"time\" does, and no Unix time, which may be why entries are rejected. "
                    + ADVICE))
        : List.of();
  }

  /**
   * Whether a comparison is probably of times. One with {@code <} or {@code >} is suspect even
   * without evidence, unless the view uses one of its names as a number.
   */
  private static boolean isLikely(
      ViewDefinition view, Traits.TimeComparison comparison, Set<String> numbers) {
    Formulas formulas = view.formulas();
    List<Pointer> paths = comparison.paths();
    return comparison.evident()
        || formulas.needs(paths).stream()
            .anyMatch(index -> formulas.computed().get(index).formula().zone() != null)
        || (comparison.orders()
            && paths.stream().map(TimeRules::idOf).noneMatch(numbers::contains));
  }

  private static Set<String> numbers(ViewDefinition view) {
    Stream<Pointer> measured =
        view.values().stream()
            .filter(value -> value.kind().readsNumbers())
            .flatMap(value -> Stream.ofNullable(value.path()));
    return Stream.concat(measured, traits(view).flatMap(one -> one.numbers().stream()))
        .map(TimeRules::idOf)
        .collect(Collectors.toSet());
  }

  /** Identifies a path, whether it is written as a JSON Pointer or as a name in a formula. */
  private static String idOf(Pointer path) {
    return path.root() + " " + path.tokens();
  }

  /** The names of the computed values that end in {@code round} and are read as texts. */
  private static Stream<String> roundedTexts(ViewDefinition view) {
    return Stream.of(
            Stream.ofNullable(view.key()),
            view.fields().stream().map(ViewDefinition.Field::path),
            view.values().stream()
                .filter(value -> value.kind() == Measure.Kind.UNIQUE)
                .flatMap(value -> Stream.ofNullable(value.path())),
            traits(view).flatMap(one -> one.texts().stream()))
        .flatMap(paths -> paths)
        .filter(path -> path.root() != Pointer.PAYLOAD)
        .map(path -> view.formulas().computed().get(path.root()))
        .filter(one -> one.formula().rounds())
        .map(Formulas.Computed::name)
        .distinct();
  }

  private static Stream<Traits> traits(ViewDefinition view) {
    return view.formulas().byPlace().values().stream().map(Formula::traits);
  }
}
