package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.table.CsvException;
import io.parley.app.load.table.CsvRecords;
import io.parley.app.load.table.Lines;
import io.parley.app.load.table.TableOptions;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Gives each record of a table as a JSON object. */
final class CsvSplitter implements Splitter {
  private final Lines lines;
  private final TableOptions options;
  private final CsvRecords.Pass pass;
  private @Nullable CsvRecords records;
  private long line = 1;
  private boolean unterminated;

  CsvSplitter(Lines lines, TableOptions options, CsvRecords.Pass pass) {
    this.lines = lines;
    this.options = options;
    this.pass = pass;
  }

  /** The lines of a text. */
  static Lines linesOf(TextReader text) {
    LineSplitter lines = new LineSplitter(text);
    return new Lines() {
      @Override
      public @Nullable String next() throws IOException {
        if (hasEnded()) {
          return null;
        }
        String line = lines.nextOrBlank();
        if (!hasEnded()) {
          return line + "\n";
        }
        // Programs for DOS end a file with Ctrl+Z.
        String last = line.endsWith("\u001a") ? line.substring(0, line.length() - 1) : line;
        return last.isEmpty() ? null : last;
      }

      @Override
      public boolean hasEnded() {
        return lines.isUnterminated();
      }
    };
  }

  @Override
  public @Nullable String next() throws IOException {
    try {
      if (records == null) {
        records = new CsvRecords(lines, options, pass);
      }
      CsvRecords.Item item = records.next();
      if (item == null) {
        return null;
      }
      line = item.line();
      unterminated = item.unterminated();
      return item.json();
    } catch (BadLineException e) {
      line = e.problems().get(0).line();
      unterminated = e instanceof CsvException row ? row.unterminated : lines.hasEnded();
      throw e;
    }
  }

  @Override
  public String place() {
    return "line " + line;
  }

  @Override
  public boolean isUnterminated() {
    return unterminated;
  }
}
