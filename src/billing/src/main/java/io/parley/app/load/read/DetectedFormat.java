package io.parley.app.load.read;

import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.table.TableOptions;
import io.parley.app.load.table.Workbook;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Whether an {@link Input} is a workbook, a CSV table, or lines of JSON or text. The first rule
 * that fits applies:
 *
 * <ol>
 *   <li>A file that is a ZIP archive is a workbook.
 *   <li>An option that only tables have, such as {@code --separator}, means CSV.
 *   <li>An option for dates or numbers means CSV, unless the input is plainly JSON.
 *   <li>A file whose name ends like {@code .csv} is CSV, unless its lines are JSON values.
 * </ol>
 *
 * @param workbook the workbook that was opened, which the caller must close; or null
 * @param warning what the user should know about the format; or null
 */
record DetectedFormat(LineFormat lines, @Nullable Workbook workbook, @Nullable Problem warning) {
  private static final Problem JSON_LINES =
      Problem.of("the lines are JSON values, and are appended as such; for CSV, add --csv")
          .or("The file is CSV", Option.CSV, true);

  static DetectedFormat of(
      InputContent content, @Nullable Path file, String name, LoadOptions options, Limits limits)
      throws IOException {
    if (file != null && content.isZip()) {
      if (options.namesOtherFormat()) {
        throw new LoadException(
            "the file is a ZIP archive or a workbook, but the options say that it is text; unpack it, or leave out --text, --elements, --records and --cloudevents");
      }
      LineFormat rows = table(options, Workbook.forRows(options));
      Workbook book = new Workbook(file, options.text(Option.SHEET), limits);
      return new DetectedFormat(rows, book, book.warning());
    }
    boolean isCsv = options.namesTable();
    Problem warning = null;
    if (!isCsv && options.namesValues()) {
      isCsv =
          !options.namesOtherFormat()
              && !options.has(Option.LINES)
              && !Sniffer.isJson(name, content.start());
    } else if (!isCsv && file != null && !options.namesOtherFormat() && Sniffer.isCsv(name)) {
      // Such a file may be stored as JSON Lines already, and must continue as that.
      isCsv = !Sniffer.isJsonLines(content.text());
      warning = isCsv ? null : JSON_LINES;
    }
    return new DetectedFormat(
        isCsv ? table(options, options) : new LineFormat(options, null), null, warning);
  }

  private static LineFormat table(LoadOptions options, LoadOptions ofRows) {
    LineFormat format = new LineFormat(options, new TableOptions(ofRows));
    if (options.has(Option.LINES)) {
      throw new LoadException(
          Problem.of("the file is a table, and has no arrays of lines. Leave out --lines")
              .settledBy(Option.LINES));
    }
    return format;
  }
}
