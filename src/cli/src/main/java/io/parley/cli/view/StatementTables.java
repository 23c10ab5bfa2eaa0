package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import io.parley.cli.view.column.ValueColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Periods and statements as people read them. */
final class StatementTables {
  /**
   * Finds the signs of a formula that may name a customer: a choice, or a comparison with a quoted
   * text, as in {@code case when customer = 'acme' then 0.8 else 1 end}.
   */
  private static final Pattern SELECTIVE =
      Pattern.compile("(?i)\\b(case|nullif)\\b|([=>]|\\b(in|i?like|from))[\\s(]*'");

  private StatementTables() {}

  static Table periods(List<Fields> periods) {
    Table table =
        new Table(
            "PERIOD",
            "STATE",
            ">BILLED",
            ">UNBILLED",
            ">REJECTED",
            "STATEMENTS",
            "DUE",
            "WAITS FOR");
    for (Fields period : periods) {
      table.row(
          period.text("period"),
          period.text("state") + (period.flag("overdue") ? ", overdue" : ""),
          Units.number(period.number("billed")),
          Units.number(period.number("unbilled")) + withCredits(period),
          Units.number(period.number("rejected")),
          period.objects("statements").stream()
              .map(one -> one.text("number") + " " + one.text("status"))
              .collect(Collectors.joining(", ")),
          period.has("due") ? Units.time(period.text("due")) : "",
          awaitsRequest(period) ? "parley close" : nodes(period));
    }
    return table;
  }

  /** Says how many of a period's unbilled entries are credits, if any are. */
  static String withCredits(Fields period) {
    long credits = period.number("credits");
    return credits == 0 ? "" : " (%s to credit)".formatted(Units.number(credits));
  }

  static boolean isExcluded(Fields period) {
    return period.text("state").equals("excluded");
  }

  static String exclusion(String period) {
    return "%s is before the view's first period (\"since\"), so it gets no statement"
        .formatted(period);
  }

  /**
   * Whether only {@code parley close} is missing: no node or site is awaited, and the period is not
   * due to close by itself.
   */
  private static boolean awaitsRequest(Fields period) {
    return period.text("state").equals("waiting")
        && !period.has("due")
        && period.texts("missing").isEmpty();
  }

  /** The nodes and sites that have not reported. */
  static String nodes(Fields about) {
    return about.texts("missing").stream()
        .map(
            node ->
                node.equals("*")
                    ? "nodes that were never met"
                    : node.replaceFirst("^site:", "site "))
        .collect(Collectors.joining(", "));
  }

  static String title(Fields statement) {
    long credited = statement.number("credited");
    long keys = statement.number("keys");
    return "statement %s of %s (%s): %s, %s %s"
        .formatted(
            statement.text("number"),
            statement.text("period"),
            statement.text("status"),
            Units.entries(statement.number("entries"))
                + (credited == 0 ? "" : ", %s credited".formatted(Units.number(credited))),
            Units.number(keys),
            keys == 1 ? "key" : "keys");
  }

  /** The warning for a customer's file with this definition, if it may tell of other customers. */
  static Optional<String> disclosure(Fields definition) {
    Fields computed = definition.object("computed");
    return Stream.concat(
            computed.json().keySet().stream()
                .filter(name -> SELECTIVE.matcher(computed.text(name)).find()),
            Stream.of("filter").filter(name -> SELECTIVE.matcher(definition.text(name)).find()))
        .reduce((some, next) -> some + ", " + next)
        .map(
            names ->
                "the file has formulas that may show other customers' names or prices (%s); --totals-only leaves them out"
                    .formatted(names));
  }

  /**
   * Returns the totals over all keys as one line of text, with their units. A {@code latest} value
   * is left out, because it is one entry's value and no total.
   */
  static String values(Fields values, Fields definition) {
    return ValueColumn.of(definition, values.json().keySet()).stream()
        .filter(one -> values.has(one.name()) && !one.measure().has("latest"))
        .map(
            one ->
                String.join(
                        " ",
                        one.name(),
                        one.cell(values.text(one.name())),
                        one.measure().text("unit"))
                    .strip())
        .collect(Collectors.joining(", "));
  }

  /**
   * The table of a statement's lines. {@code groups} has the names to split by, and begins with
   * key.
   */
  static Table lines(List<Fields> items, List<String> groups, Fields definition) {
    List<ValueColumn> values = ValueColumn.all(definition);
    List<String> headings = new ArrayList<>();
    groups.forEach(group -> headings.add(EntryColumns.heading(group)));
    values.forEach(value -> headings.add(value.heading()));
    boolean credits = items.stream().anyMatch(item -> item.number("credited") > 0);
    if (credits) {
      headings.addAll(List.of(">BILLED", ">CREDITED"));
    }
    Table table = new Table(headings.toArray(String[]::new));
    for (Fields item : items) {
      List<String> cells = new ArrayList<>(TotalsCommand.cells(item, groups, values));
      if (credits) {
        cells.add(Units.number(item.number("entries")));
        cells.add(Units.number(item.number("credited")));
      }
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }
}
