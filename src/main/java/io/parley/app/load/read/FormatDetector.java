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
 * Decides whether an {@link Input} is a workbook, a CSV table, or lines of JSON or text. The first
 * rule that fits applies:
 *
 * <ol>
 *   <li>A file that is a ZIP archive is a workbook.
 *   <li>An option that only tables have, such as {@code --separator}, means CSV.
 *   <li>An option for dates or numbers means CSV, unless the input is plainly JSON.
 *   <li>A file whose name ends like {@code .csv} is CSV, unless its lines are JSON values.
 * </ol>
 */
final class FormatDetector {
  private final InputContent content;
  private final @Nullable Path file;
  private final String name;
  private final LoadOptions options;

  /** The workbook that {@link #detect} has opened, which the caller must close; or null. */
  @Nullable Workbook workbook;

  /** What the user should know about the detected format; or null. */
  @Nullable Problem warning;

  FormatDetector(InputContent content, @Nullable Path file, String name, LoadOptions options) {
    this.content = content;
    this.file = file;
    this.name = name;
    this.options = options;
  }

  LineFormat detect(Limits limits) throws IOException {
    LineFormat format = new LineFormat(options, null);
    if (file != null && content.isZip()) {
      if (options.namesOtherFormat()) {
        throw new LoadException(
            "the file is a ZIP archive or a workbook, but the options say that it is text; unpack it, or leave out --text, --elements, --records and --cloudevents");
      }
      format = new LineFormat(options, new TableOptions(Workbook.forRows(options)));
      workbook = new Workbook(file, options.text(Option.SHEET), limits);
      warning = workbook.warning();
    } else if (options.namesTable() || (options.namesValues() ? !isJson() : isCsvByName())) {
      format = new LineFormat(options, new TableOptions(options));
    }
    if (format.isTable() && options.has(Option.LINES)) {
      throw new LoadException(
          Problem.of("the file is a table, and has no arrays of lines. Leave out --lines")
              .settledBy(Option.LINES));
    }
    return format;
  }

  private boolean isJson() throws IOException {
    return options.namesOtherFormat()
        || options.has(Option.LINES)
        || Sniffer.isJson(name, content.start());
  }

  private boolean isCsvByName() throws IOException {
    if (file == null || options.namesOtherFormat() || !Sniffer.isCsv(name)) {
      return false;
    }
    // Such a file may be stored as JSON Lines already, and must continue as that.
    if (Sniffer.isJsonLines(content.text())) {
      warning =
          Problem.of("the lines are JSON values, and are appended as such; for CSV, add --csv")
              .or("The file is CSV", Option.CSV, true);
    }
    return warning == null;
  }
}
