package io.parley.cli.log.csv;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides for each row below the header whether it is a record, is skipped, or is refused. */
final class Table {
  private final Header header;
  private final @Nullable String summaryRows;
  private final SummaryRows summaries;
  private final LocalValues localValues;
  private final Consumer<String> warnings;

  Table(
      Header header,
      char separator,
      CsvOptions options,
      List<Row> sample,
      Consumer<String> warnings) {
    this.header = header;
    this.summaryRows = options.summaryRows;
    this.summaries = new SummaryRows(header.names());
    this.localValues =
        new LocalValues(header.names(), options.formatted(header.columns()), separator, sample);
    this.warnings = warnings;
  }

  /** Null if the row is skipped. */
  @Nullable JsonObject record(Row row) {
    if (header.isRepeatedBy(row)) {
      warnings.accept("line %s repeats the header, and is skipped".formatted(row.line()));
      return null;
    }
    if (!"keep".equals(summaryRows) && summaries.test(row)) {
      String start = Row.shown(row.cell(row.filled().findFirst().orElseThrow()));
      if (summaryRows == null) {
        throw new CsvException(
            row,
            "the row that begins with %s looks like a total or a note, not a record; add --summary-rows skip or --summary-rows keep"
                .formatted(start));
      }
      warnings.accept(
          "line %s, which begins with %s, is skipped as a total or a note"
              .formatted(row.line(), start));
      return null;
    }
    JsonObject record = header.record(row);
    localValues.check(row);
    return record;
  }
}
