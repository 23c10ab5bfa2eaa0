package io.parley.app.load.read;

import io.parley.app.load.option.Limits;
import io.parley.text.internal.CountingInput;
import io.parley.text.internal.GzipInput;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes and characters of an {@link Input}, decompressed if they are gzip. Each call for a file
 * begins at its start again. A pipe can be read only once.
 */
final class InputContent {
  private static final byte[] ZIP = {'P', 'K', 3, 4};

  private final InputStream in;
  private final boolean isFile;
  private final Charset encoding;
  private final Limits limits;
  private @Nullable GzipInput gzip;

  /** The listener of the current pass. A pipe's reader may be older than that. */
  Input.Listener listener = Input.Listener.NONE;

  /** The reader that has buffered the start of a pipe, and must therefore read the rest too. */
  private @Nullable TextReader peeked;

  /** Reads nothing yet. The encoding is that of a text that has no byte order mark. */
  InputContent(InputStream in, boolean isFile, Charset encoding, Limits limits) {
    this.in = in;
    this.isFile = isFile;
    this.encoding = encoding;
    this.limits = limits;
  }

  /** Whether a file that has just been opened is a ZIP archive, as every xlsx workbook is. */
  boolean isZip() throws IOException {
    return Arrays.equals(in.readNBytes(ZIP.length), ZIP);
  }

  /** Returns the first characters. Those of a pipe are kept for the next {@link #text}. */
  String start() throws IOException {
    TextReader text = text();
    peeked = isFile ? null : text;
    return text.peek();
  }

  TextReader text() throws IOException {
    if (peeked != null) {
      return peeked;
    }
    InputStream bytes = bytes();
    return new TextReader(bytes, gzip, encoding, () -> listener.idle().run());
  }

  InputStream bytes() throws IOException {
    if (isFile) {
      ((FileInputStream) in).getChannel().position(0);
    }
    LongConsumer progress = count -> listener.bytesRead().accept(count);
    InputStream bytes = new BufferedInputStream(new CountingInput(in, progress));
    gzip = GzipInput.of(bytes);
    return limits.applyTo(gzip == null ? bytes : gzip);
  }

  /** The decompressor of the latest read; null if the content is not compressed. */
  @Nullable GzipInput gzip() {
    return gzip;
  }
}
