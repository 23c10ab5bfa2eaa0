package io.parley.app.load.table;

import io.parley.app.load.option.Problem;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The cells of a title, a header or a record.
 *
 * @param line where it begins
 * @param unterminated whether the text ends within it
 * @param typed the same cells as a workbook has them; empty for CSV
 */
record Row(long line, List<String> cells, boolean unterminated, List<Cell> typed) {
  private static final Pattern NUMBER_OR_DATE =
      Pattern.compile(
          "[-+\u2212(]?(?:\\p{Sc}\\h?-?)?[0-9][-+0-9.,:/'\u2019TZ\\h]*+\\p{Sc}?(?:[AP]M|\\))?");
  private static final Pattern WITH_MONTH_NAME =
      Pattern.compile(
          "(?i)(\\d\\d?[ -]MONTH[ -]\\d\\d(\\d\\d)?|MONTH \\d\\d?, \\d{4})(,? \\d\\d?:[\\d:]+( ?[AP]M)?)?"
              .replace("MONTH", "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*"));

  Row(long line, List<String> cells, boolean unterminated) {
    this(line, cells, unterminated, List.of());
  }

  /** Whether the cell is empty because it is merged with one above, which {@link #typed} has. */
  boolean isMerged(int column) {
    return !has(column) && column < typed.size() && !typed.get(column).text().isEmpty();
  }

  /**
   * Whether a cell has a formula of this role. An addition that gives a date does not count,
   * because it is no total.
   */
  boolean hasFormula(Cell.Role role) {
    return typed.stream()
        .anyMatch(
            cell ->
                cell.role() == role
                    && (role != Cell.Role.ADDITION || cell.type() != Cell.Type.DATE));
  }

  /** Empty beyond the row's end. */
  String cell(int column) {
    return column < cells.size() ? cells.get(column) : "";
  }

  boolean has(int column) {
    return !cell(column).isBlank();
  }

  /** The columns in which it has a value. */
  IntStream filled() {
    return IntStream.range(0, cells.size()).filter(this::has);
  }

  /** The number of cells up to its last value. */
  int width() {
    int width = cells.size();
    while (width > 0 && !has(width - 1)) {
      width--;
    }
    return width;
  }

  /** Whether it has a value in each column in which the other has one. */
  boolean covers(Row other) {
    return other.filled().allMatch(this::has);
  }

  boolean hasNumberOrDate() {
    return cells.stream().anyMatch(Row::isNumberOrDate);
  }

  /** A loose test, for any country's spelling. */
  static boolean isNumberOrDate(String cell) {
    return NUMBER_OR_DATE.matcher(cell).matches() || isDateWithMonthName(cell);
  }

  static boolean isDateWithMonthName(String cell) {
    return WITH_MONTH_NAME.matcher(cell).matches();
  }

  Problem problem(String reason) {
    return Problem.at("line " + line, reason);
  }
}
