package io.parley.app.load.table;

import io.parley.text.internal.FormulaMarks;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;

/** Parses rows as RFC 4180 says, but drops blanks around cells and rows without a value. */
final class RowReader {
  /**
   * The most characters of one row, which is above the largest {@code parley.max-value}. It keeps a
   * quote that is never closed from drawing the whole input into memory.
   */
  private static final int MAX_CHARS = 1 << 20;

  private final Lines lines;
  private final Iterator<CSVRecord> records;

  /** The number of the last line that the parser has been given. */
  private long line;

  /** The line on which the current row begins. A quoted cell may span lines. */
  private long start;

  /** The characters of the current row so far. */
  private int chars;

  /** Whether the input has ended, or the last line that was read lacks its line break. */
  private boolean ended;

  /** {@code first} is the number of the first line. */
  RowReader(Lines lines, long first, char separator) throws IOException {
    this.lines = lines;
    this.line = first - 1;
    this.records =
        CSVFormat.RFC4180
            .builder()
            .setDelimiter(separator)
            .setIgnoreSurroundingSpaces(true)
            .get()
            .parse(new LineByLine())
            .iterator();
  }

  /** Null at the end. */
  @Nullable Row next() throws IOException {
    try {
      while (true) {
        start = line + 1;
        chars = 0;
        if (!records.hasNext()) {
          return null;
        }
        List<String> cells = records.next().toList();
        cells.replaceAll(FormulaMarks::remove);
        Row row = new Row(start, cells, ended);
        if (row.width() > 0) {
          return row;
        }
      }
    } catch (UncheckedIOException e) {
      if (!(e.getCause() instanceof CSVException cause)) {
        throw Objects.requireNonNull(e.getCause());
      }
      throw new CsvException(
          start,
          ended,
          String.valueOf(cause.getMessage()).contains("EOF")
              ? "the input ends before a quote in this row is closed"
              : "got text after a closing quote%s, want a separator; write a quote within quotes as \"\""
                  .formatted(line == start ? "" : " on line " + line));
    }
  }

  /** Keeps the parser from reading beyond a row, which would wait for a pipe and miscount lines. */
  private final class LineByLine extends Reader {
    private String text = "";
    private int position;

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      if (position == text.length()) {
        String next = lines.next();
        ended = next == null || !next.endsWith("\n");
        if (next == null) {
          return -1;
        }
        line++;
        chars += next.length();
        if (chars > MAX_CHARS) {
          throw new CsvException(
              start,
              false,
              "longer than any entry may be (parley.max-value); is a quote left open?");
        }
        text = next;
        position = 0;
      }
      int count = Math.min(length, text.length() - position);
      text.getChars(position, position + count, buffer, offset);
      position += count;
      return count;
    }

    @Override
    public void close() {}
  }
}
