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
import io.parley.text.internal.GzipInput;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file or a pipe as {@link Line}s, each of which becomes one entry.
 *
 * <p>A <b>pass</b> begins with {@link #rewind()}, and calls {@link #next} until that returns null.
 * In it, a {@link Splitter} cuts the {@link InputContent} into pieces, and the {@link LineFormat}
 * gives each piece its payload, key and id. A file allows many passes, and stays open between them,
 * so renaming it meanwhile changes nothing. A pipe allows one pass.
 *
 * <p>The {@code reopen} methods read the same file as an earlier load may have read it, so that the
 * loader can tell whether the stream has its rows in another form.
 */
public final class Input implements Closeable {
  /**
   * Is told how a pass over the input goes.
   *
   * @param bytesRead gets the count of the file's own bytes, before decompression
   * @param idle runs before the reader waits for input
   */
  public record Listener(LongConsumer bytesRead, Runnable idle, Consumer<Problem> warnings) {
    public static final Listener NONE = new Listener(_ -> {}, () -> {}, _ -> {});
  }

  private final InputStream in;
  private final @Nullable Path file;
  private final String name;
  private final LoadOptions options;
  private final Limits limits;
  private final BooleanSupplier mayGrow;
  private final InputContent content;
  private final LineFormat format;
  private final @Nullable Workbook workbook;
  private final @Nullable Problem formatWarning;

  // The state of the current pass.
  private @Nullable Splitter splitter;
  private Consumer<Problem> warnings = Listener.NONE.warnings;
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
   * @param mayGrow tells whether a program may still add to the input. It may wait to tell
   */
  public Input(
      InputStream in,
      @Nullable Path file,
      String name,
      LoadOptions options,
      Limits limits,
      BooleanSupplier mayGrow)
      throws IOException {
    this.in = in;
    this.file = file;
    this.name = name;
    this.options = options.checked();
    this.limits = limits;
    this.mayGrow = mayGrow;
    this.content = new InputContent(in, file != null, options.encoding(), limits);
    DetectedFormat detected = DetectedFormat.of(content, file, name, options, limits);
    this.format = detected.lines();
    this.workbook = detected.workbook();
    this.formatWarning = detected.warning();
  }

  /** Opens a file that is complete. */
  public static Input open(Path file, String name, LoadOptions options, Limits limits)
      throws IOException {
    InputStream in = new FileInputStream(file.toFile());
    try {
      return new Input(in, file, name, options, limits, () -> false);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  /** Opens the file again with other columns left out. */
  public Input reopen(List<String> leftOut) throws IOException {
    return reopen(options.without(Option.LEAVE_OUT).with(Option.LEAVE_OUT, leftOut));
  }

  /** Whether it is a workbook in which a formula has a result other than 0. */
  public boolean hasCalculatedFormulas() {
    return workbook != null && workbook.hasCalculatedFormulas();
  }

  /** Opens a workbook again as it was while all its formulas had this result. */
  public Input reopenUncalculated(String result) throws IOException {
    Input other = reopen(options.list(Option.LEAVE_OUT));
    Objects.requireNonNull(other.workbook).assumeResult(result);
    return other;
  }

  /** Opens the file again, to read it in another way. */
  public Input reopen(LoadOptions other) throws IOException {
    return open(Objects.requireNonNull(file), name, other, limits);
  }

  @Nullable Workbook workbook() {
    return workbook;
  }

  public boolean isWorkbook() {
    return workbook != null;
  }

  /** The first characters of a text. A file must be rewound afterwards. */
  String start() throws IOException {
    return content.start();
  }

  /** The name with its folders. */
  public String path() {
    return name;
  }

  public String fileName() {
    return name.substring(
        Math.max(name.lastIndexOf('/'), name.lastIndexOf(File.separatorChar)) + 1);
  }

  /** Whether the input is a file, which can be read more than once. */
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

  /**
   * The names in a table's header even if its rows have faults, or those in the first JSON rows.
   */
  public Set<String> columns(int maxRows) throws IOException {
    Set<String> names = new HashSet<>();
    try {
      rewind(Listener.NONE, false);
      for (Line line = next(); line != null && rows <= maxRows; line = next()) {
        line.fields().keySet().forEach(name -> names.add(name.toString()));
      }
    } catch (LoadException e) {
      TableOptions table = format.table();
      names.addAll(table == null ? List.of() : table.header());
    }
    return names;
  }

  /** A column that differs from one of these only in case is given its spelling. */
  public void spellColumnsAs(Collection<String> names) {
    TableOptions table = format.table();
    if (table != null) {
      table.spellAs(names);
    }
  }

  /**
   * Reads a file to its end before anything is stored, so that a broken download leaves no part of
   * a total. A log with {@code --growing} must not wait behind a bad line. It is read only if a
   * late fault can show that earlier lines are wrong, as a 13th month shows that all dates were
   * misread.
   */
  public void verify() throws IOException {
    boolean limited = !limits.equals(Limits.NONE);
    content.listener = Listener.NONE;
    InputStream bytes = content.bytes();
    GzipInput gzip = content.gzip();
    if (gzip != null || limited) {
      bytes.transferTo(OutputStream.nullOutputStream());
    }
    GzipInput.Fault fault = gzip == null ? null : gzip.fault();
    if (fault == GzipInput.Fault.DAMAGED) {
      throw new IOException(fault.reason + ". Nothing was appended");
    }
    // A superseding file gets a whole dry run instead.
    if (limited
        || !(options.has(Option.GROWING) || options.supersedes())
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
    content.listener = listener;
    warnings = listener.warnings;
    ids = new SeenIds(file == null);
    rows = 0;
    incomplete = null;
    if (formatWarning != null) {
      warnings.accept(formatWarning);
    }
    TableOptions table = format.table();
    if (table != null) {
      CsvRecords.Pass pass = new CsvRecords.Pass(file == null, cautious, warnings);
      Workbook book = workbook;
      if (book == null) {
        TextReader text = content.text();
        Lines lines = new LineSplitter(text)::nextWithBreak;
        splitter =
            new CsvSplitter(
                () -> new CsvRecords(lines, text::hasEnded, table, pass), text::hasEnded);
      } else {
        splitter = new CsvSplitter(() -> new CsvRecords(book, table, pass), () -> false);
      }
      return;
    }
    TextReader text = content.text();
    shapes = new ShapeHints(text, options, !cautious);
    format.elements =
        options.has(Option.ELEMENTS, Option.RECORDS)
            || (options.has(Option.CLOUDEVENTS)
                ? text.beginsWith('[')
                : !options.has(Option.TEXT) && Sniffer.isIndentedArray(text.peek()));
    Splitter records =
        format.elements
            ? new ElementSplitter(text, options.text(Option.RECORDS), warnings)
            : new LineSplitter(text);
    String lines = options.text(Option.LINES);
    splitter = lines == null ? records : new OrderSplitter(records, lines, options, warnings);
  }

  /**
   * Returns the next line; null at the end, or at a last line that is invalid because it is still
   * being written.
   */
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
        format.members.hints(line).forEach(warnings);
        // A pipe's first record is stored before a later one could show that a name is right.
        if (file == null) {
          format.members.requireNames(warning -> {});
        }
      }
      String id = options.has(Option.ID_FIELD) && !options.has(Option.ROW_IDS) ? line.id() : null;
      repeated = id == null ? null : ids.repeated(line, id, isFile() && format.isTable());
      shapes.see(line, rows == 1 && !pieces.isPart(), warnings);
      return line;
    } catch (BadLineException e) {
      if (pieces.isUnterminated() && isGrowing()) {
        requireMembers();
        return null;
      }
      // "rows" includes the bad piece only if the splitter has returned it.
      boolean isFirstPiece = rows == (text == null ? 0 : 1);
      if (isFirstPiece && !pieces.isPart()) {
        shapes.requireNoWrapper(pieces.place());
      }
      // If the splitter has found the end of the bad piece, a dry run can go on behind it.
      throw text == null ? e : e.skippable();
    }
  }

  /** Checks at the end of JSON input that the members which options name have occurred. */
  private void requireMembers() {
    if (!format.isTable() && rows > 0) {
      format.members.requireNames(warnings);
    }
  }

  /** The place of an earlier line with the same id and content as the latest line; or null. */
  public @Nullable String repeated() {
    return repeated;
  }

  /** The place of the last line, if it is left for a later run. */
  public @Nullable String incomplete() {
    return incomplete;
  }

  /**
   * Whether more may follow the line in which the input ends. It may wait a few seconds to tell. It
   * also sets {@link #incomplete()}, so call it only for a last line that would then be left out.
   */
  public boolean isGrowing() {
    boolean growing =
        workbook == null
            && (options.has(Option.GROWING) || (content.gzip() == null && mayGrow.getAsBoolean()));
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
