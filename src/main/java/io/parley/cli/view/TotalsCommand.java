package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.DashedValue;
import io.parley.cli.view.column.ValueColumn;
import io.parley.cli.view.column.WindowColumn;
import java.util.ArrayList;
import java.util.List;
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
      description = "Only these values (default: all).")
  List<String> values = new ArrayList<>();

  @Option(
      names = "--sort",
      paramLabel = "NAMES",
      parameterConsumer = DashedValue.class,
      description =
          "Sort by values, names in --by, or start. A minus sign puts the largest first, so --sort -revenue -n 10 gives the top ten.")
  @Nullable String sort;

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
    selection.addTo(query);
  }

  private static List<String> names(List<String> given) {
    return given.stream().map(String::strip).distinct().toList();
  }

  @Override
  Layout layout(Fields definition) {
    List<String> groups = names(by);
    List<ValueColumn> shown =
        values.isEmpty() ? ValueColumn.all(definition) : ValueColumn.of(definition, names(values));
    WindowColumn windows = window == null ? null : new WindowColumn(window, definition);
    List<String> headings = new ArrayList<>();
    if (windows != null) {
      headings.add(windows.heading());
    }
    groups.forEach(group -> headings.add(EntryColumns.heading(group)));
    shown.forEach(value -> headings.add(value.heading()));
    return new Layout(
        headings.toArray(String[]::new),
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
