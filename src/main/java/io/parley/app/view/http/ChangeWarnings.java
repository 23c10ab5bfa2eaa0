package io.parley.app.view.http;

import io.parley.app.view.Trial;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.formula.Formula;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.regex.Pattern;

/** The warnings that a change of a definition gets once, besides those of the view's status. */
final class ChangeWarnings {
  private static final Pattern NEGATION = Pattern.compile("(?i)<>|!=|\\bnot\\b");

  private ChangeWarnings() {}

  /** All warnings of a change. This may block while it reads the latest entries. */
  static List<Warning> of(Redefinition change, DryRun.Latest latest) {
    return ofAbsentValues(change.next(), latest);
  }

  /**
   * Warns if a filter such as {@code a <> 'x'} also skips recent entries that have no {@code a},
   * which is rarely meant.
   */
  private static List<Warning> ofAbsentValues(ViewDefinition view, DryRun.Latest latest) {
    Formula filter = view.formulas().filter();
    if (filter == null || !NEGATION.matcher(filter.text()).find()) {
      return List.of();
    }
    try {
      return Trial.warnings(view, DryRun.sample(view, latest, 0)).stream()
          .filter(one -> one.code().equals(Trial.SKIPS_ABSENT))
          .toList();
    } catch (RuntimeException e) {
      // A view must be definable while the archive is down.
      return List.of(
          new Warning(
              "filter-not-tried",
              "filter: the latest entries cannot be read now, so it is unknown whether it skips some because a value is absent. Try a dry run later"));
    }
  }
}
