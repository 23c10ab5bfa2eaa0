package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options for reading a table: its separator, its header, and the conversion of each column of
 * numbers or dates. {@link #bind} applies them to a header. That is state, so each input has its
 * own instance.
 */
public final class TableOptions {
  /** {@code columns} is one name, or several with commas between them. */
  private record Conversion(Option option, String columns, UnaryOperator<String> function) {}

  final LoadOptions given;
  final @Nullable Long headerLine;
  final List<String> columns;
  private final List<Conversion> conversions = new ArrayList<>();

  /** The first currency sign of each column of numbers. */
  private final Map<String, String> currencies = new HashMap<>();

  /** The conversion of each column of the header that was read last. */
  private Map<String, Conversion> bound = Map.of();

  private List<String> header = List.of();

  /** The columns of the stream's earlier files: see {@link #spellAs}. */
  private Collection<String> known = List.of();

  /** The known spelling of each column of this header that differs from it in case. */
  private Map<String, String> spellings = Map.of();

  /** This header's known columns in the stream's order; empty without {@code --row-ids}. */
  private List<String> order = List.of();

  /** Throws a {@link LoadException} if a separator, a pattern or a zone is wrong. */
  public TableOptions(LoadOptions given) {
    this.given = given;
    this.headerLine = given.has(Option.HEADER_LINE) ? given.number(Option.HEADER_LINE, 1) : null;
    this.columns = given.list(Option.COLUMNS);
    // This throws for a wrong separator.
    var _ = separator();
    for (DecimalMark mark : DecimalMark.values()) {
      given.list(mark.option).forEach(names -> add(mark.option, names, mark::plain));
    }
    given.list(Option.VERBATIM).forEach(names -> add(Option.VERBATIM, names, cell -> cell));
    ZoneNames zones = new ZoneNames(given.text(Option.ZONE));
    for (String date : given.list(Option.DATE)) {
      int equals = date.lastIndexOf('=');
      if (equals < 1) {
        throw new LoadException(
            "--date: got %s, want COLUMNS=PATTERN, such as paid=dd.MM.yyyy".formatted(date));
      }
      String pattern = date.substring(equals + 1);
      add(
          Option.DATE,
          date.substring(0, equals),
          switch (pattern) {
            case "serial" -> SerialDates.FROM_1900::iso;
            case "serial1904" -> SerialDates.FROM_1904::iso;
            default -> new DatePattern(pattern, zones)::iso;
          });
    }
  }

  private void add(Option option, String names, UnaryOperator<String> function) {
    conversions.add(new Conversion(option, names, function));
  }

  @Nullable Character separator() {
    String separator = given.text(Option.SEPARATOR);
    if (separator == null) {
      return null;
    }
    return switch (separator) {
      case "comma" -> ',';
      case "semicolon" -> ';';
      case "tab", "\\t" -> '\t';
      default -> {
        if (!separator.matches("[^\"\r\n ]") || separator.length() > 1) {
          throw new LoadException(
              "--separator: got %s, want comma, semicolon, tab or one character other than a quote or a blank"
                  .formatted(JsonText.shown(separator)));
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

  /** Finds the columns that the options name in a header, and returns them. */
  public Set<String> bind(Collection<String> all, Set<String> leftOut, Consumer<Problem> warnings) {
    header = List.copyOf(all);
    Map<String, Conversion> found = new LinkedHashMap<>();
    for (Conversion conversion : conversions) {
      for (String name : ColumnNames.select(conversion.option, conversion.columns, all, warnings)) {
        if (found.put(name, conversion) != null) {
          throw new LoadException(
              "%s: the column %s is named twice, but can have only one format; name it in only one option"
                  .formatted(conversion.option.flag(), JsonText.shown(name)));
        }
      }
    }
    bound = found;
    spellings = columns.isEmpty() ? ColumnNames.respelled(all, known, warnings) : Map.of();
    List<String> names =
        all.stream()
            .filter(name -> !leftOut.contains(name))
            .map(name -> spellings.getOrDefault(name, name))
            .toList();
    order = given.has(Option.ROW_IDS) ? known.stream().filter(names::contains).toList() : List.of();
    return found.keySet();
  }

  /** The columns of the header that was read last. */
  public List<String> header() {
    return header;
  }

  /** The option that names the column's format, if any does. */
  public @Nullable Option optionFor(String column) {
    Conversion conversion = bound.get(column);
    return conversion == null ? null : conversion.option;
  }

  /**
   * Converts, in place, the values whose format the user has named. Returns a problem for each
   * value that does not have its format. A placeholder, such as n/a, stays as it is written.
   *
   * @param typed the columns to leave alone, because a workbook has them as numbers or dates
   *     already
   */
  public List<Problem> convert(Map<String, String> record, Set<String> typed, String place) {
    List<Problem> problems = new ArrayList<>();
    bound.forEach(
        (column, conversion) -> {
          String cell = record.getOrDefault(column, "");
          try {
            if (!cell.isBlank() && !typed.contains(column)) {
              String converted = conversion.function.apply(cell);
              if (!converted.equals(cell)) {
                requireOneCurrency(column, DecimalMark.currency(cell));
              }
              record.put(column, converted);
            }
          } catch (IllegalArgumentException e) {
            String fault = "%s: got %s, %s".formatted(column, JsonText.shown(cell), e.getMessage());
            if (e instanceof ZoneNames.AmbiguousException zone) {
              problems.add(zone.offer(Problem.at(place, fault).in(column)));
            } else if (!Placeholders.is(cell)) {
              String advice =
                  ". Correct or empty the cell, or give the column another format. To keep the column as it is, name it with --verbatim instead";
              problems.add(
                  Problem.at(place, fault + advice).in(column).settledBy(conversion.option));
            }
          }
        });
    return problems;
  }

  /** From the next header on, a column that differs from one of these only in case is renamed. */
  public void spellAs(Collection<String> names) {
    known = List.copyOf(names);
  }

  /**
   * The record with the names of {@link #spellAs}. With {@code --row-ids} it also has their order,
   * so that a row which comes again in another layout is not taken for a changed one.
   */
  public Map<String, String> respelled(Map<String, String> record) {
    Map<String, String> spelled = new LinkedHashMap<>();
    order.forEach(name -> spelled.put(name, ""));
    record.forEach((name, cell) -> spelled.put(spellings.getOrDefault(name, name), cell));
    return spelled;
  }

  public boolean respells() {
    return !spellings.isEmpty() || !order.isEmpty();
  }

  /**
   * Refuses a second currency in a column. Conversion drops the signs, so the amounts would be
   * added up as if they had one currency.
   */
  private void requireOneCurrency(String column, String sign) {
    String first = sign.isEmpty() ? null : currencies.putIfAbsent(column, sign);
    if (first != null && !first.equals(sign)) {
      throw new IllegalArgumentException("want " + first + " as in the rows before it");
    }
  }
}
