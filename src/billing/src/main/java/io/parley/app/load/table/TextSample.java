package io.parley.app.load.table;

import io.parley.app.load.option.BadLineException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The first lines of a text, which are read ahead to find its layout. */
final class TextSample implements Sample {
  /** Excel's way to state the separator. */
  private static final Pattern STATEMENT = Pattern.compile("(?i)\"?sep=([^\"\n])\"?[\\s,;]*");

  private final Lines source;
  private final List<String> lines = new ArrayList<>();
  private long first = 1;
  private @Nullable Character stated;

  /** A fault in the very last line, which must not hold up the lines before it. */
  private @Nullable BadLineException failure;

  /**
   * Keeps {@code size} lines, from the line {@code from} on.
   *
   * @param ended whether nothing follows the line that the source has rejected
   */
  TextSample(Lines source, BooleanSupplier ended, long from, int size) throws IOException {
    this.source = source;
    try {
      String line;
      while (lines.size() < size && (line = source.next()) != null) {
        Matcher statement = STATEMENT.matcher(line);
        if (first == 1 && lines.isEmpty() && statement.matches()) {
          stated = statement.group(1).charAt(0);
          first++;
        } else if (first < from) {
          first++;
        } else {
          lines.add(line);
        }
      }
    } catch (BadLineException e) {
      if (!ended.getAsBoolean()) {
        throw e;
      }
      failure = e;
    }
  }

  @Override
  public long first() {
    return first;
  }

  @Override
  public @Nullable Character stated() {
    return stated;
  }

  @Override
  public void requireWhole() {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public List<Row> rows(char separator) throws IOException {
    List<Row> rows = new ArrayList<>();
    Iterator<String> kept = lines.iterator();
    RowReader reader = new RowReader(() -> kept.hasNext() ? kept.next() : null, first, separator);
    try {
      for (Row row = reader.next(); row != null; row = reader.next()) {
        rows.add(row);
      }
      return rows;
    } catch (CsvException e) {
      // If this is the text's separator, the fault is reported when the row is reached.
      return rows;
    }
  }

  @Override
  public Rows reader(long line, char separator) throws IOException {
    Iterator<String> kept = lines.listIterator((int) (line - first));
    return new RowReader(() -> kept.hasNext() ? kept.next() : nextBeyond(), line, separator)::next;
  }

  private @Nullable String nextBeyond() throws IOException {
    requireWhole();
    return source.next();
  }
}
