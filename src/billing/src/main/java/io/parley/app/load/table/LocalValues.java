package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses numbers and dates in a local spelling, such as 1.234,5 or 31.01.2027, unless an option
 * names their format. Views would reject or misread them, and an entry cannot be changed
 * afterwards.
 *
 * <p>The first rows, the <b>sample</b>, show which columns have numbers or dates. A cell of those
 * that could be misread is a <b>doubt</b>, which offers the formats that can read it:
 *
 * <ul>
 *   <li>{@code 12,5}, {@code $3.25} or {@code 01/02/2027} is a <b>fault</b>, which stops the load.
 *   <li>A padded {@code $ 1.50 } or the French {@code 2 févr. 2024} gets one warning for its
 *       column. Those are loaded as text.
 * </ul>
 *
 * <p>A plain number that may be a date, such as 20260302 or 46083, gets only a warning too. Call
 * {@link #hints(boolean)} once for the warnings about the sample, and then {@link #check} for each
 * record.
 */
public final class LocalValues {
  /** Matches plain numbers with up to two decimals, and ISO dates. These need no other test. */
  private static final Pattern USUAL = Pattern.compile("-?\\d*+(?:\\.\\d\\d?)?|\\d{4}-\\d.*");

  /** Matches a date in digits such as 31.01.2027, 1/2/27 or 31-01-27, with any time after it. */
  private static final Pattern DATE =
      Pattern.compile(
          "(\\d\\d?[./-] ?\\d\\d?[./-] ?\\d{4}|\\d\\d?/\\d\\d?/\\d\\d|\\d\\d[.-]\\d\\d[.-]\\d\\d)(,? .*)?");

  /**
   * Finds a sign of a local number, as in 1,5 or (3.25) or 1'000 or $3 or 25- or 1 234.5. A blank
   * between groups counts only before a fraction, since telephone numbers have blanks too.
   */
  private static final Pattern LOCAL_MARK =
      Pattern.compile("[,(\u2212'\u2019\\p{Sc}]|-$|\\h\\d{3}\\.");

  /** Matches a number such as 1.234, whose point may also group thousands. */
  private static final Pattern THOUSANDS_OR_FRACTION = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}");

  /** Matches a code that begins with a letter and has digits, such as A-17. */
  private static final Pattern CODE = Pattern.compile("\\p{L}[-/_\\p{L}]*+\\d[-/\\w]*");

  private static final Pattern FRACTION = Pattern.compile("-?\\d+\\.\\d+");

  /**
   * A column that is not mostly text.
   *
   * @param unclearPoint whether 1.234 could mean 1234
   * @param padded whether it has numbers only once the padding of an accounting format is dropped
   */
  private record Column(int index, String name, boolean unclearPoint, boolean padded) {}

  /** Matches the name of a column that probably has dates, such as "Datum" or "paid_at". */
  private static final Pattern NAME_OF_A_DATE =
      Pattern.compile(
          "(?iu).*(dat[eua]|day|time|tag\\b|zeit|fecha|jour|created|updated|posted|[_ ](at|on)$).*");

  /** Matches the name of a column whose numbers are probably no dates, such as "Order ID". */
  private static final Pattern NAME_OF_A_NUMBER =
      Pattern.compile("(?iu).*(id|n[or]\\.?|number|code|zip|amount|total|price|count|tokens)");

  /**
   * Matches a date such as "2 févr. 2024", "2 de marzo de 2024" or "March 2, 2024", with any time
   * after it. Group 1 is the word that must be the name of a month.
   */
  private static final Pattern WORDY_DATE =
      Pattern.compile(
          "(?:\\d\\d?\\.?[\\h-](?:de )?|(?=\\S+ \\d\\d?, \\d{4}))([\\p{L}\\p{M}]{3,})\\.?[\\h-](?:de |\\d\\d?, )?\\d{2,4}(?:,?\\h(?:\\D{1,8}\\h)?\\d.*)?");

  /** The pattern of a date without separators. Its first 8, 12 or 14 letters are used. */
  private static final String COMPACT = "yyyyMMddHHmmss";

  private final List<Column> columns = new ArrayList<>();
  private final List<Row> sample;

  /** Columns of dates with words, such as a zone's name. They are taken for text. */
  private final List<Column> wordyDates = new ArrayList<>();

  /** Caches {@link #patternsOf} for each column, so that a file full of dates tries them once. */
  private final Map<Column, Map<String, String>> patterns = new HashMap<>();

  /** The columns that have had their one warning about a doubt. */
  private final Set<Column> warned = new HashSet<>();

  /**
   * Whether the first rows have a doubt that stops the load. The milder doubts are then reported as
   * faults too, so that the user can answer all at once.
   */
  private final boolean sampleHasFault;

  /**
   * Chooses the columns to watch. A column in which at least half the sampled values look like
   * numbers or dates is checked in every row. One that has mostly dates with words gets a single
   * warning. Other columns are text, where a comma means nothing.
   *
   * @param named the columns whose format an option names, which are not watched
   */
  LocalValues(Row names, Set<String> named, char separator, List<Row> sample) {
    this.sample = sample;
    for (int index : names.filled().toArray()) {
      List<String> cells =
          sample.stream().filter(row -> row.has(index)).map(row -> row.cell(index)).toList();
      boolean text = 2 * cells.stream().filter(Row::isNumberOrDate).count() < cells.size();
      boolean padded =
          text
              && 2 * cells.stream().map(DecimalMark::unpadded).filter(Row::isNumberOrDate).count()
                  >= cells.size();
      if ((!text || padded) && !named.contains(names.cell(index))) {
        // Spreadsheets write semicolons where the comma is the decimal mark, so 1.234 may mean 1234
        // there. A value such as 2.5 in the same column shows that it does not.
        boolean unclear = separator == ';' && cells.stream().noneMatch(LocalValues::isFraction);
        columns.add(new Column(index, names.cell(index), unclear, padded));
      } else if (!named.contains(names.cell(index))
          && 2 * cells.stream().filter(LocalValues::isAnyDate).count() > cells.size()) {
        wordyDates.add(new Column(index, names.cell(index), false, false));
      }
    }
    this.sampleHasFault =
        sample.stream()
            .anyMatch(
                row ->
                    columns.stream()
                        .anyMatch(column -> doubt(column, row) != null && isFault(column, row)));
  }

  /** Warnings about the values of a JSON object, by their paths. */
  public static List<Problem> hints(long line, Map<String, String> values) {
    Row row = new Row(line, List.copyOf(values.values()), false);
    return new LocalValues(
            new Row(0, List.copyOf(values.keySet()), false), Set.of(), ',', List.of(row))
        .hints(false);
  }

  /** Whether a doubt about this cell stops the load. */
  private static boolean isFault(Column column, Row row) {
    String cell = row.cell(column.index);
    return !column.padded
        && (isDate(cell) || DecimalMark.COMMA.reads(cell) || DecimalMark.POINT.reads(cell));
  }

  private static boolean isFraction(String cell) {
    return FRACTION.matcher(cell).matches() && !THOUSANDS_OR_FRACTION.matcher(cell).matches();
  }

  /**
   * Points out the columns that probably have dates or amounts, but may be loaded as they are.
   *
   * @param table false for JSON. Only in a table is a number tested for a spreadsheet's date, and
   *     are doubts left to {@link #check} if they will stop the load anyway
   */
  List<Problem> hints(boolean table) {
    List<Problem> found = new ArrayList<>();
    for (Column column : wordyDates) {
      Row row =
          sample.stream()
              .filter(one -> isAnyDate(one.cell(column.index)))
              .findFirst()
              .orElseThrow();
      found.add(orVerbatim(column, Objects.requireNonNull(doubt(column, row))));
    }
    for (Column column : columns) {
      List<Row> rows = sample.stream().filter(row -> row.has(column.index)).toList();
      // If the load will stop anyway, check() reports these doubts as faults. JSON gets no check.
      boolean leftToCheck = table && sampleHasFault;
      for (Row row : leftToCheck ? List.<Row>of() : rows) {
        Problem doubt = doubt(column, row);
        if (doubt != null && warned.add(column)) {
          found.add(orVerbatim(column, doubt));
        }
      }
      if (!rows.isEmpty() && rows.stream().allMatch(row -> isCompactDate(column, row))) {
        String pattern = COMPACT.substring(0, rows.get(0).cell(column.index).length());
        found.add(
            possibleDate(
                column,
                rows.get(0),
                pattern,
                "short",
                new DatePattern(pattern, new ZoneNames(null))::iso));
      } else if (table
          && !rows.isEmpty()
          && rows.stream().allMatch(row -> isSerialDate(column, row))) {
        found.add(
            possibleDate(
                column,
                rows.get(0),
                "serial",
                "a spreadsheet's number",
                SerialDates.FROM_1900::iso));
      }
    }
    return found;
  }

  private static Problem possibleDate(
      Column column, Row row, String pattern, String what, UnaryOperator<String> iso) {
    String cell = row.cell(column.index);
    return row.problem(
            "%s: %s may be %s for %s, which no view reads as a date. If so, add --date '%s=%s'; if not, --verbatim '%s'"
                .formatted(
                    column.name, cell, what, iso.apply(cell), column.name, pattern, column.name))
        .in(column.name)
        .or(iso.apply(cell), Option.DATE, List.of(column.name + "=" + pattern))
        .or("A number", Option.VERBATIM, List.of(column.name));
  }

  /**
   * Whether the cell may be a date such as 20260302. The number of an invoice can look the same, so
   * a column that is named like a number is passed over, unless it is named like a date too.
   */
  private static boolean isCompactDate(Column column, Row row) {
    String cell = row.cell(column.index);
    return cell.matches("(19|20)[0-9]{6}([0-9]{4}|[0-9]{6})?")
        && (NAME_OF_A_DATE.matcher(column.name).matches()
            || !(NAME_OF_A_NUMBER.matcher(column.name).matches()
                || column.name.matches("(?i).*(order|invoice|receipt|nummer|#)")))
        && new DatePattern(COMPACT.substring(0, cell.length()), new ZoneNames(null)).reads(cell);
  }

  /**
   * Whether the cell may be a spreadsheet's number of a day: from 1970 to 2079 if the column's name
   * suggests a date, and otherwise from 2020 to 2035.
   */
  private static boolean isSerialDate(Column column, Row row) {
    String cell = row.cell(column.index);
    double day = SerialDates.isSerial(cell) ? Double.parseDouble(cell.replace(',', '.')) : 0;
    return NAME_OF_A_DATE.matcher(column.name).matches()
        // These are the numbers of 1 January 1970, 2080, 2020 and 2036.
        ? day >= 25_569 && day < 65_746
        : day >= 43_831 && day < 49_675 && !NAME_OF_A_NUMBER.matcher(column.name).matches();
  }

  /** Throws a {@link CsvException} with all faults of the row, and warns of milder doubts. */
  void check(Row row, Consumer<Problem> warnings) {
    List<Problem> faults = new ArrayList<>();
    for (Column column : columns) {
      Problem doubt = doubt(column, row);
      if (doubt != null && (sampleHasFault || isFault(column, row))) {
        faults.add(orVerbatim(column, doubt));
      } else if (doubt != null && warned.add(column)) {
        warnings.accept(orVerbatim(column, doubt));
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
    if (USUAL.matcher(cell).matches() || cell.equals("-")) {
      return null;
    }
    if (isAnyDate(cell)) {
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
    // Among codes such as A-17, a dash after digits is no minus, and no format would read them all.
    if (cell.matches("\\d+-") && sample.stream().anyMatch(other -> isCode(column, other))) {
      return null;
    }
    List<DecimalMark> marks =
        Stream.of(DecimalMark.values())
            .filter(mark -> mark.reads(DecimalMark.unpadded(cell)))
            .toList();
    Problem problem =
        wantFormat(
            column,
            row,
            marks.stream()
                .map(mark -> "%s '%s'".formatted(mark.option.flag(), column.name))
                .collect(Collectors.joining(" or ")));
    // Both decimal marks read $3 as 3, so the labels of the two choices must then name the mark.
    boolean alike = marks.stream().map(mark -> mark.plain(cell)).distinct().count() < marks.size();
    for (DecimalMark mark : marks) {
      String which = alike ? " (decimal " + mark.name().toLowerCase(Locale.ROOT) + ")" : "";
      problem =
          problem.or(cell + " is " + mark.plain(cell) + which, mark.option, List.of(column.name));
    }
    return marks.isEmpty() ? null : problem;
  }

  private static boolean isCode(Column column, Row row) {
    String cell = row.cell(column.index);
    return CODE.matcher(cell).matches() && !cell.equals(column.name);
  }

  static boolean isDate(String cell) {
    return DATE.matcher(cell).matches() || Row.isDateWithMonthName(cell);
  }

  /** Includes other languages. Those are loaded as text, so they stop no load. */
  public static boolean isAnyDate(String cell) {
    var wordy = WORDY_DATE.matcher(cell.replace('\u00a0', ' ').replace('\u202f', ' '));
    return isDate(cell) || (wordy.matches() && !MonthNames.meanings(wordy.group(1)).isEmpty());
  }

  /** The patterns that read this cell and the sample's dates, each with a label. */
  private Map<String, String> patternsOf(Column column, String cell) {
    List<String> others =
        sample.stream().map(row -> row.cell(column.index)).filter(LocalValues::isAnyDate).toList();
    return DateChoices.reading(cell, others);
  }

  private static Problem wantFormat(Column column, Row row, String advice) {
    return row.problem(
        "%s: got %s, want its format (%s). To keep the column as it is, name it with --verbatim"
            .formatted(column.name, JsonText.shown(row.cell(column.index)), advice));
  }
}
