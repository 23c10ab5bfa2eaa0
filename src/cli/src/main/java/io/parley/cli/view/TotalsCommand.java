package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.DashedValue;
import io.parley.cli.support.Table;
import io.parley.cli.view.column.ValueColumn;
import io.parley.cli.view.column.WindowColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the totals of a view. */
@Command(
    name = "totals",
    description = {
      "Prints a view's totals, by time, key, stream, site and fields.",
      "With --json, it prints one object on each line.%n"
    })
public final class TotalsCommand extends QueryCommand {
  /** The most that a node gives. Each page of one window costs it a pass over that window. */
  private static final int PAGE = 10_000;

  @Option(
      names = "--window",
      paramLabel = "UNIT",
      description =
          "A total for each minute, hour, day, week, month, quarter or year (default: one for all times).")
  @Nullable String window;

  @Option(
      names = "--by",
      paramLabel = "NAME",
      split = ",",
      description = "Group by these: key, stream, site, or names of fields.")
  List<String> by = new ArrayList<>();

  @Option(
      names = "--values",
      paramLabel = "NAME",
      split = ",",
      description =
          "Only these values and stored formulas (default: all values, and in a table the stored formulas too).")
  List<String> values = new ArrayList<>();

  @Option(
      names = "--sort",
      paramLabel = "NAMES",
      parameterConsumer = DashedValue.class,
      description =
          "Sort by values, formulas, names in --by, or start. A minus sign puts the largest first, so --sort -revenue -n 10 gives the top ten.")
  @Nullable String sort;

  @Option(
      names = "--derive",
      paramLabel = "NAME=FORMULA",
      description =
          "Add a formula over the totals, as in 'share=round(100 * amount / total(amount), 1)'. With --window, it can also use previous(x) and running(x). It can be repeated.")
  List<String> derive = new ArrayList<>();

  @Option(
      names = "--having",
      paramLabel = "FORMULA",
      description = "Only the totals for which this is true, as in 'amount > 2000'.")
  @Nullable String having;

  /** The view's stored formulas, by name. */
  private final Map<String, Fields> stored = new LinkedHashMap<>();

  @Mixin SelectionOptions selection = new SelectionOptions();

  public TotalsCommand() {
    super("totals", PAGE);
  }

  @Override
  void addTo(Query query) {
    query.add("window", window);
    query.addNames("by", names(by));
    query.addNames("values", names(values));
    query.add("sort", sort);
    derive.forEach(formula -> query.add("derive", formula));
    query.add("having", having);
    selection.addTo(query);
  }

  /**
   * Adds the view's stored formulas to a table for which the user has named no values. JSON and CSV
   * do not get them, because a script's columns must not change when someone stores a formula. A
   * {@code --derive} hides a stored formula of the same name.
   */
  @Override
  void adapt(Query query, Fields view) {
    view.objects("formulas").forEach(one -> stored.put(one.text("name"), one));
    derivedNames().forEach(stored::remove);
    if (stored.isEmpty() || !values.isEmpty() || csv || wantsJson()) {
      return;
    }
    values.addAll(view.object("definition").object("values").json().keySet());
    stored.forEach(
        (column, formula) -> {
          if (formula.has("problem")) {
            warn(formula.text("problem"));
          } else if (window != null || !formula.flag("needsWindow")) {
            values.add(column);
          }
        });
    query.addNames("values", values);
  }

  private List<String> derivedNames() {
    return derive.stream().map(one -> one.split("=", 2)[0].strip()).toList();
  }

  private List<ValueColumn> columns(Fields definition) {
    Fields measures = definition.object("values");
    return Stream.concat(
            (values.isEmpty() ? measures.json().keySet() : names(values)).stream(),
            derivedNames().stream())
        .distinct()
        .map(
            column ->
                new ValueColumn(
                    column,
                    measures.has(column)
                        ? measures.object(column)
                        : stored.getOrDefault(column, Fields.of())))
        .toList();
  }

  private static List<String> names(List<String> given) {
    return given.stream().map(String::strip).distinct().toList();
  }

  @Override
  Layout layout(Fields definition) {
    List<String> groups = names(by);
    List<ValueColumn> shown = columns(definition);
    WindowColumn windows = window == null ? null : new WindowColumn(window, definition);
    List<String> headings = new ArrayList<>();
    if (windows != null) {
      headings.add(windows.heading());
    }
    groups.forEach(group -> headings.add(EntryColumns.heading(group)));
    shown.forEach(value -> headings.add(value.heading()));
    return new Layout(
        new Table(headings.toArray(String[]::new)),
        total -> {
          List<String> cells = cells(total, groups, shown);
          if (windows != null) {
            cells.add(0, windows.cell(total.text("start")));
          }
          return cells.toArray(String[]::new);
        });
  }

  static List<String> cells(Fields total, List<String> groups, List<ValueColumn> shown) {
    List<String> cells = new ArrayList<>();
    for (String group : groups) {
      boolean builtIn = List.of("key", "stream", "site").contains(group);
      cells.add((builtIn ? total : total.object("fields")).text(group));
    }
    shown.forEach(value -> cells.add(value.cell(total.object("values").text(value.name()))));
    return cells;
  }
}
