package io.parley.app.load.table;

import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Applies to a table's records what only a workbook knows about its cells: unsaved formulas, merged
 * cells, errors, and values that are numbers or dates already.
 */
final class TypedCells {
  private final Header header;
  private final TableOptions options;
  private final Consumer<Problem> warnings;

  /**
   * The columns whose current cell needs no conversion. An empty cell leaves its column as it was,
   * because it may be filled from above.
   */
  final Set<String> typed = new HashSet<>();

  TypedCells(Header header, TableOptions options, Consumer<Problem> warnings) {
    this.header = header;
    this.options = options;
    this.warnings = warnings;
  }

  /** The columns to look at: those that are stored. There are none for CSV. */
  private int[] columns(Row row) {
    return IntStream.range(0, row.typed().size()).filter(header.kept()::has).toArray();
  }

  /** Refuses a formula that was saved without its result. */
  void requireResults(Row row) {
    for (int column : columns(row)) {
      String name = header.names().cell(column);
      Cell.Type type = row.typed().get(column).type();
      if ((type == Cell.Type.UNSAVED || type == Cell.Type.DOUBTFUL_ZERO)
          && options.optionFor(name) != Option.VERBATIM) {
        String cause =
            row.has(column)
                ? "all its formulas were saved as 0, probably by a program that does not calculate them"
                : "its formula was saved without a result";
        Problem problem =
            row.problem(
                    "%s: %s. Recalculate the workbook in a spreadsheet program, and save it. If it was loaded before, take that back with --undo. To load the cells as they are, add --verbatim '%s'"
                        .formatted(name, cause, name))
                .in(name)
                .or("Load the cells as they are", Option.VERBATIM, List.of(name));
        if (type == Cell.Type.UNSAVED) {
          throw new CsvException(row, problem);
        }
        warnings.accept(problem);
      }
    }
  }

  /** Gives a merged cell's value to each of its rows, unless it would then count several times. */
  void apply(Row row, Map<String, String> record, FillDown fillDown) {
    for (int column : columns(row)) {
      String name = header.names().cell(column);
      Cell cell = row.typed().get(column);
      Option option = options.optionFor(name);
      if (row.isMerged(column)
          && (!cell.isAmount() || option == Option.DATE || fillDown.fills(name))) {
        record.put(name, cell.text());
      } else if (row.isMerged(column)) {
        warnings.accept(
            row.problem(
                    "%s: only the first row of a merged number gets it, so that an amount counts once. If it is no amount, add --fill-down '%s'"
                        .formatted(name, name))
                .in(name)
                .or("Give it to each row", Option.FILL_DOWN, List.of(name)));
      } else if (cell.role() == Cell.Role.ADDITION && cell.isAmount()) {
        warnings.accept(
            row.problem(
                    name
                        + ": it adds up other rows, and is loaded as a record. If it is a total, label it Total")
                .in(name));
      } else if (cell.type() == Cell.Type.ERROR && option == null) {
        warnings.accept(
            row.problem(
                    "%s: the error %s is stored as text. To store a value, mend the formula in the workbook"
                        .formatted(name, cell.text()))
                .in(name));
      }
      if (option != null
          && cell.type() == (option == Option.DATE ? Cell.Type.DATE : Cell.Type.NUMBER)) {
        typed.add(name);
      } else if (!cell.text().isEmpty()) {
        typed.remove(name);
      }
    }
  }
}
