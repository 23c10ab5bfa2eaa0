package io.parley.app.load.read;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.text.internal.GzipInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/** Decodes text in bounded memory. CR LF and CR are read as LF. */
final class TextReader {
  /** The longest line, which is above the largest {@code parley.max-value}. */
  static final int MAX_CHARS = 1 << 20;

  /**
   * The decoder puts this in place of invalid bytes, and {@link #checked} reports it. It is a lone
   * surrogate, which no valid text has. A decoder that threw instead could not tell the line.
   */
  private static final char MALFORMED = 0xdc00;

  private final Reader reader;
  private final @Nullable GzipInput gzip;
  private final Charset charset;
  private final Runnable idle;
  private final char[] buffer = new char[1 << 16];
  private final StringBuilder beginning = new StringBuilder();
  private int position;

  /** The number of characters in the buffer: 0 before the first read, and -1 at the text's end. */
  private int limit;

  /** Whether the last character was a CR, so that an LF after it is dropped. */
  private boolean afterReturn;

  /** Line breaks that {@link #beginsWith} has passed, and {@link #read} still has to give. */
  private long passedBreaks;

  /**
   * Reads the byte order mark, if there is one.
   *
   * @param gzip the decompressor behind {@code in}, if there is one
   * @param fallback the encoding of a text without a mark
   * @param idle runs before the reader waits for input
   */
  TextReader(InputStream in, @Nullable GzipInput gzip, Charset fallback, Runnable idle)
      throws IOException {
    this.gzip = gzip;
    InputStream bytes = new BufferedInputStream(in);
    // The search for a mark waits for more bytes than the first line of a pipe may have.
    BOMInputStream marked =
        firstByte(bytes) < 0x80
            ? null
            : BOMInputStream.builder()
                .setInputStream(bytes)
                .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE)
                .get();
    this.charset =
        marked != null && marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : fallback;
    this.reader =
        new InputStreamReader(
            marked == null ? bytes : marked,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(MALFORMED)));
    this.idle = idle;
  }

  /**
   * Returns the first byte without consuming it. It refuses the signatures of gzip (1f8b), ZIP
   * (504b) and the old Office format (d0cf), which would otherwise be reported as bad text.
   */
  private static int firstByte(InputStream in) throws IOException {
    in.mark(4);
    byte[] start = in.readNBytes(2);
    String signature = HexFormat.of().formatHex(start);
    if (signature.equals("1f8b")) {
      throw new IOException(
          "the input is compressed twice with gzip; unpack it once, such as with zcat");
    }
    if (signature.equals("504b") && Arrays.equals(in.readNBytes(2), new byte[] {3, 4})) {
      throw new IOException(
          "a ZIP archive or a workbook cannot be read from a pipe or from gzip; give an xlsx file by its name");
    }
    if (signature.equals("d0cf")
        && Arrays.equals(in.readNBytes(2), new byte[] {0x11, (byte) 0xe0})) {
      throw new IOException(
          "got an xls workbook or one with a password; save it as xlsx or CSV, without a password");
    }
    in.reset();
    return start.length == 0 ? -1 : start[0] & 0xff;
  }

  /**
   * Whether this is the first visible character, which stays unread. Blanks before it are dropped,
   * but line breaks are given again, so that the numbers of the lines stay right.
   */
  boolean beginsWith(char wanted) throws IOException {
    long breaks = 0;
    int next = read();
    for (; next == 0xfeff || Character.isWhitespace(next); next = read()) {
      breaks += next == '\n' ? 1 : 0;
    }
    if (next >= 0) {
      position--;
      passedBreaks = breaks;
    }
    return next == wanted;
  }

  /** The next character; -1 at the end. */
  int read() throws IOException {
    if (passedBreaks > 0) {
      passedBreaks--;
      return '\n';
    }
    while (position < limit || (!hasEnded() && fill())) {
      char next = buffer[position++];
      boolean secondHalf = afterReturn && next == '\n';
      afterReturn = next == '\r';
      if (!secondHalf) {
        return afterReturn ? '\n' : next;
      }
    }
    return -1;
  }

  /** Takes back the character that was read last, which must not be a line break. */
  void unread() {
    position--;
  }

  /** The first characters, as far as they have been decoded. */
  String beginning() {
    return beginning.toString();
  }

  /**
   * Returns the first characters without consuming any. It fills the buffer if nothing has been
   * read yet.
   */
  String peek() throws IOException {
    return limit > 0 || (!hasEnded() && fill()) ? beginning() : "";
  }

  boolean hasEnded() {
    return limit < 0;
  }

  /** Fails if the text has ended because its gzip data broke off. */
  void requireWhole(Splitter splitter) {
    GzipInput.Fault fault = hasEnded() && gzip != null ? gzip.fault() : null;
    if (fault != null) {
      throw new BadLineException(
          splitter.place(),
          fault.reason
              + ". Nothing from here on was appended"
              + (fault == GzipInput.Fault.DAMAGED
                  ? ", and what was read before may be wrong"
                  : ""));
    }
  }

  /** Returns the splitter's current piece, unless it is cut off or its encoding is wrong. */
  String checked(String piece, Splitter splitter) {
    requireWhole(splitter);
    if (piece.codePoints().anyMatch(point -> point == MALFORMED)) {
      throw new BadLineException(
          Problem.at(
                  splitter.place(),
                  "got bytes that are not "
                      + charset
                      + "; name the encoding, such as --encoding windows-1252")
              .or("Western European (Windows)", Option.ENCODING, "windows-1252")
              .or("Central European (Windows)", Option.ENCODING, "windows-1250"));
    }
    if (piece.indexOf(0) >= 0) {
      throw new BadLineException(
          Problem.at(
                  splitter.place(),
                  "got a zero byte, want text; for UTF-16 without a byte order mark, add --encoding UTF-16LE (as from Windows) or UTF-16BE")
              .or("UTF-16", Option.ENCODING, "UTF-16LE"));
    }
    return piece;
  }

  private boolean fill() throws IOException {
    if (!reader.ready()) {
      idle.run();
    }
    position = 0;
    limit = reader.read(buffer);
    if (limit > 0 && beginning.length() < buffer.length) {
      beginning.append(buffer, 0, limit);
    }
    return limit > 0;
  }
}
