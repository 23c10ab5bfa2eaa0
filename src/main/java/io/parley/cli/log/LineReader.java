package io.parley.cli.log;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.text.Utf8;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Reads text line by line in bounded memory. Lines end with LF, CR LF or CR. */
final class LineReader {
  /** Above the largest {@code parley.max-value}. */
  private static final int MAX_CHARS = 1 << 20;

  /** No valid text has a lone surrogate. A decoder that throws would not tell the line. */
  private static final char MALFORMED = 0xdc00;

  private final Reader reader;
  private final Charset charset;
  private final Runnable idle;
  private final char[] buffer = new char[1 << 16];
  private int position;
  private int limit;
  private boolean afterReturn;
  private long number;

  /**
   * Reads the first bytes to find the encoding.
   *
   * @param fallback the encoding of a text that does not show its own
   * @param idle runs before the reader waits for input
   */
  LineReader(InputStream in, Charset fallback, Runnable idle) throws IOException {
    InputStream buffered = new BufferedInputStream(in);
    buffered.mark(4);
    this.charset = detect(buffered, fallback);
    buffered.reset();
    this.reader =
        new InputStreamReader(
            buffered,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(MALFORMED)));
    this.idle = idle;
  }

  private static Charset detect(InputStream in, Charset fallback) throws IOException {
    return switch (HexFormat.of().formatHex(in.readNBytes(2))) {
      case "efbb" -> UTF_8;
      case "feff" -> UTF_16BE;
      case "fffe" ->
          Arrays.equals(in.readNBytes(2), new byte[2]) ? Charset.forName("UTF-32LE") : UTF_16LE;
      case "1f8b" ->
          throw new IOException("got gzip, want text; pipe it through zcat, with --source");
      default -> fallback;
    };
  }

  /** The number of the line that was returned last, as an editor shows it. */
  long number() {
    return number;
  }

  /** The next line that is not blank, without a byte order mark; null at the end. */
  @Nullable String next() throws IOException {
    while (limit >= 0) {
      number++;
      String line = Utf8.withoutBom(read());
      if (line.codePoints().anyMatch(point -> point == MALFORMED)) {
        throw new BadLineException(
            number,
            "got bytes that are not "
                + charset
                + "; name the encoding, such as --encoding windows-1252");
      }
      if (line.indexOf(0) >= 0) {
        throw new BadLineException(
            number,
            "got a zero byte, want text; for UTF-16 without a byte order mark, add --encoding UTF-16LE");
      }
      if (!line.isBlank()) {
        return line;
      }
    }
    return null;
  }

  private String read() throws IOException {
    StringBuilder line = new StringBuilder();
    while (position < limit || fill()) {
      char next = buffer[position++];
      boolean secondHalf = afterReturn && next == '\n';
      afterReturn = next == '\r';
      if (secondHalf) {
        continue;
      }
      if (next == '\n' || next == '\r') {
        break;
      }
      if (line.length() == MAX_CHARS) {
        throw new BadLineException(
            number,
            "longer than any entry may be (parley.max-value); split a JSON array with jq -c '.[]'");
      }
      line.append(next);
    }
    return line.toString();
  }

  private boolean fill() throws IOException {
    if (!reader.ready()) {
      idle.run();
    }
    position = 0;
    limit = reader.read(buffer);
    return limit > 0;
  }
}
