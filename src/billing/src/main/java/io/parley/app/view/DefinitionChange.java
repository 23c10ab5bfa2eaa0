package io.parley.app.view;

import io.parley.app.view.formula.Formula;
import io.parley.json.Pointer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which entries a new definition of a view may read differently. The index reads only these again,
 * instead of being built from nothing.
 *
 * @param from the start of the first period that changes; {@code Long.MAX_VALUE} if none does
 */
public record DefinitionChange(long from, Reach reach) {

  /** The entries that must be read again. Each constant includes those before it. */
  public enum Reach {
    /** Those that have a row in the changed periods. */
    ROWS,
    /** Also those of the changed periods that were skipped. */
    SKIPPED,
    /** All, because an entry may now belong to another period. */
    LOG
  }

  /** Empty if all periods change, or if one index cannot hold the rows of both definitions. */
  public static Optional<DefinitionChange> between(ViewDefinition before, ViewDefinition after) {
    if (after.period() == null
        || !Versions.canFollow(before, after)
        || !at(before, "").hasMeaningOf(at(after, ""))) {
      return Optional.empty();
    }
    // The two can begin to differ only where a version of one of them begins, so only those
    // periods are compared.
    List<String> changed =
        Stream.of(before, after)
            .flatMap(view -> Versions.byRange(view).keySet().stream())
            .map(PeriodRange::from)
            .filter(period -> !at(before, period).hasMeaningOf(at(after, period)))
            .sorted()
            .toList();
    if (changed.isEmpty()) {
      return Optional.of(new DefinitionChange(Long.MAX_VALUE, Reach.ROWS));
    }
    boolean skipsAlike =
        changed.stream()
            .allMatch(period -> selection(at(before, period)).equals(selection(at(after, period))));
    Reach reach = skipsAlike ? Reach.ROWS : Reach.SKIPPED;
    return Optional.of(
        new DefinitionChange(
            after.periodNamed(changed.get(0)).start(),
            dating(before).equals(dating(after)) ? reach : Reach.LOG));
  }

  /** The version that applies to a period. The name "" sorts first, and so gives the oldest one. */
  private static ViewDefinition at(ViewDefinition view, String period) {
    return Versions.get(view, Versions.indexAt(view, period));
  }

  /** The parts of a definition that decide whether an entry is skipped, for comparison only. */
  static List<?> selection(ViewDefinition view) {
    Formula filter = view.formulas().filter();
    return List.of(
        conditions(view),
        Optional.ofNullable(filter),
        Stream.ofNullable(filter)
            .flatMap(one -> one.paths().stream())
            .map(view.formulas()::sourceOf)
            .toList());
  }

  /** The rules and the {@code where} with the formulas that it reads, for comparison only. */
  private static List<?> conditions(ViewDefinition view) {
    return List.of(
        view.rules(),
        view.where().stream()
            .map(one -> List.of(view.formulas().sourceOf(one.path()), one.anyOf()))
            .toList());
  }

  /**
   * The parts of a definition that decide whether an entry's time can be read, for comparison only.
   * The latest version finds the period of every entry, so a change here can move entries of any
   * period. An entry whose time is not read belongs to the period of its append. That also happens
   * if a formula in {@code where} fails, because the conditions are tested first.
   */
  private static Object dating(ViewDefinition view) {
    Pointer time = view.time();
    if (time == null) {
      return List.of();
    }
    if (view.where().stream().anyMatch(one -> one.path().root() != Pointer.PAYLOAD)) {
      return conditions(view);
    }
    // All rules from the lenient ones on read a time in the payload alike. A computed time can
    // depend on any difference between rules.
    return time.root() == Pointer.PAYLOAD
        ? Math.min(view.rules(), ViewDefinition.LENIENT_RULES)
        : view.rules();
  }
}
