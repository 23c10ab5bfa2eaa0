package io.parley.app.load.option;

import io.parley.text.internal.CountingInput;
import java.io.InputStream;
import java.util.Locale;

/**
 * The largest input that is read.
 *
 * @param bytes the most bytes, counted after decompression
 * @param rows the most rows, each of which becomes one entry
 */
public record Limits(long bytes, long rows) {
  public static final Limits NONE = new Limits(Long.MAX_VALUE, Long.MAX_VALUE);

  /** The input is beyond a limit. */
  public static final class ExceededException extends LoadException {
    ExceededException(long limit, String what) {
      super(
          String.format(
              Locale.ROOT,
              "the file has more than %,d %s; split it, or load it with parley append",
              limit,
              what));
    }
  }

  /** A stream that fails as soon as it has given too many bytes. */
  public InputStream applyTo(InputStream in) {
    return new CountingInput(in, this::requireBytes);
  }

  public void requireBytes(long count) {
    if (count > bytes) {
      throw new ExceededException(bytes, "bytes when it is decompressed");
    }
  }

  public void requireRows(long count) {
    if (count > rows) {
      throw new ExceededException(rows, "rows");
    }
  }
}
