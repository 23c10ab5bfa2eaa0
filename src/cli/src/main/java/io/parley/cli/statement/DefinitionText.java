package io.parley.cli.statement;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.formula.Formula;
import io.parley.json.Pointer;
import io.parley.replica.StreamPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Spells out how a definition turns entries into figures. No check can tell whether a price is the
 * agreed one, so the auditor must read it.
 */
@NullMarked
final class DefinitionText {
  private DefinitionText() {}

  static List<String> lines(ViewDefinition view) {
    List<String> lines = new ArrayList<>();
    add(
        lines,
        "streams",
        view.streams().stream().map(StreamPattern::text).collect(Collectors.joining(", ")));
    for (ViewDefinition.Condition one : view.where()) {
      String texts = one.anyOf().stream().map(Values::quoted).collect(Collectors.joining(" or "));
      add(lines, "only if", one.path().text() + " is " + texts);
    }
    Formula filter = view.formulas().filter();
    if (filter != null) {
      add(lines, "only if", filter.text());
    }
    add(lines, "time", text(view.time(), "when the entry was recorded") + ", in " + view.zone());
    add(lines, "key", text(view.key(), "the entry's own"));
    view.values().forEach(value -> add(lines, "value", text(value)));
    view.formulas()
        .computed()
        .forEach(one -> add(lines, "formula", one.name() + " = " + one.formula().text()));
    return lines;
  }

  private static String text(@Nullable Pointer path, String otherwise) {
    return path == null ? otherwise : path.text();
  }

  private static String text(Measure value) {
    return "%s = %s of %s%s%s"
        .formatted(
            value.name(),
            value.kind().label(),
            text(value.path(), "the entries"),
            value.unit() == null ? "" : ", in " + value.unit(),
            value.optional() ? "; an entry that lacks it adds nothing" : "");
  }

  private static void add(List<String> lines, String label, String text) {
    lines.add("  %-8s %s".formatted(label, text));
  }
}
