package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Problem;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The records of a CSV text or a sheet. Its faults are {@link CsvException}s. */
public final class CsvRecords {
  private static final int SAMPLE_LINES = 50;

  /**
   * A record, before {@link TableOptions#convert}.
   *
   * @param line where it begins
   * @param json an object with a string for each column, however the text spelled the table
   * @param unterminated whether the text ends within it
   * @param typed the columns whose cells are numbers or dates already, and need no conversion
   */
  public record Item(long line, String json, boolean unterminated, Set<String> typed) {}

  /**
   * How one pass reads.
   *
   * @param live whether the lines may come slowly, so that they are read ahead only if need be
   * @param cautious whether a fault in the first records is reported before any of them
   */
  public record Pass(boolean live, boolean cautious, Consumer<Problem> warnings) {}

  private final Sample.Rows rows;

  /** Null for a text without rows. */
  private final @Nullable Table table;

  /** Reads and checks the first lines. */
  public CsvRecords(Lines lines, BooleanSupplier ended, TableOptions options, Pass pass)
      throws IOException {
    this(
        new TextSample(
            lines,
            ended,
            Objects.requireNonNullElse(options.headerLine, 1L),
            // With nothing to guess, a pipe's first record need not wait for a whole sample.
            pass.live() && options.separator() != null && options.locatesHeader()
                ? 1
                : SAMPLE_LINES),
        new BitSet(),
        options,
        pass);
  }

  public CsvRecords(Workbook book, TableOptions options, Pass pass) throws IOException {
    this(new SheetSample(book.rows(), options, SAMPLE_LINES), book.hiddenLines(), options, pass);
  }

  private CsvRecords(Sample sample, BitSet hidden, TableOptions options, Pass pass)
      throws IOException {
    Consumer<Problem> warnings = pass.warnings();
    Layout layout = Layout.of(sample, options, warnings);
    rows = sample.reader(layout.line(), layout.separator());
    Row written = options.hasHeader() ? rows.next() : null;
    if (written == null && options.hasHeader()) {
      if (options.headerLine != null && sample.first() > 1) {
        throw new CsvException(
            options.headerLine, true, "the input ends before the header (--header-line)");
      }
      table = null;
      return;
    }
    List<Row> first =
        sample.rows(layout.separator()).stream()
            .filter(row -> written == null || row.line() > written.line())
            .toList();
    Header header = new Header(written, layout.separator(), options, first);
    // A header that is still being written may lack a column that an option names.
    if (written != null && written.unterminated()) {
      table = null;
      return;
    }
    if (pass.cautious()) {
      tryOut(
          new Table(header, layout.separator(), options, first, hidden, warning -> {}),
          first,
          options);
    }
    table = new Table(header, layout.separator(), options, first, hidden, warnings);
  }

  /**
   * Throws the first fault among the sampled rows. An early fault often means that the whole table
   * is misread, so no record may be stored before it. A {@link Table} keeps state from row to row,
   * so this needs one of its own.
   */
  private static void tryOut(Table table, List<Row> rows, TableOptions options) {
    for (Row row : rows) {
      Map<String, String> record = row.unterminated() ? null : table.record(row);
      List<Problem> problems =
          record == null ? List.of() : options.convert(record, table.typed(), "line " + row.line());
      if (!problems.isEmpty()) {
        throw new CsvException(row, problems);
      }
    }
  }

  /** Null at the end. */
  public @Nullable Item next() throws IOException {
    Row row;
    while (table != null && (row = rows.next()) != null) {
      try {
        Map<String, String> record = table.record(row);
        if (record != null) {
          return new Item(row.line(), JsonText.record(record), row.unterminated(), table.typed());
        }
      } catch (CsvException e) {
        throw e.skippable();
      }
    }
    return null;
  }
}
