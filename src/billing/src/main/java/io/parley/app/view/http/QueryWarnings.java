package io.parley.app.view.http;

import io.parley.app.view.EventTime;
import io.parley.app.view.FormulaWarnings;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Filter;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.words.Words;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Says why the result of a query may not be what its caller meant. */
final class QueryWarnings {
  private QueryWarnings() {}

  static List<Warning> of(
      ViewDefinition view, Selection selection, ViewReader rows, ResultPage<?> page) {
    List<Warning> warnings = new ArrayList<>();
    if (!rows.isRightBefore(selection.to())) {
      warnings.add(
          new Warning(
              "view-changing",
              "the view is still reading its changed periods, so they mix the old and the new definition"));
    }
    if (page.items().isEmpty() && page.next() == null) {
      new TreeMap<>(selection.fields())
          .forEach(
              (index, value) ->
                  hint(view, view.fields().get(index).name(), value).ifPresent(warnings::add));
      Optional.ofNullable(selection.key())
          .flatMap(key -> view.key() == null ? pattern("key", key) : hint(view, "key", key))
          .ifPresent(warnings::add);
    }
    Words words = selection.words();
    if (words != null && words.hasNegativeNumber() && words.phrases().size() > 1) {
      warnings.add(
          new Warning(
              "minus-before-digit",
              "q: a minus sign before a digit excludes nothing. To exclude a number, write -\"404\""));
    }
    if (words != null
        && page.items().isEmpty()
        && words.phrases().stream().anyMatch(Words.Phrase::excluded)) {
      warnings.add(
          new Warning(
              "minus-excludes-word",
              "q: a minus sign excludes its word. To search for that word, write it as in \"-rf\""));
    }
    Filter filter = selection.filter();
    if (filter != null) {
      // The expression finds a pattern of like that has a * before any %.
      if (page.items().isEmpty()
          && filter.formula().text().matches("(?is).*like\\s*+'[^'%]*\\*.*")) {
        warnings.add(
            new Warning(
                "like-with-asterisk",
                "filter: nothing was found. In a pattern of like, % stands for any text, and * only for itself"));
      }
      // A test for '' is never true only where blank texts are read as null. The lenient rules do
      // that for fields, values (the roots below Filter.KEY) and a key from the payload. The
      // strict rules keep blank texts, and so does an entry's own key.
      boolean lenient =
          Versions.byRange(view).values().stream()
              .allMatch(one -> one.rules() != ViewDefinition.STRICT_RULES);
      warnings.addAll(
          FormulaWarnings.ofComparisons(
              "filter",
              filter.formula(),
              name ->
                  lenient
                      && (name.root() < Filter.KEY
                          || (name.root() == Filter.KEY && view.key() != null))));
      for (int index : filter.fields()) {
        if (rows.hasShortened(selection, index)) {
          warnings.add(
              new Warning(
                  "field-shortened",
                  "filter: some texts of %s have more than %s characters, and it sees only their beginning"
                      .formatted(view.fields().get(index).name(), ViewLimits.TEXT_CHARS)));
        }
      }
    }
    return warnings;
  }

  /**
   * Warns if {@code previous} compares a partial window with a whole one, which looks like a drop.
   */
  static List<Warning> ofComparison(ViewDefinition view, TotalsQuery query) {
    Window window = query.window();
    long to = query.selection().to();
    return window != null
            && query.derivation().lookback() > 0
            && to != EventTime.MAX
            && view.start(window, to) != to
        ? List.of(
            new Warning(
                "previous-window-partial",
                "previous: the range has only a part of its last %s, but the whole one before it"
                    .formatted(window.label())))
        : List.of();
  }

  /**
   * Guesses why a wanted value has matched nothing: the view spells that number differently, or it
   * was meant as a pattern.
   */
  private static Optional<Warning> hint(ViewDefinition view, String name, String value) {
    return view.numberReadAs(value)
        .map(
            text ->
                new Warning(
                    "number-spelling",
                    "%s: nothing has exactly this value. The view reads such a number as %s"
                        .formatted(name, text)))
        .or(() -> pattern(name, value));
  }

  private static Optional<Warning> pattern(String name, String value) {
    return value.contains("*") || value.contains("%")
        ? Optional.of(
            new Warning(
                "value-is-no-pattern",
                "%s: nothing has exactly this value. To match a pattern, use the filter %s like '%s'"
                    .formatted(
                        name,
                        Formula.nameOf(List.of(name)),
                        value.replace('*', '%').replace("'", "''"))))
        : Optional.empty();
  }
}
