package io.parley.cli.log;

import io.parley.cli.log.csv.CsvException;
import io.parley.cli.log.csv.CsvOptions;
import io.parley.cli.log.csv.CsvRecords;
import io.parley.cli.log.csv.Lines;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives each record of a CSV text as a JSON object. */
final class CsvSplitter implements Splitter {
  private final LineSplitter lines;
  private final CsvOptions options;
  private final boolean live;
  private final Consumer<String> warnings;
  private @Nullable CsvRecords records;
  private String place = "line 1";
  private boolean unterminated;

  CsvSplitter(TextReader text, CsvOptions options, boolean live, Consumer<String> warnings) {
    this.lines = new LineSplitter(text);
    this.options = options;
    this.live = live;
    this.warnings = warnings;
  }

  @Override
  public @Nullable String next() throws IOException {
    try {
      if (records == null) {
        records = new CsvRecords(new AllLines(), options, live, warnings);
      }
      CsvRecords.Item item = records.next();
      if (item == null) {
        return null;
      }
      at("line " + item.line(), item.unterminated());
      return item.json();
    } catch (CsvException e) {
      at("line " + e.line, e.unterminated);
      throw new BadLineException(place, String.valueOf(e.getMessage()));
    } catch (BadLineException e) {
      at(lines.place(), lines.isUnterminated());
      throw e;
    }
  }

  private void at(String place, boolean unterminated) {
    this.place = place;
    this.unterminated = unterminated;
  }

  @Override
  public String place() {
    return place;
  }

  @Override
  public boolean isUnterminated() {
    return unterminated;
  }

  private final class AllLines implements Lines {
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
  }
}
