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
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** One sheet of an xlsx file. Its rows are streamed, and each has its number as its line. */
public final class Workbook implements Closeable {
  /** Limits the parts other than sheets, because their texts are kept in memory. */
  private static final long MAX_SHARED_BYTES = 64 << 20;

  private record Sheet(String name, String part, boolean visible) {}

  private final ZipFile zip;
  private final Sheet sheet;
  private final SheetCells cells;
  private final SheetRows.Survey survey;
  private @Nullable Problem warning;

  /** The sheet may be left unnamed if only one is visible and has a table. */
  public Workbook(Path file, @Nullable String sheetName, Limits limits) throws IOException {
    measure(file, limits);
    this.zip = new ZipFile(file.toFile());
    try {
      String main = related("/").getOrDefault("officeDocument", "/xl/workbook.xml");
      Map<String, String> parts = related(main);
      List<Sheet> sheets = new ArrayList<>();
      boolean from1904 = false;
      boolean recalculates = false;
      for (XmlPart xml = open(main); xml.nextIn("workbook"); ) {
        from1904 |= xml.attribute("date1904").matches("1|true");
        recalculates |= xml.attribute("fullCalcOnLoad").matches("1|true");
        if (xml.is("sheet")) {
          String part = parts.getOrDefault(xml.attribute("id"), "a sheet");
          sheets.add(
              new Sheet(xml.attribute("name"), part, xml.attribute("state").matches("|visible")));
        }
      }
      this.cells = new SheetCells(from1904);
      String strings = parts.getOrDefault("sharedStrings", "/xl/sharedStrings.xml");
      if (find(strings).isPresent()) {
        cells.readStrings(open(strings));
      }
      String styles = parts.getOrDefault("styles", "/xl/styles.xml");
      if (find(styles).isPresent()) {
        cells.readStyles(open(styles));
      }
      this.sheet = choose(sheetName, sheets);
      this.survey = SheetRows.Survey.of(open(sheet.part), recalculates);
    } catch (IOException | XMLStreamException | RuntimeException e) {
      zip.close();
      throw e instanceof LoadException known ? known : unreadable(e);
    }
  }

  /** The parts to which this one refers, by their ids and by their types. */
  private Map<String, String> related(String part) throws IOException, XMLStreamException {
    Map<String, String> parts = new HashMap<>();
    // The relationships of /xl/workbook.xml are in /xl/_rels/workbook.xml.rels.
    String list = part.replaceFirst("[^/]*$", "_rels/$0.rels");
    for (XmlPart xml = open(list); xml.nextIn("Relationships"); ) {
      String target = xml.attribute("Target");
      String path = target.startsWith("/") ? target : part.replaceFirst("[^/]*$", "") + target;
      parts.put(xml.attribute("Id"), path);
      parts.put(xml.attribute("Type").replaceFirst(".*/", ""), path);
    }
    return parts;
  }

  private Optional<? extends ZipEntry> find(String part) {
    return zip.stream()
        .filter(entry -> part.equalsIgnoreCase("/" + entry.getName().replace('\\', '/')))
        .findFirst();
  }

  /** Closing the archive closes the part. */
  private XmlPart open(String part) throws IOException {
    try {
      return new XmlPart(
          zip.getInputStream(find(part).orElseThrow(() -> new ZipException(part + " is missing"))));
    } catch (XMLStreamException e) {
      throw unreadable(e);
    }
  }

  /**
   * Checks the archive's size against the limits, and its checksums. It decompresses all parts for
   * that, because the sizes that an archive states may be wrong.
   */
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

  static LoadException unreadable(Exception cause) {
    return new LoadException(
        "the workbook is damaged or incomplete (%s); save it again, or as CSV"
            .formatted(cause.getMessage()));
  }

  /**
   * Returns the named sheet. Without a name, it is the only visible one with a value, or else the
   * only one with a row of two values. If there is no such sheet among several, the user is asked.
   */
  private Sheet choose(@Nullable String name, List<Sheet> all) throws IOException {
    List<Sheet> filled = new ArrayList<>();
    List<Sheet> tables = new ArrayList<>();
    for (Sheet one : all) {
      if (name != null && one.name.equalsIgnoreCase(name)) {
        return one;
      }
      if (one.visible && hasRowOf(1, one)) {
        filled.add(one);
        if (hasRowOf(2, one)) {
          tables.add(one);
        }
      }
    }
    if (name == null && filled.size() < 2) {
      return (filled.isEmpty() ? all : filled).get(0);
    }
    String names = JsonText.listed(filled.stream().map(Sheet::name));
    if (name == null && tables.size() == 1) {
      warning =
          Problem.of(
                  "of the sheets %s, only %s has a table, and is read. For another, give --sheet"
                      .formatted(names, JsonText.shown(tables.get(0).name)))
              .settledBy(Option.SHEET);
      return tables.get(0);
    }
    Problem problem =
        Problem.of(
            name == null
                ? "the workbook has the sheets %s; name one with --sheet".formatted(names)
                : "--sheet: got %s, want one of %s".formatted(JsonText.shown(name), names));
    for (Sheet one : filled) {
      problem = problem.or(one.name, Option.SHEET, one.name);
    }
    throw new LoadException(problem);
  }

  private boolean hasRowOf(int values, Sheet candidate) throws IOException {
    SheetRows rows = new SheetRows(open(candidate.part), cells, SheetRows.Survey.NONE);
    for (Row row = rows.next(); row != null; row = rows.next()) {
      if (row.filled().count() >= values) {
        return true;
      }
    }
    return false;
  }

  public boolean hasCalculatedFormulas() {
    return !survey.computed().isEmpty();
  }

  /** Reads every formula from now on as if it were saved with this result. */
  public void assumeResult(String result) {
    cells.assumedResult = result;
  }

  public boolean hasHiddenRows() {
    return !survey.hidden().isEmpty();
  }

  BitSet hiddenLines() {
    return survey.hidden();
  }

  /** Null unless a sheet with only notes was passed over. */
  public @Nullable Problem warning() {
    return warning;
  }

  /**
   * Adapts the options to a sheet. The separator is a dummy that keeps {@link Layout} from looking
   * for one, and short rows are allowed because a sheet omits empty cells at a row's end.
   */
  public static LoadOptions forRows(LoadOptions options) {
    return options.with(Option.SEPARATOR, "comma").with(Option.SHORT_ROWS, true);
  }

  /** Reads the sheet from its start. */
  SheetRows rows() throws IOException {
    return new SheetRows(open(sheet.part), cells, survey);
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
