package io.parley.export;

import io.parley.merkle.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what {@link FrameWriter} wrote, and returns only frames whose hashes match. */
final class FrameReader {
  /** The longest frame. It fits the header frame of a replica with the most origins allowed. */
  private static final int MAX_BYTES = 16 << 20;

  /** How many bytes are read in search of the first line's end, so that other files fail early. */
  private static final int MAX_LINE = 24;

  private static final Pattern LINE = Pattern.compile(FrameWriter.NAME + "([1-9][0-9]*)\n");

  private final InputStream in;
  private Hash chain;
  private long start;
  private long position;

  FrameReader(InputStream in) throws IOException {
    this.in = in;
    String line = firstLine(in);
    Matcher matcher = LINE.matcher(line);
    if (!matcher.matches()) {
      throw new ExportException(ExportException.Kind.MALFORMED, 0, diagnosis(line));
    }
    if (!matcher.group(1).equals(Integer.toString(FrameWriter.VERSION))) {
      throw new ExportException(
          ExportException.Kind.MALFORMED,
          FrameWriter.NAME.length(),
          "the file has format version "
              + matcher.group(1)
              + ", and this release reads version "
              + FrameWriter.VERSION
              + "; upgrade Parley");
    }
    this.chain = Hash.sha256(line.getBytes(StandardCharsets.US_ASCII));
    this.position = line.length();
  }

  private static String firstLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0; next = in.read()) {
      line.append((char) next);
      if (next == '\n' || line.length() == MAX_LINE) {
        break;
      }
    }
    return line.toString();
  }

  private static String diagnosis(String line) {
    String expected = FrameWriter.NAME + FrameWriter.VERSION;
    if (expected.startsWith(line)) {
      return line.isEmpty() ? "the file is empty" : "the file is truncated in its first line";
    }
    // These are the first bytes of gzip and of zip.
    if (line.startsWith("\037\213") || line.startsWith("PK")) {
      return "the file is compressed, and not a Parley export; unpack it first";
    }
    // Without its zero bytes, a line that was converted to UTF-16 is recognised too.
    if (line.replace("\0", "").contains("parley-exp")) {
      return "the first line is damaged; was the file copied as text?";
    }
    return "the file is not a Parley export, which begins with \"" + expected + "\"";
  }

  /** The offset of the last frame. */
  long start() {
    return start;
  }

  long position() {
    return position;
  }

  Frame next() throws IOException {
    start = position;
    int length = ByteBuffer.wrap(read(Integer.BYTES)).getInt();
    if (length < 1 || length > MAX_BYTES) {
      throw malformed("the frame is damaged: its length is " + Integer.toUnsignedString(length));
    }
    byte[] content = read(length);
    chain = Hash.sha256(chain.bytes(), content);
    if (!chain.equals(Hash.of(read(Hash.SIZE)))) {
      throw malformed(
          "the frame up to byte "
              + position
              + " is damaged or out of place: its hash does not match; copy or export the file again");
    }
    try {
      return FrameCodec.decode(content);
    } catch (IllegalArgumentException e) {
      throw malformed("the frame is invalid, or from a newer release: " + e.getMessage());
    }
  }

  private byte[] read(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    position += bytes.length;
    if (bytes.length < length) {
      throw new ExportException(
          ExportException.Kind.MALFORMED,
          position,
          "the file is truncated: "
              + (position == start
                  ? "it has no trailer"
                  : "it ends within the frame that begins at byte " + start)
              + "; copy or export the file again");
    }
    return bytes;
  }

  void end() throws IOException {
    start = position;
    if (in.read() >= 0) {
      throw malformed("bytes follow the trailer; import each file separately");
    }
  }

  ExportException malformed(String cause) {
    return new ExportException(ExportException.Kind.MALFORMED, start, cause);
  }
}
