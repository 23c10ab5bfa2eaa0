package io.parley.app.load.read;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.table.Workbook;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Another way in which a file may have been loaded, and which gives its rows other identities.
 *
 * @param cause what to say of a row that the stream has in this reading
 */
public record OtherReading(LoadOptions options, String cause) {
  /** The readings that fit this file. Most files have none. */
  public static List<OtherReading> of(Input input) throws IOException {
    List<OtherReading> all = new ArrayList<>();
    LoadOptions options = input.options();
    // An earlier load may have kept a total above the records.
    if ("skip".equals(options.text(Option.SUMMARY_ROWS))) {
      all.add(
          new OtherReading(
              options.with(Option.SUMMARY_ROWS, "keep"), "this total was loaded as a record"));
    }
    Workbook book = input.workbook();
    // A row without an id is known by its number, which shifts if hidden rows are loaded or left
    // out. An id stays the same either way, so a file with ids needs no such reading.
    if (book != null && book.hasHiddenRows() && !options.hasIds()) {
      boolean skips = "skip".equals(options.text(Option.HIDDEN_ROWS));
      all.add(
          new OtherReading(
              options.with(Option.HIDDEN_ROWS, skips ? "keep" : "skip"),
              "the file was loaded %s its hidden rows".formatted(skips ? "with" : "without")));
    }
    if (options.has(Option.LINES)) {
      LoadOptions whole = options.without(Option.LINES, Option.FILL_DOWN);
      // An earlier load without --lines cannot have taken its key or id from a member of the lines.
      // So the reading is also tried without the key's options, and then without the id's too.
      LoadOptions keyless = whole.without(Option.KEY_FIELD, Option.MISSING_KEY, Option.PLAIN_KEYS);
      Stream.of(whole, keyless, keyless.without(Option.ID_FIELD, Option.ROW_IDS, Option.REPLACE))
          .distinct()
          .forEach(one -> all.add(new OtherReading(one, "this record was loaded as one entry")));
    } else if (!input.format().isTable() && !options.has(Option.ID_FIELD)) {
      for (String path : arraysOfFirstRecord(input)) {
        all.add(
            new OtherReading(
                options.with(Option.LINES, path),
                "this record was loaded with an entry for each of its lines"));
      }
    }
    String records = options.text(Option.RECORDS);
    if (records != null) {
      for (String path : Wrapper.overlapping(input.start(), records)) {
        all.add(
            new OtherReading(
                options.with(Option.RECORDS, path),
                "this record was loaded with the records in " + path));
      }
    }
    return all;
  }

  private static List<String> arraysOfFirstRecord(Input input) throws IOException {
    input.rewind();
    try {
      Line first = input.next();
      return first == null ? List.of() : OrderSplitter.arrays(first.fields());
    } catch (LoadException e) {
      // The load itself reports the fault.
      return List.of();
    }
  }
}
