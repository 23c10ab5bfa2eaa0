package io.parley.api.guard;

import io.parley.api.http.Pace;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A response stream that cuts off a client that reads too slowly. A stalled client blocks the
 * writing thread, so another thread checks and interrupts the writer. Only one thread writes at a
 * time.
 */
final class PacedOutput extends ServletOutputStream {
  /** An operation that may block on the client. */
  private interface Call {
    void run() throws IOException;
  }

  private static final System.Logger LOG = System.getLogger(PacedOutput.class.getName());

  /** A client must read at least this many bytes within the stall timeout. */
  private static final int PIECE = 16 * 1024;

  private final ServletOutputStream out;
  private final Pace pace;
  private final LongSupplier nanos;
  private final Set<PacedOutput> writing;
  private final String caller;
  private final BooleanSupplier loginValid;
  private Runnable beforeAbandon = () -> {};

  /** The thread that is in a write now, or null. This object guards it and the next two fields. */
  private @Nullable Thread writer;

  /** When the current write began, in nanoseconds. */
  private long since;

  /** Whether the client was cut off. It is never reset, and all later writes fail. */
  private boolean cut;

  /** Whether the stream has a write listener, so that its writes do not block. */
  private volatile boolean async;

  /**
   * @param nanos a monotonic clock
   * @param writing holds this stream while it waits for its client
   * @param caller the caller who gets the response
   * @param loginValid whether the caller's login is still valid
   */
  PacedOutput(
      ServletOutputStream out,
      Pace pace,
      LongSupplier nanos,
      Set<PacedOutput> writing,
      String caller,
      BooleanSupplier loginValid) {
    this.out = out;
    this.pace = pace;
    this.nanos = nanos;
    this.writing = writing;
    this.caller = caller;
    this.loginValid = loginValid;
  }

  /**
   * Sets a task that runs before a cut-off client's stream is closed. It can abort the connection,
   * since closing alone may make a truncated response look complete.
   */
  PacedOutput beforeAbandon(Runnable task) {
    beforeAbandon = task;
    return this;
  }

  /** The caller who gets the response. */
  String caller() {
    return caller;
  }

  /**
   * How long the writer has waited for the client, in ns; 0 if it is not waiting now. For a
   * response that holds a thread to its end, this includes earlier waits.
   */
  synchronized long waited() {
    return writer == null ? 0 : (async ? 0 : pace.waited()) + nanos.getAsLong() - since;
  }

  /** Cuts off the client if the writer has waited too long or the login is no longer valid. */
  synchronized void look() {
    if (writer != null
        && (pace.stalledOrTooSlow(nanos.getAsLong() - since) || !loginValid.getAsBoolean())) {
      cutOff();
    }
  }

  /** Cuts off the client and interrupts the writer, if one is waiting. */
  synchronized void cutOff() {
    if (writer != null) {
      cut = true;
      writer.interrupt();
    }
  }

  private void runPaced(long bytes, Call call) throws IOException {
    if (isCut()) {
      throw new IOException("The client was cut off");
    }
    begin();
    try {
      call.run();
    } finally {
      end(bytes);
      if (isCut()) {
        abandon();
      }
    }
    if (isCut()) {
      throw new IOException("A client that took " + pace + " was cut off");
    }
  }

  /**
   * Closes the connection without waiting. Otherwise the server would try to flush its buffer until
   * its own timeout.
   */
  private void abandon() {
    beforeAbandon.run();
    begin();
    // With the flag set, close() fails at once instead of waiting for the client. end() clears it.
    Thread.currentThread().interrupt();
    try {
      out.close();
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "A client was cut off", e);
    } finally {
      end(0);
    }
  }

  private synchronized void begin() {
    writer = Thread.currentThread();
    since = nanos.getAsLong();
    writing.add(this);
  }

  private synchronized void end(long bytes) {
    writing.remove(this);
    pace.passed(nanos.getAsLong() - since, bytes);
    cut |= pace.tooSlow(0) || !loginValid.getAsBoolean();
    if (cut) {
      // The interrupt was meant only for this write. Clear it, because the thread may use the
      // database next, which closes its files when it is interrupted.
      Thread.interrupted();
    }
    writer = null;
  }

  private synchronized boolean isCut() {
    return cut;
  }

  @Override
  public void write(int oneByte) throws IOException {
    runPaced(1, () -> out.write(oneByte));
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    if (async) {
      // A non-blocking stream allows only one write each time it is ready, so do not split it.
      runPaced(length, () -> out.write(bytes, from, length));
      return;
    }
    for (int at = from; at < from + length; at += PIECE) {
      int piece = at;
      int size = Math.min(PIECE, from + length - at);
      runPaced(size, () -> out.write(bytes, piece, size));
    }
  }

  @Override
  public void flush() throws IOException {
    runPaced(0, out::flush);
  }

  @Override
  public void close() throws IOException {
    if (!isCut()) {
      runPaced(0, out::close);
    }
  }

  @Override
  public boolean isReady() {
    return out.isReady();
  }

  @Override
  public void setWriteListener(WriteListener listener) {
    async = true;
    out.setWriteListener(listener);
  }
}
