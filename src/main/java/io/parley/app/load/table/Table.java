package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Questions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides for each row below the header whether it is a record, is skipped, or is refused. */
final class Table {
  private final Header header;
  private final @Nullable String summaryRows;
  private final SummaryRows summaries;
  private final LocalValues localValues;
  private final FillDown fillDown;
  private final TypedCells cells;
  private final Consumer<Problem> warnings;

  Table(
      Header header,
      char separator,
      TableOptions options,
      List<Row> sample,
      Consumer<Problem> warnings) {
    this.header = header;
    this.summaryRows = options.given.text(Option.SUMMARY_ROWS);
    this.summaries = new SummaryRows(header.names(), options.legacy);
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
  }

  /** Null if the row is skipped. */
  @Nullable Map<String, String> record(Row row) {
    if (header.isRepeatedBy(row)) {
      warnings.accept(
          Problem.of(
              row.line(), "line %s repeats the header, and is skipped".formatted(row.line())));
      return null;
    }
    // A record whose formulas have no results may look like a note.
    if ("keep".equals(summaryRows) || !summaries.hasTotalFormula(row)) {
      cells.requireResults(row);
    }
    if (row.width() == 0) {
      return null;
    }
    if (!"keep".equals(summaryRows) && summaries.test(row)) {
      String start = JsonText.shown(row.cell(row.filled().findFirst().orElseThrow()));
      if (summaryRows == null) {
        throw new CsvException(
            row,
            row.problem(
                    "the row that begins with %s looks like a total or a note, not a record; add --summary-rows skip or --summary-rows keep"
                        .formatted(start))
                .or("Skip such rows", Option.SUMMARY_ROWS, "skip")
                .or("Keep them as records", Option.SUMMARY_ROWS, "keep"));
      }
      warnings.accept(
          Problem.of(
              row.line(),
              "line %s, which begins with %s, is skipped as a total or a note"
                  .formatted(row.line(), start)));
      return null;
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
