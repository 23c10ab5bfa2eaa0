package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Questions;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides for each row below the header whether it is a record, is skipped, or is refused. */
final class Table {
  private final Header header;

  /** The value of {@code --summary-rows}: "skip", "keep", or null if the user has not said. */
  private final @Nullable String summaryRows;

  private final SummaryRows summaries;
  private final LocalValues localValues;
  private final FillDown fillDown;
  private final TypedCells cells;
  private final HiddenRows hidden;
  private final Consumer<Problem> warnings;

  /** The line of a total above the records, or 0. */
  private final long leadingTotal;

  Table(
      Header header,
      char separator,
      TableOptions options,
      List<Row> sample,
      BitSet hiddenLines,
      Consumer<Problem> warnings) {
    this.header = header;
    header.warn(warnings);
    this.hidden = new HiddenRows(hiddenLines, options.given, warnings);
    this.summaryRows = options.given.text(Option.SUMMARY_ROWS);
    this.summaries = new SummaryRows(header.names());
    this.localValues =
        new LocalValues(
            header.kept(),
            options.bind(header.columns(), header.leftOut, warnings),
            separator,
            sample);
    Questions.grouped(localValues.hints(true)).forEach(warnings);
    this.cells = new TypedCells(header, options, warnings);
    this.fillDown = new FillDown(options.given, header.columns(), warnings);
    this.warnings = warnings;
    // An unchecked load continues by the number of stored rows, which may include such a total.
    boolean unchecked = options.given.has(Option.UNCHECKED);
    this.leadingTotal =
        !unchecked && SummaryRows.beginsWithTotal(sample) ? sample.get(0).line() : 0;
  }

  /** Null if the row is skipped. */
  @Nullable Map<String, String> record(Row row) {
    if (header.isRepeatedBy(row)) {
      warnings.accept(
          Problem.of(
              row.line(), "line %s repeats the header, and is skipped".formatted(row.line())));
      return null;
    }
    if (row.width() > 0 && hidden.skips(row)) {
      // The row is skipped, but still passes through the sums and the filling: a total below
      // includes it, and an empty cell below may stand for its value.
      if (!summaries.test(row) && header.names().covers(row) && fillDown.isUsed()) {
        Map<String, String> record = header.record(row);
        cells.apply(row, record, fillDown);
        fillDown.apply(record);
      }
      return null;
    }
    // Results are checked first, because a record whose formulas have none may look like a note
    // below. A total that will not be stored needs no results.
    if ("keep".equals(summaryRows) || !summaries.hasTotalFormula(row)) {
      cells.requireResults(row);
    }
    if (row.width() == 0) {
      return null;
    }
    if (!"keep".equals(summaryRows) && (summaries.test(row) || row.line() == leadingTotal)) {
      String start = JsonText.shown(row.cell(row.filled().findFirst().orElseThrow()));
      if (summaryRows != null) {
        warnings.accept(
            Problem.of(
                row.line(),
                "line %s, which begins with %s, is skipped as a total or a note"
                    .formatted(row.line(), start)));
        return null;
      }
      Problem question =
          row.problem(
                  "the row that begins with %s looks like a total or a note, not a record; add --summary-rows skip or --summary-rows keep"
                      .formatted(start))
              .or("Skip such rows", Option.SUMMARY_ROWS, "skip")
              .or("Keep them as records", Option.SUMMARY_ROWS, "keep");
      throw new CsvException(row, question);
    }
    Map<String, String> record = header.record(row);
    cells.apply(row, record, fillDown);
    fillDown.apply(record);
    header.leftOut.forEach(record::remove);
    localValues.check(row, warnings);
    return record;
  }

  /** See {@link CsvRecords.Item#typed}. */
  Set<String> typed() {
    return Set.copyOf(cells.typed);
  }
}
