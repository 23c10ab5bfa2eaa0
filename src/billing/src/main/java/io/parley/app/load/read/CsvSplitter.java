package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.table.CsvException;
import io.parley.app.load.table.CsvRecords;
import io.parley.app.load.table.CsvRecords.Item;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Gives each record of a table as a JSON object. */
final class CsvSplitter implements Splitter {
  /**
   * Opens the table. That reads its first lines and may fail, so it is left to the first {@link
   * CsvSplitter#next}, whose caller handles bad lines.
   */
  interface Source {
    CsvRecords open() throws IOException;
  }

  private final Source source;

  /** Tells whether the text has ended, for a fault that does not say so itself. */
  private final BooleanSupplier ended;

  private @Nullable CsvRecords records;

  /** The record that was returned or rejected last. */
  private Item last = new Item(1, "", false, Set.of());

  CsvSplitter(Source source, BooleanSupplier ended) {
    this.source = source;
    this.ended = ended;
  }

  @Override
  public @Nullable String next() throws IOException {
    try {
      if (records == null) {
        records = source.open();
      }
      Item item = records.next();
      if (item == null) {
        return null;
      }
      last = item;
      return item.json();
    } catch (BadLineException e) {
      boolean cut = e instanceof CsvException row ? row.unterminated : ended.getAsBoolean();
      last = new Item(e.problems().get(0).line(), "", cut, Set.of());
      throw e;
    }
  }

  @Override
  public String place() {
    return "line " + last.line();
  }

  @Override
  public boolean isUnterminated() {
    return last.unterminated();
  }

  @Override
  public Set<String> typed() {
    return last.typed();
  }
}
