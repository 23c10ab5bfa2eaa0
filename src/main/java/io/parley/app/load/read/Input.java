package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Questions;
import io.parley.app.load.table.CsvRecords;
import io.parley.app.load.table.Lines;
import io.parley.app.load.table.TableOptions;
import io.parley.app.load.table.Workbook;
import io.parley.text.internal.CountingInput;
import io.parley.text.internal.GzipInput;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The lines of a file or a pipe. A file stays open, so renaming it meanwhile changes nothing. */
public final class Input implements Closeable {
  private static final byte[] ZIP = {'P', 'K', 3, 4};

  /** Is told how a pass over the input goes. */
  public interface Listener {
    Listener NONE = new Listener() {};

    /** The count is of the file's own bytes, before decompression. */
    default void bytesRead(long count) {}

    /** Runs before the reader waits for input. */
    default void idle() {}

    default void warning(Problem warning) {}
  }

  private final InputStream in;
  private final @Nullable Path file;
  private final String name;
  private final LoadOptions options;
  private final Limits limits;
  private final BooleanSupplier written;
  private LineFormat format;
  private @Nullable Workbook workbook;
  private @Nullable Problem aboutFormat;
  private @Nullable GzipInput gzip;
  private @Nullable Splitter splitter;
  private @Nullable TextReader peeked;
  private Listener listener = Listener.NONE;
  private SeenIds ids = new SeenIds(false);
  private ShapeHints shapes = ShapeHints.NONE;
  private long rows;
  private @Nullable String repeated;
  private @Nullable String incomplete;

  /**
   * Reads a pipe, or a file of which {@code in} is a {@link FileInputStream}.
   *
   * @param file null for a pipe
   * @param name what the user calls the file, with or without its folders
   * @param written tells whether a program may still add to the input. It may wait to tell
   */
  public Input(
      InputStream in,
      @Nullable Path file,
      String name,
      LoadOptions options,
      Limits limits,
      BooleanSupplier written)
      throws IOException {
    this(in, file, name, options, limits, written, false);
  }

  private Input(
      InputStream in,
      @Nullable Path file,
      String name,
      LoadOptions options,
      Limits limits,
      BooleanSupplier written,
      boolean legacy)
      throws IOException {
    this.in = in;
    this.file = file;
    this.name = name;
    this.options = options.checked();
    this.limits = limits;
    this.written = written;
    this.format = new LineFormat(options, null);
    if (file != null && Arrays.equals(in.readNBytes(ZIP.length), ZIP)) {
      if (options.namesOtherFormat()) {
        throw new LoadException(
            "got a ZIP archive or a workbook, want text; unpack it, or leave out --text, --elements, --records and --cloudevents");
      }
      this.format = new LineFormat(options, new TableOptions(Workbook.forRows(options), legacy));
      this.workbook = new Workbook(file, options.text(Option.SHEET), limits, legacy);
      this.aboutFormat = workbook.warning();
    } else if (options.namesTable() || (options.namesValues() ? !isJson() : isCsvByName())) {
      this.format = new LineFormat(options, new TableOptions(options, legacy));
    }
    if (format.isTable() && options.has(Option.LINES)) {
      throw new LoadException(
          Problem.of("the file is a table, and has no arrays of lines. Leave out --lines")
              .settledBy(Option.LINES));
    }
  }

  /** Opens a file that is complete. */
  public static Input open(Path file, String name, LoadOptions options, Limits limits)
      throws IOException {
    return open(file, name, options, limits, false);
  }

  private static Input open(
      Path file, String name, LoadOptions options, Limits limits, boolean legacy)
      throws IOException {
    InputStream in = new FileInputStream(file.toFile());
    try {
      return new Input(in, file, name, options, limits, () -> false, legacy);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  /** Opens the file again with other columns left out, and perhaps as release 1.0.0 read it. */
  public Input reopen(List<String> leftOut, boolean legacy) throws IOException {
    LoadOptions other = options.with(Option.LEAVE_OUT, null).with(Option.LEAVE_OUT, leftOut);
    return open(Objects.requireNonNull(file), name, other, limits, legacy);
  }

  /** Whether it is a workbook in which a formula has a result other than 0. */
  public boolean hasCalculatedFormulas() {
    return workbook != null && workbook.hasCalculatedFormulas();
  }

  /** Opens a workbook again as release 1.0.0 read it while all its formulas had this result. */
  public Input reopenUncalculated(String result) throws IOException {
    Input other = reopen(List.of(), true);
    Objects.requireNonNull(other.workbook).assumeResult(result);
    return other;
  }

  /** Opens the file again, to read it in another way. */
  public Input reopen(OtherReading reading) throws IOException {
    Input other = open(Objects.requireNonNull(file), name, reading.options(), limits);
    if (other.workbook != null && reading.oldDurations()) {
      other.workbook.misreadDurations();
    }
    return other;
  }

  @Nullable Workbook workbook() {
    return workbook;
  }

  /** Whether release 1.0.0 may have made other entries of it. */
  public boolean mayDifferFromLegacy() {
    return options.has(Option.SUMMARY_ROWS)
        || (workbook != null && (options.namesValues() || workbook.mayDifferFromLegacy()));
  }

  /** The first characters of a text. A file must be rewound afterwards. */
  String start() throws IOException {
    TextReader text = text();
    peeked = file == null ? text : null;
    return text.peek();
  }

  private boolean isJson() throws IOException {
    return options.namesOtherFormat() || options.has(Option.LINES) || Sniffer.isJson(name, start());
  }

  private boolean isCsvByName() throws IOException {
    if (file == null || options.namesOtherFormat() || !Sniffer.isCsv(name)) {
      return false;
    }
    // Released commands read such a file as JSON Lines, and it must continue as that.
    if (Sniffer.isJsonLines(text())) {
      aboutFormat =
          Problem.of("the lines are JSON values, and are appended as such; for CSV, add --csv")
              .or("The file is CSV", Option.CSV, true);
    }
    return aboutFormat == null;
  }

  /** The name with its folders. */
  public String path() {
    return name;
  }

  public String fileName() {
    return name.substring(
        Math.max(name.lastIndexOf('/'), name.lastIndexOf(File.separatorChar)) + 1);
  }

  /** Whether it can be read more than once. */
  public boolean isFile() {
    return file != null;
  }

  public LoadOptions options() {
    return options;
  }

  public LineFormat format() {
    return format;
  }

  /** One of xlsx, csv, text, cloudevents and json. */
  public String formatName() {
    if (format.isTable()) {
      return workbook == null ? "csv" : "xlsx";
    }
    if (options.has(Option.CLOUDEVENTS)) {
      return "cloudevents";
    }
    return options.has(Option.TEXT) ? "text" : "json";
  }

  /** A column that differs from one of these only in case is given its spelling. */
  public void spellColumnsAs(Collection<String> names) {
    TableOptions table = format.table();
    if (table != null) {
      table.spellAs(names);
    }
  }

  /**
   * Reads a file to its end if a late fault can show that earlier lines are wrong: a checksum of
   * gzip, or in a table a 13th month. A file that must keep to limits is read to its end too.
   */
  public void verify() throws IOException {
    boolean limited = !limits.equals(Limits.NONE);
    listener = Listener.NONE;
    InputStream bytes = bytes();
    if (gzip != null || limited) {
      bytes.transferTo(OutputStream.nullOutputStream());
    }
    GzipInput.Fault fault = gzip == null ? null : gzip.fault();
    if (fault == GzipInput.Fault.DAMAGED) {
      throw new IOException(fault.reason + ". Nothing was appended");
    }
    // Another fault of gzip is reported once the lines before it are appended.
    if (limited
        || options.has(Option.LEAVE_OUT, Option.LINES)
        || (fault == null && (format.isTable() || options.namesValues()))) {
      rewind();
      try {
        while (next() != null) {
          // Reading a line checks it.
        }
      } catch (BadLineException e) {
        throw Questions.asksFormat(e.problems().get(0)) ? LaterQuestions.with(e, this) : e;
      }
    }
  }

  public void rewind() throws IOException {
    rewind(Listener.NONE, true);
  }

  /**
   * Begins to read. A pipe allows this once.
   *
   * @param cautious whether a fault in a table's first records is reported before any of them. It
   *     is false in a dry run
   */
  public void rewind(Listener listener, boolean cautious) throws IOException {
    this.listener = listener;
    ids = new SeenIds(file == null);
    rows = 0;
    incomplete = null;
    if (aboutFormat != null) {
      listener.warning(aboutFormat);
    }
    TableOptions table = format.table();
    if (table != null) {
      CsvRecords.Pass pass = new CsvRecords.Pass(file == null, cautious, listener::warning);
      Workbook book = workbook;
      if (book == null) {
        Lines lines = CsvSplitter.linesOf(text());
        splitter = new CsvSplitter(() -> new CsvRecords(lines, table, pass), lines::hasEnded);
      } else {
        splitter = new CsvSplitter(() -> new CsvRecords(book, table, pass), () -> false);
      }
      return;
    }
    TextReader text = text();
    shapes = new ShapeHints(text, options, !cautious);
    format.elements =
        options.has(Option.ELEMENTS, Option.RECORDS)
            || (options.has(Option.CLOUDEVENTS)
                ? text.beginsWith('[')
                : !options.has(Option.TEXT) && Sniffer.isIndentedArray(text.peek()));
    Splitter records =
        format.elements
            ? new ElementSplitter(text, options.text(Option.RECORDS), listener::warning)
            : new LineSplitter(text);
    String lines = options.text(Option.LINES);
    splitter =
        lines == null ? records : new OrderSplitter(records, lines, options, listener::warning);
  }

  private TextReader text() throws IOException {
    if (peeked != null) {
      return peeked;
    }
    InputStream bytes = bytes();
    return new TextReader(bytes, gzip, options.encoding(), () -> listener.idle());
  }

  /** The content from its start, decompressed. */
  private InputStream bytes() throws IOException {
    if (file != null) {
      ((FileInputStream) in).getChannel().position(0);
    }
    InputStream bytes =
        new BufferedInputStream(new CountingInput(in, count -> listener.bytesRead(count)));
    gzip = GzipInput.of(bytes);
    return limits.applyTo(gzip == null ? bytes : gzip);
  }

  /** Null at the end, or at a last line that is invalid because it is not whole yet. */
  public @Nullable Line next() throws IOException {
    Splitter pieces = Objects.requireNonNull(splitter);
    String text = null;
    try {
      text = pieces.next();
      if (text == null) {
        requireMembers();
        return null;
      }
      limits.requireRows(++rows);
      Line line = format.line(pieces, text, ids::numbered);
      if (rows == 1 && !format.isTable() && !options.has(Option.CLOUDEVENTS)) {
        format.members.hints(line).forEach(listener::warning);
        // A pipe's first record is stored before a later one could show that a name is right.
        if (file == null) {
          format.members.requireNames(warning -> {});
        }
      }
      String id = options.has(Option.ID_FIELD) && !options.has(Option.ROW_IDS) ? line.id() : null;
      repeated = id == null ? null : ids.repeated(line, id, isFile() && format.isTable());
      shapes.see(line, rows == 1 && !pieces.isPart(), listener::warning);
      return line;
    } catch (BadLineException e) {
      if (pieces.isUnterminated() && isGrowing()) {
        requireMembers();
        return null;
      }
      if (rows == (text == null ? 0 : 1) && !pieces.isPart()) {
        shapes.requireNoWrapper(pieces.place());
      }
      throw text == null ? e : e.skippable();
    }
  }

  private void requireMembers() {
    if (!format.isTable() && rows > 0) {
      format.members.requireNames(listener::warning);
    }
  }

  /** The place of an earlier line with the id and the content of the one that was returned last. */
  public @Nullable String repeated() {
    return repeated;
  }

  /** The place of the last line, if it is left for a later run. */
  public @Nullable String incomplete() {
    return incomplete;
  }

  /** Whether more may follow the line in which the input ends. May wait a few seconds to tell. */
  public boolean isGrowing() {
    boolean growing =
        workbook == null
            && (options.has(Option.GROWING) || (gzip == null && written.getAsBoolean()));
    incomplete = growing ? Objects.requireNonNull(splitter).place() : null;
    return growing;
  }

  @Override
  public void close() throws IOException {
    try (in) {
      if (workbook != null) {
        workbook.close();
      }
    }
  }
}
