package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The names of a table's columns. It numbers repeated names, notes the columns to leave out, and
 * turns each row into a record, unless the row's cells do not fit.
 */
final class Header {
  private static final String RENAME =
      "Change the header, or give all names with --columns and --header-line ";

  final Set<String> leftOut = new HashSet<>();
  private final List<Problem> renamed = new ArrayList<>();
  private final Row names;
  private final Row kept;
  private final @Nullable Row written;
  private final char separator;
  private final boolean shortRows;

  /** The most cells that a row may have, including empty ones at its end. */
  private final int maxCells;

  /**
   * Takes the names from {@code --columns} or from the file, and refuses names that clash.
   *
   * @param written the file's header, if it has one
   * @param sample the first records
   */
  Header(@Nullable Row written, char separator, TableOptions options, List<Row> sample) {
    List<String> given =
        written == null || !options.columns.isEmpty() ? options.columns : written.cells();
    List<String> stripped =
        given.stream().map(name -> name.replaceAll("^[\\h\\s]+|[\\h\\s]+$", "")).toList();
    this.names =
        new Row(
            written == null ? 1 : written.line(),
            options.columns.isEmpty() ? numbered(stripped) : stripped,
            written != null && written.unterminated());
    this.written = written;
    this.separator = separator;
    this.shortRows = options.given.has(Option.SHORT_ROWS);
    // Some exporters end every record with a separator, which gives a harmless empty cell beyond
    // the header. If only some records have one, a value has a separator without quotes, and has
    // shifted the cells after it. So the shortest sampled record sets the limit. Rows with a single
    // value, and an unfinished row beside others, are no evidence.
    int shortest =
        sample.stream()
            .filter(row -> row.filled().count() > 1 && (!row.unterminated() || sample.size() == 1))
            .mapToInt(row -> row.cells().size())
            .min()
            .orElse(0);
    this.maxCells =
        Math.max(Math.max(given.size(), written == null ? 0 : written.cells().size()), shortest);
    for (String named : options.given.list(Option.LEAVE_OUT)) {
      for (String name : ColumnNames.split(named, columns())) {
        List<String> found =
            columns().contains(name) ? List.of(name) : ColumnNames.alike(name, columns());
        if (found.isEmpty() && !names.unterminated() && !options.given.mayLack(named)) {
          throw new LoadException(ColumnNames.noSuchColumn(Option.LEAVE_OUT, name, columns()));
        }
        leftOut.addAll(found);
      }
    }
    for (int column = 0; column < stripped.size(); column++) {
      String name = names.cell(column);
      if (leftOut.contains(stripped.get(column))) {
        // Either column of that name may be the one that must not be stored.
        leftOut.add(name);
      } else if (!name.equals(stripped.get(column)) && !leftOut.contains(name)) {
        renamed.add(
            names
                .problem(
                    "the name %s is repeated, so column %s is named %s"
                        .formatted(
                            JsonText.shown(stripped.get(column)), column + 1, JsonText.shown(name)))
                .in(name));
      }
    }
    this.kept =
        new Row(
            names.line(),
            names.cells().stream().map(name -> leftOut.contains(name) ? "" : name).toList(),
            false);
    if (kept.width() == 0 && !leftOut.isEmpty() && !names.unterminated()) {
      throw new LoadException(
          "--leave-out names all columns, so nothing would be stored; keep at least one");
    }
    Set<String> seen = new HashSet<>();
    for (String name : columns()) {
      if (!seen.add(name) && !leftOut.contains(name)) {
        throw new CsvException(
            names,
            "got the column %s twice, want different names. %s"
                .formatted(JsonText.shown(name), RENAME + names.line()));
      }
    }
  }

  /** Gives a repeated name the first free number from 2 on. Stored entries depend on it. */
  private static List<String> numbered(List<String> names) {
    Set<String> used = new HashSet<>();
    names.forEach(name -> used.add(ColumnNames.folded(name)));
    Map<String, Integer> numbers = new HashMap<>();
    List<String> distinct = new ArrayList<>();
    for (String name : names) {
      String free = name;
      if (!name.isBlank() && numbers.putIfAbsent(name, 1) != null) {
        do {
          free = name + " " + numbers.merge(name, 1, Integer::sum);
        } while (!used.add(ColumnNames.folded(free)));
      }
      distinct.add(free);
    }
    return distinct;
  }

  /** Tells which columns were renamed. */
  void warn(Consumer<Problem> warnings) {
    renamed.forEach(warnings);
  }

  /** Its names, with an empty one for each column that must stay empty. */
  Row names() {
    return names;
  }

  /** The same, with an empty name for each column that is left out. */
  Row kept() {
    return kept;
  }

  List<String> columns() {
    return names.filled().mapToObj(names::cell).toList();
  }

  /**
   * Whether the row is the header again, as in a file that was joined from several. With a single
   * column, an equal row could be a record, and so does not count.
   */
  boolean isRepeatedBy(Row row) {
    Row own = written == null ? names : written;
    return own.width() > 1
        && row.cell(0).equals(own.cell(0))
        && row.cells().subList(0, row.width()).equals(own.cells().subList(0, own.width()));
  }

  /** A member for each named column. */
  Map<String, String> record(Row row) {
    int cells = row.cells().size();
    if (cells > maxCells) {
      throw new CsvException(row, misfit(row, "Put a value that has the separator in quotes"));
    }
    if (cells < names.width() && !shortRows) {
      throw new CsvException(
          row,
          misfit(row, "If the missing cells are the last ones, and empty, add --short-rows")
              .or("The missing cells are empty", Option.SHORT_ROWS, true));
    }
    Map<String, String> record = new LinkedHashMap<>();
    for (int column = 0; column < Math.max(cells, names.width()); column++) {
      if (names.has(column)) {
        record.put(names.cell(column), row.cell(column));
      } else if (row.has(column)) {
        throw new CsvException(
            row,
            "got %s in column %s, which has no name in %s. %s"
                .formatted(
                    JsonText.shown(row.cell(column)),
                    column + 1,
                    origin(),
                    written == null ? "Add one" : RENAME + names.line()));
      }
    }
    return record;
  }

  private Problem misfit(Row row, String advice) {
    return row.problem(
        "got %s %s, want %s as in %s. %s. If the table was misread, give --header-line or --separator (now %s)"
            .formatted(
                row.cells().size(),
                row.cells().size() == 1 ? "cell" : "cells",
                names.width(),
                origin(),
                advice,
                Layout.name(separator)));
  }

  private String origin() {
    return written == null ? "--columns" : "the header on line " + names.line();
  }
}
