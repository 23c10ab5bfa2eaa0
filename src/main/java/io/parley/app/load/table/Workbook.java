package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/**
 * One sheet of an xlsx file, as lines of CSV, so that it is checked as any other table is. A line
 * has the number of its row.
 */
public final class Workbook implements Closeable {
  /** Limits the parts other than sheets, because the library keeps their texts in memory. */
  private static final long MAX_SHARED_BYTES = 64 << 20;

  private final ReadableWorkbook book;
  private final Sheet sheet;
  private final SheetCells cells;
  private @Nullable Problem warning;

  /** The sheet may be left unnamed if only one is visible and has a table. */
  public Workbook(Path file, @Nullable String sheetName, Limits limits) throws IOException {
    measure(file, limits);
    try {
      this.book = new ReadableWorkbook(file.toFile(), new ReadingOptions(true, false));
    } catch (RuntimeException e) {
      throw unreadable(e);
    }
    try {
      this.sheet = choose(sheetName);
    } catch (IOException | RuntimeException e) {
      book.close();
      throw e instanceof LoadException known ? known : unreadable(e);
    }
    this.cells = new SheetCells(book.isDate1904());
  }

  /** Decompresses all parts, because the sizes that an archive states may be wrong. */
  private static void measure(Path file, Limits limits) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      if (zip.stream().noneMatch(part -> part.getName().matches("(?i).*workbook[0-9]*\\.xml"))) {
        throw new LoadException(
            "got a ZIP archive that is not an xlsx workbook; unpack it, or save it as xlsx or CSV");
      }
      long all = 0;
      long shared = 0;
      byte[] buffer = new byte[1 << 16];
      for (ZipEntry part : Collections.list(zip.entries())) {
        boolean kept = part.getName().matches("(?i).*(strings|styles|workbook)[^/]*");
        try (CheckedInputStream in =
            new CheckedInputStream(zip.getInputStream(part), new CRC32())) {
          for (int count; (count = in.read(buffer)) >= 0; ) {
            all += count;
            shared += kept ? count : 0;
            limits.requireBytes(all);
            if (shared > MAX_SHARED_BYTES) {
              throw new LoadException(
                  "the workbook has more than 64 MiB of different texts and styles; save it as CSV");
            }
          }
          if (in.getChecksum().getValue() != part.getCrc()) {
            throw new ZipException("wrong checksum");
          }
        }
      }
    } catch (ZipException | EOFException e) {
      throw unreadable(e);
    }
  }

  private static LoadException unreadable(Exception cause) {
    return new LoadException(
        "the workbook is damaged or incomplete (%s); save it again, or as CSV"
            .formatted(cause.getMessage()));
  }

  private Sheet choose(@Nullable String name) throws IOException {
    List<Sheet> all = book.getSheets().toList();
    List<Sheet> filled = new ArrayList<>();
    List<Sheet> tables = new ArrayList<>();
    for (Sheet one : all) {
      if (name != null && one.getName().equalsIgnoreCase(name)) {
        return one;
      }
      if (one.getVisibility() == SheetVisibility.VISIBLE && hasRowOf(1, one)) {
        filled.add(one);
        if (hasRowOf(2, one)) {
          tables.add(one);
        }
      }
    }
    if (name == null && filled.size() < 2) {
      return (filled.isEmpty() ? all : filled).get(0);
    }
    String names =
        String.join(", ", filled.stream().map(one -> JsonText.shown(one.getName())).toList());
    if (name == null && tables.size() == 1) {
      warning =
          Problem.of(
                  "of the sheets %s, only %s has a table, and is read. For another, give --sheet"
                      .formatted(names, JsonText.shown(tables.get(0).getName())))
              .settledBy(Option.SHEET);
      return tables.get(0);
    }
    Problem problem =
        Problem.of(
            name == null
                ? "the workbook has the sheets %s; name one with --sheet".formatted(names)
                : "--sheet: got %s, want one of %s".formatted(JsonText.shown(name), names));
    for (Sheet one : filled) {
      problem = problem.or(one.getName(), Option.SHEET, one.getName());
    }
    throw new LoadException(problem);
  }

  private static boolean hasRowOf(int values, Sheet sheet) throws IOException {
    try (var rows = sheet.openStream()) {
      return rows.anyMatch(
          row ->
              row.stream().filter(cell -> cell != null && !cell.getText().isBlank()).count()
                  >= values);
    }
  }

  /** Null unless a sheet with only notes was passed over. */
  public @Nullable Problem warning() {
    return warning;
  }

  /** The options that read its lines. */
  public static LoadOptions forLines(LoadOptions options) {
    return options.with(Option.SEPARATOR, "comma").with(Option.SHORT_ROWS, true);
  }

  /** Reads the sheet from its start. */
  public Lines lines() throws IOException {
    return new SheetLines();
  }

  @Override
  public void close() throws IOException {
    book.close();
  }

  private final class SheetLines implements Lines {
    private final Iterator<org.dhatim.fastexcel.reader.Row> rows = sheet.openStream().iterator();
    private @Nullable String waiting;
    private long waitingAt;
    private long given;
    private int width;
    private boolean ended;

    SheetLines() throws IOException {}

    @Override
    public @Nullable String next() {
      try {
        if (waiting == null && rows.hasNext()) {
          var row = rows.next();
          waitingAt = row.getRowNum();
          waiting = line(row.stream().map(cells::text).toList());
        }
      } catch (RuntimeException e) {
        throw unreadable(e);
      }
      ended = waiting == null;
      if (++given < waitingAt) {
        return "\n";
      }
      String line = waiting;
      waiting = null;
      return line;
    }

    /** A sheet may have empty cells with a style beyond its table, and lacks those without one. */
    private String line(List<String> texts) {
      Row row = new Row(waitingAt, texts, false);
      width = Math.max(width, row.width());
      return IntStream.range(0, width)
          .mapToObj(column -> '"' + row.cell(column).replace("\"", "\"\"") + '"')
          .collect(Collectors.joining(",", "", "\n"));
    }

    @Override
    public boolean hasEnded() {
      return ended;
    }
  }
}
