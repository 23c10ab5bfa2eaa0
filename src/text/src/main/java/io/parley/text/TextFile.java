package io.parley.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads small UTF-8 files that people edit. A byte order mark, the kind of line ending and blanks
 * around a line make no difference. Other encodings cause an {@link EncodingException} that names
 * the file and the line.
 *
 * @since 1.0.0
 */
public final class TextFile {
  private TextFile() {}

  /**
   * The text without a leading byte order mark. A zero byte is refused, because UTF-16 without a
   * mark may be well-formed UTF-8.
   *
   * @since 2.0.0
   */
  public static String decode(byte[] bytes) throws EncodingException {
    String text = Utf8.decode(bytes);
    int zero = text.indexOf(0);
    if (zero >= 0) {
      throw new EncodingException(
          Position.of(text, zero) + ": got a zero byte, as in UTF-16; save the file as UTF-8");
    }
    return text;
  }

  /** The trimmed lines. Empty ones are included, so that line numbers match an editor's. */
  public static List<String> lines(Path path) throws IOException {
    try {
      return decode(Files.readAllBytes(path)).lines().map(TextFile::trim).toList();
    } catch (EncodingException e) {
      throw e.in(path);
    }
  }

  /** The trimmed lines joined by LF, without empty lines at the start and end. */
  public static String read(Path path) throws IOException {
    return String.join("\n", lines(path)).strip();
  }

  /**
   * The non-empty lines without surrounding blanks, but with their byte order marks. A stored hash
   * may have been made of a password with its mark.
   */
  public static List<String> credentials(Path path) throws IOException {
    try {
      return Utf8.verbatim(Files.readAllBytes(path))
          .lines()
          .filter(line -> !trim(line).isEmpty())
          .map(String::strip)
          .toList();
    } catch (EncodingException e) {
      throw e.in(path);
    }
  }

  /**
   * The first non-empty line, not trimmed; empty if there is none. Reads no further, because the
   * stream may be a terminal.
   */
  public static String firstLine(InputStream in) throws IOException {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    while (true) {
      int next = in.read();
      if (next < 0 || next == '\n' || next == '\r') {
        String text = decode(read.toByteArray());
        String line = text.lines().filter(one -> !trim(one).isEmpty()).findFirst().orElse("");
        if (next < 0 || !line.isEmpty()) {
          return line;
        }
      }
      read.write(next);
    }
  }

  /** Removes surrounding blanks and a byte order mark, which joined files have on any line. */
  public static String trim(String line) {
    return Utf8.withoutBom(line.strip()).strip();
  }
}
