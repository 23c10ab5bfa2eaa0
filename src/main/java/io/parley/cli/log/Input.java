package io.parley.cli.log;

import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import io.parley.cli.log.csv.CsvOptions;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CountingInput;
import io.parley.text.TextFile;
import io.parley.text.internal.GzipInput;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The lines of a file or a pipe. A file stays open, so renaming it meanwhile changes nothing. */
final class Input {
  /** How long a file must be unchanged to count as finished. */
  private static final Duration QUIET = Duration.ofSeconds(5);

  /** So many JSON values make a file JSON Lines, whatever its name. */
  private static final int JSON_LINES = 32;

  private static final int RECENT_IDS = 1000;

  private final InputStream in;
  private final boolean rewindable;
  private final LineFormat format;
  private final InputOptions options;

  /** The real path of the file behind {@link #in}; null for a pipe. */
  private final @Nullable Path file;

  private boolean compressed;
  private @Nullable Splitter splitter;
  private @Nullable String incomplete;

  /**
   * @param path where the system shows {@code in}, if it does
   * @param rewindable whether {@code in} is a {@link FileInputStream} of a regular file
   */
  Input(
      InputStream in,
      @Nullable Path path,
      boolean rewindable,
      LineFormat format,
      InputOptions options) {
    this.in = in;
    this.file = regularFile(path);
    this.rewindable = rewindable;
    this.format = format;
    this.options = options;
  }

  private static @Nullable Path regularFile(@Nullable Path path) {
    try {
      return path != null && Files.isRegularFile(path) ? path.toRealPath() : null;
    } catch (IOException e) {
      // Such as a shell's here-document, which is deleted already.
      return null;
    }
  }

  LineFormat format() {
    return format;
  }

  /** Whether a file has lines, and the first ones are all JSON values. */
  boolean beginsWithJson() throws IOException {
    Splitter lines =
        new LineSplitter(new TextReader(bytes(count -> {}), options.encoding, () -> {}));
    int count = 0;
    try {
      for (String line; count < JSON_LINES && (line = lines.next()) != null; count++) {
        if (Fields.value(TextFile.trim(line)).isEmpty()) {
          return false;
        }
      }
      return count > 0;
    } catch (BadLineException e) {
      return false;
    }
  }

  /**
   * Reads a file to its end if a late fault can show that earlier lines are wrong: a checksum of
   * gzip, or in CSV a 13th month.
   */
  void verify() throws IOException {
    if (bytes(count -> {}) instanceof GzipInput gzip) {
      try (gzip) {
        gzip.transferTo(OutputStream.nullOutputStream());
      }
      if (gzip.fault() == GzipInput.Fault.DAMAGED) {
        throw new IOException(GzipInput.Fault.DAMAGED.reason + ". Nothing was appended");
      }
      if (gzip.fault() != null) {
        // It is reported once the lines before it are appended.
        return;
      }
    }
    if (format.csv() != null) {
      verifyRecords();
    }
  }

  /** The rows of one sale are neighbours, so remembering the latest ids finds a wrong id column. */
  private void verifyRecords() throws IOException {
    Map<String, Line> recent = new LinkedHashMap<>();
    rewind();
    for (Line line = next(); line != null; line = next()) {
      String id = line.open() ? null : format.id(line);
      Line earlier = id == null ? null : recent.putIfAbsent(id, line);
      if (earlier != null && !earlier.members().equals(line.members())) {
        throw new BadLineException(
            line.place(),
            "%s has the id \"%s\" too, with other content. Name columns that are unique together, as in --id-field receipt,line, or leave --id-field out"
                .formatted(earlier.place(), id));
      }
      if (recent.size() > RECENT_IDS) {
        recent.remove(recent.keySet().iterator().next());
      }
    }
  }

  void rewind() throws IOException {
    rewind(bytes -> {}, () -> {}, warning -> {});
  }

  /**
   * Begins to read. A pipe allows this once.
   *
   * @param idle runs before the reader waits for input
   * @param warnings is told of the rows of CSV that are skipped
   */
  void rewind(LongConsumer progress, Runnable idle, Consumer<String> warnings) throws IOException {
    TextReader text = new TextReader(bytes(progress), options.encoding, idle);
    CsvOptions csv = format.csv();
    if (csv != null) {
      splitter = new CsvSplitter(text, csv, !rewindable, warnings);
    } else if (format.elements || (format.cloudEvents && text.beginsWith('['))) {
      splitter = new ElementSplitter(text);
    } else {
      splitter = new LineSplitter(text);
    }
    incomplete = null;
  }

  /** The content from its start, decompressed. */
  private InputStream bytes(LongConsumer progress) throws IOException {
    if (rewindable) {
      ((FileInputStream) in).getChannel().position(0);
    }
    InputStream bytes = new BufferedInputStream(new CountingInput(in, progress));
    GzipInput gzip = GzipInput.of(bytes);
    compressed = gzip != null;
    return gzip == null ? bytes : gzip;
  }

  /** Null at the end, or at a last line that is invalid because it is not whole yet. */
  @Nullable Line next() throws IOException {
    Splitter pieces = Objects.requireNonNull(splitter);
    try {
      String text = pieces.next();
      return text == null ? null : format.line(pieces.place(), text, pieces.isUnterminated());
    } catch (BadLineException e) {
      if (!pieces.isUnterminated() || !isGrowing()) {
        throw e;
      }
      return null;
    }
  }

  /** The place of the last line, if it is left for a later run. */
  @Nullable String incomplete() {
    return incomplete;
  }

  /** Whether more may follow the line in which the input ends. May wait a few seconds to tell. */
  boolean isGrowing() {
    boolean growing =
        options.growing || (!options.finished && !compressed && file != null && isWritten(file));
    incomplete = growing ? Objects.requireNonNull(splitter).place() : null;
    return growing;
  }

  private boolean isWritten(Path path) {
    try {
      FileTime changed = Files.getLastModifiedTime(path);
      Duration age = Duration.between(changed.toInstant(), Instant.now());
      Backoff wait = new Backoff(QUIET.minus(age.isNegative() ? Duration.ZERO : age));
      do {
        if (OpenFiles.find(path, OWNER_WRITE).isPresent()
            || in.available() > 0
            || !Files.getLastModifiedTime(path).equals(changed)) {
          return true;
        }
      } while (age.compareTo(QUIET) < 0 && wait.pause(Duration.ZERO));
      return false;
    } catch (IOException e) {
      // It was rotated just now, and its writer may not have noticed yet.
      return true;
    }
  }
}
