package io.parley.cli.log.csv;

import com.google.gson.JsonObject;
import io.parley.cli.support.CommandException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the user says about a CSV input. */
public final class CsvOptions {
  @Option(
      names = "--csv",
      description =
          "The input is CSV: append each record as a JSON object. A name such as *.csv or *.tsv.gz implies it, and so does each option below.")
  boolean csv;

  @Option(
      names = "--separator",
      paramLabel = "NAME",
      description = "comma, semicolon, tab or another character (default: found in the input).")
  @Nullable String separator;

  @Option(
      names = "--header-line",
      paramLabel = "N",
      description = "The line with the names of the columns (default: the first below any title).")
  @Nullable Long headerLine;

  @Option(
      names = "--columns",
      paramLabel = "NAME",
      split = ",",
      description =
          "The names for an input without a header. With --header-line, they replace the header's.")
  List<String> columns = new ArrayList<>();

  @Option(
      names = "--decimal-comma",
      paramLabel = "COLUMNS",
      description = "Convert numbers such as 1.234,5 in these columns to 1234.5.")
  List<String> decimalComma = new ArrayList<>();

  @Option(
      names = "--decimal-point",
      paramLabel = "COLUMNS",
      description = "Convert numbers such as 1,234.5 in these columns to 1234.5.")
  List<String> decimalPoint = new ArrayList<>();

  @Option(
      names = "--date",
      paramLabel = "COLUMNS=PATTERN",
      description = "Convert dates or times to ISO 8601, such as 'paid=dd.MM.yyyy HH:mm'.")
  List<String> dates = new ArrayList<>();

  @Option(
      names = "--verbatim",
      paramLabel = "COLUMNS",
      description = "Keep these columns as they are, though they look like local numbers or dates.")
  List<String> verbatim = new ArrayList<>();

  @Option(names = "--short-rows", description = "Cells that are missing at a row's end are empty.")
  boolean shortRows;

  @Option(
      names = "--summary-rows",
      paramLabel = "skip|keep",
      description = "For rows that look like totals or notes (default: refuse them).")
  @Nullable String summaryRows;

  /** {@code columns} is one name, or several with commas between them. */
  private record Conversion(String option, String columns, UnaryOperator<String> function) {}

  private final List<Conversion> conversions = new ArrayList<>();

  /** The first currency sign of each column of numbers. */
  private final Map<String, String> currencies = new HashMap<>();

  /** Whether the user has said that the input is CSV. */
  public boolean isGiven() {
    return csv
        || separator != null
        || locatesHeader()
        || shortRows
        || summaryRows != null
        || Stream.of(decimalComma, decimalPoint, dates, verbatim).anyMatch(one -> !one.isEmpty());
  }

  /** Validates the options. It must run before any input is read. */
  public void check() {
    var unused = separator();
    if (headerLine != null && headerLine < 1) {
      throw CommandException.usage(
          "--header-line: got %s, want 1 or more; without a header, give only --columns"
              .formatted(headerLine));
    }
    if (summaryRows != null && !summaryRows.matches("skip|keep")) {
      throw CommandException.usage("--summary-rows: got " + summaryRows + ", want skip or keep");
    }
    conversions.clear();
    decimalComma.forEach(names -> add(DecimalMark.COMMA.option, names, DecimalMark.COMMA::plain));
    decimalPoint.forEach(names -> add(DecimalMark.POINT.option, names, DecimalMark.POINT::plain));
    verbatim.forEach(names -> add("--verbatim", names, cell -> cell));
    for (String date : dates) {
      int equals = date.lastIndexOf('=');
      if (equals < 1) {
        throw CommandException.usage(
            "--date: got %s, want COLUMNS=PATTERN, such as paid=dd.MM.yyyy".formatted(date));
      }
      add("--date", date.substring(0, equals), new DatePattern(date.substring(equals + 1))::iso);
    }
  }

  private void add(String option, String names, UnaryOperator<String> function) {
    conversions.add(new Conversion(option, names, function));
  }

  @Nullable Character separator() {
    if (separator == null) {
      return null;
    }
    return switch (separator) {
      case "comma" -> ',';
      case "semicolon" -> ';';
      case "tab", "\\t" -> '\t';
      default -> {
        if (!separator.matches("[^\"\r\n ]") || separator.length() > 1) {
          throw CommandException.usage(
              "--separator: got %s, want comma, semicolon, tab or one character other than a quote or a blank"
                  .formatted(Row.shown(separator)));
        }
        yield separator.charAt(0);
      }
    };
  }

  boolean hasHeader() {
    return headerLine != null || columns.isEmpty();
  }

  /** Whether they say where the header is, or that there is none. */
  boolean locatesHeader() {
    return headerLine != null || !columns.isEmpty();
  }

  /** Whether {@link #convert} may change or refuse a record. */
  public boolean converts() {
    return !conversions.isEmpty();
  }

  /**
   * Converts the values of the columns whose format the user has named.
   *
   * @throws IllegalArgumentException if a value has another format
   */
  public void convert(JsonObject record) {
    for (var column : conversionsOf(record.keySet()).entrySet()) {
      String cell = record.get(column.getKey()).getAsString();
      try {
        if (!cell.isBlank()) {
          String converted = column.getValue().function.apply(cell);
          if (!converted.equals(cell)) {
            requireOneCurrency(column.getKey(), DecimalMark.currency(cell));
          }
          record.addProperty(column.getKey(), converted);
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "%s: got %s, %s".formatted(column.getKey(), Row.shown(cell), e.getMessage()), e);
      }
    }
  }

  /** Without their signs, amounts of several currencies would be added up. */
  private void requireOneCurrency(String column, String sign) {
    String first = sign.isEmpty() ? null : currencies.putIfAbsent(column, sign);
    if (first != null && !first.equals(sign)) {
      throw new IllegalArgumentException("want " + first + " as in the rows before it");
    }
  }

  /** Those of a table's columns whose format the user has named. */
  Set<String> formatted(Collection<String> all) {
    return conversionsOf(all).keySet();
  }

  private Map<String, Conversion> conversionsOf(Collection<String> all) {
    Map<String, Conversion> found = new LinkedHashMap<>();
    for (Conversion conversion : conversions) {
      String given = conversion.columns;
      for (String name : all.contains(given) ? new String[] {given} : given.split(" *, *", -1)) {
        if (!all.contains(name)) {
          throw CommandException.usage(noSuchColumn(conversion.option, name, all));
        }
        if (found.put(name, conversion) != null) {
          throw CommandException.usage(
              "%s: got the column %s again, want one format for it"
                  .formatted(conversion.option, Row.shown(name)));
        }
      }
    }
    return found;
  }

  /** The message for an option that names a column which the table lacks. */
  public static String noSuchColumn(String option, String name, Collection<String> all) {
    return "%s: got %s, want one of the columns %s"
        .formatted(
            option, Row.shown(name), String.join(", ", all.stream().map(Row::shown).toList()));
  }
}
