package io.parley.text.internal;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses one or more gzip members. Unlike its superclass, it waits for a pipe's next member
 * and notices what follows the last one. A fault ends the stream, so that the buffers above it lose
 * nothing; ask for {@link #fault} then.
 */
public final class GzipInput extends GZIPInputStream {
  private static final int TRAILER_BYTES = 8;

  /** Why the stream ended early. */
  public enum Fault {
    TRUNCATED("the gzip data is truncated"),
    TRAILING("the gzip data is followed by other bytes, or by a truncated part"),
    /** What was read before may be wrong too. */
    DAMAGED("the gzip data is damaged");

    public final String reason;

    Fault(String reason) {
      this.reason = reason;
    }
  }

  private final Source source;

  /** How many bytes of the source were read when the inflater last got input. */
  private long filledAt;

  /**
   * Whether {@link #read} is on the stack, so that it notices when the superclass calls it again.
   */
  private boolean reading;

  private boolean ended;
  private @Nullable Fault fault;

  private GzipInput(Source source) throws IOException {
    super(source, 1 << 13);
    this.source = source;
  }

  /** Null unless the stream, which must support marks, begins as gzip does. */
  public static @Nullable GzipInput of(InputStream in) throws IOException {
    in.mark(2);
    boolean gzip = in.read() == (GZIP_MAGIC & 0xff) && in.read() == GZIP_MAGIC >> 8;
    in.reset();
    try {
      return gzip ? new GzipInput(new Source(in)) : null;
    } catch (EOFException | ZipException e) {
      throw new IOException(faultOf(e).reason + " in its header. Nothing was read", e);
    }
  }

  private static Fault faultOf(IOException e) {
    return e instanceof EOFException ? Fault.TRUNCATED : Fault.DAMAGED;
  }

  /** Null while all is well. */
  public @Nullable Fault fault() {
    return fault;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (ended) {
      return -1;
    }
    // The superclass calls this method recursively between members, so many empty ones would
    // overflow the stack. Returning 0 lets the loop below continue instead.
    if (reading || length == 0) {
      // The superclass calls this method between members. Many empty ones would overflow the stack.
      return 0;
    }
    reading = true;
    try {
      int count;
      do {
        count = super.read(bytes, offset, length);
      } while (count == 0);
      if (count > 0) {
        return count;
      }
      // The last member ends after the input that the inflater has used, and its trailer. The
      // superclass silently ignores what follows, so read it all to see whether it is data.
      long end = filledAt - inf.getRemaining() + TRAILER_BYTES;
      source.transferTo(OutputStream.nullOutputStream());
      // Tapes and some archivers pad with zeros.
      fault = source.lastNonZero > end ? Fault.TRAILING : null;
    } catch (EOFException | ZipException e) {
      fault = faultOf(e);
    } finally {
      reading = false;
    }
    ended = true;
    return -1;
  }

  @Override
  protected void fill() throws IOException {
    super.fill();
    filledAt = source.count;
  }

  /** Zero if a read may have to wait. */
  @Override
  public int available() throws IOException {
    boolean buffered = !inf.needsInput() && !inf.finished();
    return !ended && (buffered || source.bytes.available() > 0) ? 1 : 0;
  }

  /** Counts the compressed bytes, and notes the position after the last one that is not zero. */
  private static final class Source extends InputStream {
    final InputStream bytes;
    long count;
    long lastNonZero;

    Source(InputStream bytes) {
      this.bytes = bytes;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int read = bytes.read(buffer, offset, length);
      for (int i = read; i > 0; i--) {
        if (buffer[offset + i - 1] != 0) {
          lastNonZero = count + i;
          break;
        }
      }
      count += Math.max(0, read);
      return read;
    }

    /** With zero, {@link GZIPInputStream} would take a pause for the end. */
    @Override
    public int available() {
      return 1;
    }
  }
}
