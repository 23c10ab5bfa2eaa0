package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.table.Lines;
import io.parley.text.Utf8;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Gives the lines that are not blank, without a byte order mark. */
final class LineSplitter implements Splitter {
  private final TextReader text;
  private long number;

  LineSplitter(TextReader text) {
    this.text = text;
  }

  @Override
  public @Nullable String next() throws IOException {
    // The first line is read even if a look ahead has already met the end. That end may be a fault
    // of gzip, which only reading a line reports.
    while (number == 0 || !text.hasEnded()) {
      String line = nextOrBlank();
      if (!line.isBlank()) {
        return line;
      }
    }
    return null;
  }

  /** The next of a table's {@link Lines}. */
  @Nullable String nextWithBreak() throws IOException {
    if (text.hasEnded()) {
      return null;
    }
    String line = nextOrBlank();
    if (!text.hasEnded()) {
      return line + "\n";
    }
    // Programs for DOS end a file with Ctrl+Z.
    String last = line.endsWith("\u001a") ? line.substring(0, line.length() - 1) : line;
    return last.isEmpty() ? null : last;
  }

  private String nextOrBlank() throws IOException {
    number++;
    return text.checked(Utf8.withoutBom(read()), this);
  }

  private String read() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = text.read(); next >= 0 && next != '\n'; next = text.read()) {
      if (line.length() == TextReader.MAX_CHARS) {
        throw new BadLineException(
            place(),
            "longer than any entry may be (parley.max-value); for a JSON array, add --elements");
      }
      // Zeros at the very start are dropped. If a log is truncated while its writer keeps its
      // position, the file is filled with zeros up to there.
      if (next != 0 || number > 1 || !line.isEmpty()) {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public String place() {
    return "line " + number;
  }

  @Override
  public boolean isUnterminated() {
    return text.hasEnded();
  }
}
