package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  private static final Pattern NAME_OF_A_DATE =
      Pattern.compile(
          "(?iu).*(dat[eua]|day|time|tag\\b|zeit|fecha|jour|created|updated|posted|[_ ](at|on)$).*");
  private static final Pattern NAME_OF_A_NUMBER =
      Pattern.compile("(?iu).*(id|n[or]\\.?|number|code|zip|amount|total|price|count|tokens)");

  /** The patterns that are offered for a date, if they can read it. */
  private static final List<String> DATES =
      List.of(
          "d.M.yyyy",
          "d. M. yyyy",
          "d/M/yyyy",
          "M/d/yyyy",
          "d-M-yyyy",
          "M-d-yyyy",
          "d.M.yy",
          "d/M/yy",
          "M/d/yy",
          "d-M-yy",
          "M-d-yy",
          "d MMM yyyy",
          "d MMMM yyyy",
          "d-MMM-yyyy",
          "d-MMM-yy",
          "MMM d, yyyy",
          "MMMM d, yyyy");

  private static final List<String> TIMES =
      List.of(
          "",
          " H:mm",
          " H:mm:ss",
          " h:mm a",
          " h:mm:ss a",
          ", H:mm",
          ", H:mm:ss",
          ", h:mm a",
          ", h:mm:ss a",
          " H:mm z",
          " H:mm:ss z",
          " h:mm a z",
          " h:mm:ss a z");

  private final List<Column> columns = new ArrayList<>();
  private final List<Row> sample;

  /** Columns of dates with words, such as a zone's name. Released commands took them for text. */
  private final List<Column> wordyDates = new ArrayList<>();

  /** For each column, so that a file full of dates tries the patterns once. */
  private final Map<Column, Map<String, String>> patterns = new HashMap<>();

  LocalValues(Row names, Set<String> named, char separator, List<Row> sample) {
    this.sample = sample;
    for (int index : names.filled().toArray()) {
      List<String> cells =
          sample.stream().filter(row -> row.has(index)).map(row -> row.cell(index)).toList();
      boolean text = 2 * cells.stream().filter(Row::isNumberOrDate).count() < cells.size();
      if (!text && !named.contains(names.cell(index))) {
        // Spreadsheets write semicolons where the comma is the decimal mark.
        boolean unclear = separator == ';' && cells.stream().noneMatch(LocalValues::isFraction);
        columns.add(new Column(index, names.cell(index), unclear));
      } else if (!named.contains(names.cell(index))
          && cells.stream().allMatch(LocalValues::isDate)) {
        wordyDates.add(new Column(index, names.cell(index), false));
      }
    }
  }

  private static boolean isFraction(String cell) {
    return FRACTION.matcher(cell).matches() && !THOUSANDS_OR_FRACTION.matcher(cell).matches();
  }

  /** Points out the columns that probably have dates, but may be loaded as they are. */
  List<Problem> possibleDates() {
    List<Problem> found = new ArrayList<>();
    for (Column column : wordyDates) {
      Row row = sample.stream().filter(one -> one.has(column.index)).findFirst().orElseThrow();
      found.add(orVerbatim(column, Objects.requireNonNull(doubt(column, row))));
    }
    for (Column column : columns) {
      List<Row> rows = sample.stream().filter(row -> row.has(column.index)).toList();
      if (!rows.isEmpty() && rows.stream().allMatch(row -> isSerialDate(column, row))) {
        Row row = rows.get(0);
        String cell = row.cell(column.index);
        found.add(
            row.problem(
                    "%s: %s may be a spreadsheet's number for %s, which no view reads as a date. If so, add --date '%s=serial'; if not, --verbatim '%s'"
                        .formatted(
                            column.name,
                            cell,
                            SerialDates.FROM_1900.iso(cell),
                            column.name,
                            column.name))
                .in(column.name)
                .or(SerialDates.FROM_1900.iso(cell), Option.DATE, List.of(column.name + "=serial"))
                .or("A number", Option.VERBATIM, List.of(column.name)));
      }
    }
    return found;
  }

  /** Means 1970 to 2079 if the column's name suggests a date, and otherwise 2020 to 2035. */
  private static boolean isSerialDate(Column column, Row row) {
    String cell = row.cell(column.index);
    double day = SerialDates.isSerial(cell) ? Double.parseDouble(cell.replace(',', '.')) : 0;
    return NAME_OF_A_DATE.matcher(column.name).matches()
        ? day >= 25_569 && day < 65_746
        : day >= 43_831 && day < 49_675 && !NAME_OF_A_NUMBER.matcher(column.name).matches();
  }

  void check(Row row) {
    List<Problem> faults = new ArrayList<>();
    for (Column column : columns) {
      Problem doubt = USUAL.matcher(row.cell(column.index)).matches() ? null : doubt(column, row);
      if (doubt != null) {
        faults.add(orVerbatim(column, doubt));
      }
    }
    if (!faults.isEmpty()) {
      throw new CsvException(row, faults);
    }
  }

  private static Problem orVerbatim(Column column, Problem doubt) {
    return doubt.in(column.name).or("Keep it as it is", Option.VERBATIM, List.of(column.name));
  }

  /** Null if the cell leaves no doubt. */
  private @Nullable Problem doubt(Column column, Row row) {
    String cell = row.cell(column.index);
    if (isDate(cell)) {
      Problem problem =
          wantFormat(
                  column,
                  row,
                  "--date '%s=PATTERN', with a pattern such as dd.MM.yyyy, d MMM yyyy or M/d/yy H:mm (h:mm a for AM and PM)"
                      .formatted(column.name))
              .settledBy(Option.DATE);
      for (var one : patterns.computeIfAbsent(column, key -> patternsOf(key, cell)).entrySet()) {
        problem =
            problem.or(one.getValue(), Option.DATE, List.of(column.name + "=" + one.getKey()));
      }
      return problem;
    }
    if (!LOCAL_MARK.matcher(cell).find()
        && !(column.unclearPoint && THOUSANDS_OR_FRACTION.matcher(cell).matches())) {
      return null;
    }
    List<DecimalMark> marks =
        Stream.of(DecimalMark.values()).filter(mark -> mark.reads(cell)).toList();
    Problem problem =
        wantFormat(
            column,
            row,
            marks.stream()
                .map(mark -> "%s '%s'".formatted(mark.option.flag(), column.name))
                .collect(Collectors.joining(" or ")));
    for (DecimalMark mark : marks) {
      problem = problem.or(cell + " is " + mark.plain(cell), mark.option, List.of(column.name));
    }
    return marks.isEmpty() ? null : problem;
  }

  private static boolean isDate(String cell) {
    return DATE.matcher(cell).matches() || Row.isDateWithMonthName(cell);
  }

  private static Problem wantFormat(Column column, Row row, String advice) {
    return row.problem(
        "%s: got %s, want its format (%s). To keep the column as it is, name it with --verbatim"
            .formatted(column.name, JsonText.shown(row.cell(column.index)), advice));
  }

  /** The patterns that read this cell and the sample's dates, each with a label. */
  private Map<String, String> patternsOf(Column column, String cell) {
    List<String> others =
        sample.stream().map(row -> row.cell(column.index)).filter(LocalValues::isDate).toList();
    Map<String, String> fitting = new LinkedHashMap<>();
    for (String date : DATES) {
      for (String time : TIMES) {
        // Any zone will do, since the user is asked for it once the pattern is known.
        DatePattern pattern = new DatePattern(date + time, new ZoneNames("UTC"));
        if (pattern.reads(cell) && others.stream().allMatch(pattern::reads)) {
          LocalDate day = LocalDate.parse(pattern.iso(cell).substring(0, "2027-01-31".length()));
          fitting.putIfAbsent(
              date + time,
              "%s is %s (%s)"
                  .formatted(
                      cell,
                      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.US).format(day),
                      date + time));
          break;
        }
      }
    }
    return fitting;
  }
}
