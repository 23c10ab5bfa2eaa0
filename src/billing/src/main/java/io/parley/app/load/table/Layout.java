package io.parley.app.load.table;

import static java.util.Comparator.comparingLong;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A table's separator, and the line on which the table begins.
 *
 * <p>Unless the options name them, both are guessed from a {@link Sample} of the first rows. Each
 * usual separator gives a candidate, with titles, a header and records. The best candidate is the
 * one whose header comes first and is followed by records that fit it. If the separator or the
 * header stays in doubt, the load stops with a question.
 *
 * @param line the line of the header, or an empty one before it
 */
record Layout(char separator, long line) {
  private static final List<Character> SEPARATORS = List.of(',', ';', '\t');

  /** The table that one separator makes of the sample. */
  private record Candidate(char separator, List<Row> titles, Row header, List<Row> records) {
    boolean fits(Row row) {
      return row.cells().size() >= header.width() && row.width() <= header.cells().size();
    }

    /** Offers to number the columns. That is possible only if no title precedes the table. */
    Problem orNumbered(Problem problem) {
      List<String> names =
          IntStream.rangeClosed(1, header.cells().size()).mapToObj(n -> "column" + n).toList();
      return titles.isEmpty()
          ? problem.or("There is no header: number the columns", Option.COLUMNS, names)
          : problem.settledBy(Option.COLUMNS);
    }

    long fitting() {
      return records.stream().filter(this::fits).count();
    }

    /** Whether most records fit the header. That excludes a title which happens to have a comma. */
    boolean isPlausible() {
      return !records.isEmpty()
          && records.get(0).cells().size() > 1
          && 2 * fitting() >= records.size();
    }

    /**
     * The header's line, where lower is better. Splitting at decimal commas gives a plausible table
     * too, but that begins below the true header.
     */
    long rank() {
      return isPlausible() ? header.line() : Long.MAX_VALUE;
    }
  }

  /** Takes from the options what they name, and finds the rest. */
  static Layout of(Sample sample, TableOptions options, Consumer<Problem> warnings)
      throws IOException {
    Character named = options.separator();
    if (named != null && options.locatesHeader()) {
      return new Layout(named, sample.first());
    }
    Character known = named != null ? named : sample.stated();
    List<Candidate> candidates = new ArrayList<>();
    for (char separator : known == null ? SEPARATORS : List.of(known)) {
      candidate(separator, sample.rows(separator), options).ifPresent(candidates::add);
    }
    if (candidates.isEmpty()) {
      char separator = known == null ? ',' : known;
      List<Row> rows = sample.rows(separator);
      if (named == null && rows.stream().anyMatch(row -> row.cells().size() == 1)) {
        sample.requireWhole();
        throw new CsvException(
            rows.get(0),
            rows.get(0)
                .problem(
                    "got %s, want a header with %s between its names. Name the separator, such as --separator '|', or --separator comma for a single column"
                        .formatted(
                            JsonText.shown(rows.get(0).cell(0)),
                            known == null ? "commas, semicolons or tabs" : name(known) + "s"))
                .or("Vertical bars separate the columns", Option.SEPARATOR, "|")
                .or("There is only one column", Option.SEPARATOR, "comma"));
      }
      return new Layout(separator, sample.first());
    }
    Candidate best = best(candidates);
    if (options.locatesHeader()) {
      return new Layout(best.separator, sample.first());
    }
    requireClearHeader(best);
    if (!best.titles.isEmpty()) {
      warnings.accept(
          Problem.of(
                  best.header.line(),
                  "line %s is taken as the header, and what is above it is skipped"
                      .formatted(best.header.line()))
              .settledBy(Option.HEADER_LINE));
    } else if (!best.records.isEmpty() && best.records.stream().noneMatch(Row::hasNumberOrDate)) {
      // Where all is text, nothing tells a header from a record.
      warnings.accept(
          best.orNumbered(
              Problem.of(
                  best.header.line(),
                  "line %s is taken as the header, with the first column %s. For a file without a header, give --columns"
                      .formatted(best.header.line(), JsonText.shown(best.header.cell(0))))));
    }
    return new Layout(best.separator, best.header.line());
  }

  /** As {@code --separator} spells it. */
  static String name(char separator) {
    return switch (separator) {
      case ',' -> "comma";
      case ';' -> "semicolon";
      case '\t' -> "tab";
      default -> "'" + separator + "'";
    };
  }

  /** Empty if the separator does not make two columns. */
  private static Optional<Candidate> candidate(
      char separator, List<Row> rows, TableOptions options) {
    int at = options.locatesHeader() ? 0 : headerIn(rows);
    if (at >= rows.size() || rows.get(at).cells().size() < 2) {
      return Optional.empty();
    }
    Row header = options.hasHeader() ? rows.get(at) : new Row(0, options.columns, false);
    List<Row> records = rows.subList(options.hasHeader() ? at + 1 : 0, rows.size());
    return Optional.of(new Candidate(separator, rows.subList(0, at), header, records));
  }

  /**
   * Returns the index of the header. Rows above it are titles, which have one value, or at most
   * half as many as the header.
   */
  private static int headerIn(List<Row> rows) {
    int first = 0;
    while (first < rows.size() && isTitle(rows.get(first))) {
      first++;
    }
    long widest = 0;
    for (int at = first; at < rows.size() - 1; at++) {
      Row row = rows.get(at);
      List<Row> below = rows.subList(at + 1, rows.size());
      // The header is the first row that names all filled columns of at least half the rows below.
      // If a row above it is too wide for a title, the first row after the single values is taken.
      if (2 * below.stream().filter(row::covers).count() >= below.size()) {
        return 2 * widest <= row.filled().count() ? at : first;
      }
      widest = Math.max(widest, row.filled().count());
    }
    return first;
  }

  /**
   * Whether the row has a single value, as a title above a table does. The exception is {@code
   * ,name}, which is a header of two columns whose first has no name.
   */
  private static boolean isTitle(Row row) {
    return row.filled().count() == 1 && (row.has(0) || row.cells().size() > 2);
  }

  private static Candidate best(List<Candidate> candidates) {
    // The earliest plausible header wins, and then the most fitting records. Among implausible
    // candidates, the wider header wins. A tie is left to the user.
    Comparator<Candidate> order =
        comparingLong(Candidate::rank)
            .thenComparingLong(one -> -one.fitting())
            .thenComparingLong(one -> one.isPlausible() ? 0 : -one.header.width());
    candidates.sort(order);
    Candidate best = candidates.get(0);
    if (candidates.size() > 1 && order.compare(best, candidates.get(1)) == 0) {
      // A header on line 0 comes from --columns, and is not in the file.
      Row first = best.header.line() == 0 ? best.records.get(0) : best.header;
      String one = name(best.separator);
      String other = name(candidates.get(1).separator);
      throw new CsvException(
          first,
          first
              .problem(
                  "the separator could be %s or %s; name it with --separator".formatted(one, other))
              .or(one, Option.SEPARATOR, one)
              .or(other, Option.SEPARATOR, other));
    }
    return best;
  }

  /**
   * Asks if another row could be the header, since a wrong one would lose a record and misname all
   * columns.
   */
  private static void requireClearHeader(Candidate table) {
    Row header = table.header;
    for (String name : header.cells()) {
      if (Row.isNumberOrDate(name)) {
        throw new CsvException(
            header,
            table
                .orNumbered(
                    header.problem(
                        "got %s, want the name of a column. Give the header's line with --header-line, or the names for a file without one with --columns"
                            .formatted(JsonText.shown(name))))
                .or("This line is the header", Option.HEADER_LINE, header.line()));
      }
    }
    List<Row> records =
        table.records.stream().filter(row -> !row.cells().equals(header.cells())).toList();
    if (records.isEmpty() || records.get(0).hasNumberOrDate()) {
      return;
    }
    Row first = records.get(0);
    List<Row> others = records.subList(1, records.size());
    // The first record has text in a column where all others have numbers or dates, so it may be
    // the real header.
    if (others.size() > 1
        && table.fits(first)
        && first
            .filled()
            .anyMatch(at -> others.stream().allMatch(row -> Row.isNumberOrDate(row.cell(at))))) {
      throw eitherLine(header, first);
    }
    // A file with the lines "name" and "Doe, Jane" looks like a title above a header of two
    // columns, but may be a single column whose values have a comma.
    Row title = table.titles.isEmpty() ? header : table.titles.get(table.titles.size() - 1);
    if (header.width() == 2 && title.cells().size() == 1 && title.line() + 1 == header.line()) {
      throw eitherLine(title, header);
    }
  }

  private static CsvException eitherLine(Row upper, Row lower) {
    return new CsvException(
        upper,
        upper
            .problem(
                "the header could be this line or line %s; name it with --header-line"
                    .formatted(lower.line()))
            .or("Line " + upper.line(), Option.HEADER_LINE, upper.line())
            .or("Line " + lower.line(), Option.HEADER_LINE, lower.line()));
  }
}
