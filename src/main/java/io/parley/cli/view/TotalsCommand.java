package io.parley.cli.view;

import io.parley.cli.remote.Fields;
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
      description = "A total for each hour, day, month or year (default: one for all times).")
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

  @Mixin SelectionOptions selection = new SelectionOptions();

  public TotalsCommand() {
    super("totals", PAGE);
  }

  @Override
  void addTo(Query query) {
    query.add("window", window);
    query.addNames("by", names(by));
    query.addNames("values", names(values));
    selection.addTo(query);
  }

  private static List<String> names(List<String> given) {
    return given.stream().map(String::strip).distinct().toList();
  }

  @Override
  Layout layout(Fields definition) {
    List<String> groups = names(by);
    List<String> shown =
        values.isEmpty() ? List.copyOf(definition.object("values").json().keySet()) : names(values);
    List<String> headings = new ArrayList<>();
    if (window != null) {
      headings.add(EntryColumns.heading(window));
    }
    groups.forEach(group -> headings.add(EntryColumns.heading(group)));
    shown.forEach(value -> headings.add(">" + EntryColumns.heading(value)));
    return new Layout(headings.toArray(String[]::new), total -> row(total, groups, shown));
  }

  private String[] row(Fields total, List<String> groups, List<String> shown) {
    List<String> cells = cells(total, groups, shown);
    if (window != null) {
      cells.add(0, label(window, total.text("start")));
    }
    return cells.toArray(String[]::new);
  }

  static List<String> cells(Fields total, List<String> groups, List<String> shown) {
    List<String> cells = new ArrayList<>();
    for (String group : groups) {
      boolean builtIn = List.of("key", "stream", "site").contains(group);
      cells.add((builtIn ? total : total.object("fields")).text(group));
    }
    shown.forEach(value -> cells.add(total.object("values").text(value)));
    return cells;
  }

  /** An hour keeps its offset, because clocks repeat one. */
  private static String label(String unit, String start) {
    return switch (unit) {
      case "year" -> start.replaceFirst("-01-01T00:00.*", "");
      case "month" -> start.replaceFirst("-01T00:00.*", "");
      case "day" -> start.replaceFirst("T00:00.*", "");
      default -> start;
    };
  }
}
