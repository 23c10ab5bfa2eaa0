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
import io.parley.text.TextFile;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lines of a file or a pipe. A file stays open, so renaming it meanwhile changes nothing. */
public final class Input implements Closeable {
  private static final Pattern CSV_NAME = Pattern.compile("(?is).*\\.[ct]sv(\\.[0-9]+)?(\\.gz)?");
  private static final Pattern JSON_START = Pattern.compile("[\\ufeff\\s\\[]*+\\{\\s*+(\"|$)");
  private static final byte[] ZIP = {'P', 'K', 3, 4};

  /** So many JSON values make a file JSON Lines, whatever its name. */
  private static final int JSON_LINES = 32;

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
  private @Nullable Supplier<String> beginning;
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

  /** Whether release 1.0.0 may have made other entries of it. */
  public boolean mayDifferFromLegacy() {
    return options.has(Option.SUMMARY_ROWS)
        || (workbook != null && (options.namesValues() || workbook.mayDifferFromLegacy()));
  }

  private boolean isJson() throws IOException {
    TextReader text = text();
    peeked = file == null ? text : null;
    return options.namesOtherFormat()
        || name.matches("(?is).*\\.(nd)?jsonl?(\\.gz)?")
        || JSON_START.matcher(text.peek()).lookingAt();
  }

  private boolean isCsvByName() throws IOException {
    if (file == null || options.namesOtherFormat() || !CSV_NAME.matcher(name).matches()) {
      return false;
    }
    // Released commands read such a file as JSON Lines, and it must continue as that.
    if (beginsWithJson()) {
      aboutFormat =
          Problem.of("the lines are JSON values, and are appended as such; for CSV, add --csv")
              .or("The file is CSV", Option.CSV, true);
    }
    return aboutFormat == null;
  }

  /** Whether a file has lines, and the first ones are all JSON values. */
  private boolean beginsWithJson() throws IOException {
    Splitter lines = new LineSplitter(text());
    int count = 0;
    try {
      for (String line; count < JSON_LINES && (line = lines.next()) != null; count++) {
        if (JsonValues.parse(TextFile.trim(line)) == null) {
          return false;
        }
      }
      return count > 0;
    } catch (BadLineException e) {
      return false;
    }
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
        || options.has(Option.LEAVE_OUT)
        || (fault == null && (format.isTable() || options.namesValues()))) {
      rewind();
      try {
        while (next() != null) {
          // Reading a line checks it.
        }
      } catch (BadLineException e) {
        throw Questions.asksFormat(e.problems().get(0)) ? withLaterQuestions(e) : e;
      }
    }
  }

  /** Reads past the faults, so that one message names all columns that need a format. */
  private BadLineException withLaterQuestions(BadLineException first) throws IOException {
    Map<String, Problem> questions = new LinkedHashMap<>();
    first.problems().forEach(problem -> questions.put(problem.kind(), problem));
    rewind(Listener.NONE, false);
    for (boolean more = true; more; ) {
      try {
        more = next() != null;
      } catch (LoadException e) {
        e.problems().stream()
            .filter(Questions::asksFormat)
            .forEach(problem -> questions.putIfAbsent(problem.kind(), problem));
        more = e instanceof BadLineException bad && bad.isSkippable();
      }
    }
    return new BadLineException(Questions.grouped(List.copyOf(questions.values())));
  }

  public void rewind() throws IOException {
    rewind(Listener.NONE, true);
  }

  /**
   * Begins to read. A pipe allows this once.
   *
   * @param cautious whether a fault in a table's first records is reported before any of them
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
    beginning = text::beginning;
    boolean elements =
        options.has(Option.ELEMENTS, Option.RECORDS)
            || (options.has(Option.CLOUDEVENTS) && text.beginsWith('['));
    splitter =
        elements ? new ElementSplitter(text, options.text(Option.RECORDS)) : new LineSplitter(text);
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
      Set<String> typed = pieces instanceof CsvSplitter records ? records.typed() : Set.of();
      Line line = format.line(pieces.place(), text, typed, pieces.isUnterminated(), ids::numbered);
      if (rows == 1 && !format.isTable() && !options.has(Option.CLOUDEVENTS)) {
        format.members.hints(line).forEach(listener::warning);
        // A pipe's first record is stored before a later one could show that a name is right.
        if (file == null) {
          format.members.requireNames(warning -> {});
        }
      }
      String id = options.has(Option.ID_FIELD) && !options.has(Option.ROW_IDS) ? line.id() : null;
      repeated = id == null ? null : ids.repeated(line, id, isFile() && format.isTable());
      List<String> paths = wrapped();
      if (!paths.isEmpty()) {
        listener.warning(
            Wrapper.problem(line.place(), "the whole object becomes one entry", paths));
      }
      return line;
    } catch (BadLineException e) {
      if (pieces.isUnterminated() && isGrowing()) {
        requireMembers();
        return null;
      }
      List<String> paths = text == null && rows > 0 ? List.of() : wrapped();
      if (!paths.isEmpty()) {
        throw new BadLineException(
            Wrapper.problem(
                pieces.place(), "got an object around records, want an entry on each line", paths));
      }
      throw text == null ? e : e.skippable();
    }
  }

  private void requireMembers() {
    if (!format.isTable() && rows > 0) {
      format.members.requireNames(listener::warning);
    }
  }

  /**
   * The paths of the records, if the input's first line begins an object around records. An order
   * with its items is no wrapper, unless it is all that the input has.
   */
  private List<String> wrapped() {
    if (rows > 1 || beginning == null || options.namesOtherFormat()) {
      return List.of();
    }
    String start = TextFile.trim(beginning.get());
    List<String> lines = start.lines().limit(2).toList();
    Object first = lines.size() < 2 ? null : JsonValues.parse(lines.get(0));
    boolean oneOfMany = first != null && !(first instanceof Map<?, ?> map && map.size() == 1);
    return oneOfMany ? List.of() : Wrapper.paths(start);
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
