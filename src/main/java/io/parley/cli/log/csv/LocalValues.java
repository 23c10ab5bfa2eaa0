package io.parley.cli.log.csv;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Refuses numbers and dates in a local spelling that the user has not named. Views would reject or
 * misread them, and an entry cannot be changed afterwards.
 */
final class LocalValues {
  /** Saves the other tests for most values. */
  private static final Pattern USUAL = Pattern.compile("-?\\d*+(?:\\.\\d\\d?)?|\\d{4}-\\d.*");

  private static final Pattern DATE =
      Pattern.compile(
          "(\\d\\d?[./-] ?\\d\\d?[./-] ?\\d{4}|\\d\\d?/\\d\\d?/\\d\\d|\\d\\d[.-]\\d\\d[.-]\\d\\d)(,? .*)?");

  /** Blanks between groups count only before a fraction, since telephone numbers have them too. */
  private static final Pattern LOCAL_MARK =
      Pattern.compile("[,(\u2212'\u2019\\p{Sc}]|-$|\\h\\d{3}\\.");

  private static final Pattern THOUSANDS_OR_FRACTION = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}");
  private static final Pattern FRACTION = Pattern.compile("-?\\d+\\.\\d+");

  /**
   * A column that is not mostly text.
   *
   * @param unclearPoint whether 1.234 could mean 1234
   */
  private record Column(int index, String name, boolean unclearPoint) {}

  private final List<Column> columns = new ArrayList<>();

  LocalValues(Row names, Set<String> named, char separator, List<Row> sample) {
    for (int index : names.filled().toArray()) {
      List<String> cells =
          sample.stream().filter(row -> row.has(index)).map(row -> row.cell(index)).toList();
      boolean text = 2 * cells.stream().filter(Row::isNumberOrDate).count() < cells.size();
      if (!text && !named.contains(names.cell(index))) {
        // Spreadsheets write semicolons where the comma is the decimal mark.
        boolean unclear = separator == ';' && cells.stream().noneMatch(LocalValues::isFraction);
        columns.add(new Column(index, names.cell(index), unclear));
      }
    }
  }

  private static boolean isFraction(String cell) {
    return FRACTION.matcher(cell).matches() && !THOUSANDS_OR_FRACTION.matcher(cell).matches();
  }

  void check(Row row) {
    List<String> faults = new ArrayList<>();
    for (Column column : columns) {
      String cell = row.cell(column.index);
      String advice = USUAL.matcher(cell).matches() ? "" : advice(column, cell);
      if (!advice.isEmpty()) {
        faults.add(
            "%s: got %s, want its format (%s)".formatted(column.name, Row.shown(cell), advice));
      }
    }
    if (!faults.isEmpty()) {
      throw new CsvException(
          row, String.join("; ", faults) + ". To keep a column as it is, name it with --verbatim");
    }
  }

  /** Empty if the cell leaves no doubt. */
  private static String advice(Column column, String cell) {
    if (DATE.matcher(cell).matches() || Row.isDateWithMonthName(cell)) {
      return "--date '%s=PATTERN', with a pattern such as dd.MM.yyyy, d MMM yyyy or M/d/yy H:mm (h:mm a for AM and PM)"
          .formatted(column.name);
    }
    if (!LOCAL_MARK.matcher(cell).find()
        && !(column.unclearPoint && THOUSANDS_OR_FRACTION.matcher(cell).matches())) {
      return "";
    }
    List<String> options = new ArrayList<>();
    for (DecimalMark mark : DecimalMark.values()) {
      if (mark.reads(cell)) {
        options.add("%s '%s'".formatted(mark.option, column.name));
      }
    }
    return String.join(" or ", options);
  }
}
