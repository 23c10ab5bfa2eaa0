package io.parley.cli.support;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Aligned columns. An empty cell shows a dash. */
public final class Table {
  private final List<List<String>> rows = new ArrayList<>();
  private final List<String> headings;
  private int[] widths = {};

  /** A heading that starts with {@code >} aligns its column to the right. There may be none. */
  public Table(String... headings) {
    this.headings = List.of(headings);
    if (headings.length > 0) {
      rows.add(
          Stream.of(headings).map(one -> Terminal.escaped(one.replaceFirst("^>", ""))).toList());
    }
  }

  public void row(String... cells) {
    rows.add(Stream.of(cells).map(cell -> cell.isEmpty() ? "-" : Terminal.escaped(cell)).toList());
  }

  /** Adds a named fact, unless it is empty. */
  public void rowIfAny(String name, String value) {
    if (!value.isEmpty()) {
      row(name, value);
    }
  }

  public void print(Terminal terminal) {
    lines(terminal::print);
  }

  /** Prints it on standard error, for a table that is not the command's result. */
  public void report(Terminal terminal) {
    lines(terminal::error);
  }

  /** Prints the rows that were added since the last call. Later ones can only widen a column. */
  public void flush(Terminal terminal) {
    lines(terminal::text);
    rows.clear();
  }

  private void lines(Consumer<String> out) {
    for (List<String> row : rows) {
      widths = Arrays.copyOf(widths, Math.max(widths.length, row.size()));
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : rows) {
      StringJoiner line = new StringJoiner("  ");
      for (int i = 0; i < row.size(); i++) {
        String padding = " ".repeat(widths[i] - row.get(i).length());
        boolean right = i < headings.size() && headings.get(i).startsWith(">");
        line.add(right ? padding + row.get(i) : row.get(i) + padding);
      }
      out.accept(line.toString().stripTrailing());
    }
  }
}
