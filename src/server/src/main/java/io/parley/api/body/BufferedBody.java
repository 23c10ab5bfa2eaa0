package io.parley.api.body;

import io.parley.api.http.LimitedBody;
import io.parley.api.http.Pace;
import io.parley.api.server.AnsweredListener;
import io.parley.limit.FairShares;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects a request's body in memory while it arrives, without holding a thread. The call resumes
 * when the body is complete or has failed. After a failure, the reader gets the error at the end of
 * the stream. Thread-safe.
 */
public final class BufferedBody implements ReadListener {
  private static final System.Logger LOG = System.getLogger(BufferedBody.class.getName());

  /** The unit of the shared memory limit, in bytes. The first piece of a body is free. */
  static final int PIECE = 16 * 1024;

  /** How long a client may keep the node waiting before its {@link Pace} counts. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(20);

  /**
   * A fallback timeout, in case the server does not drop a silent client after {@link
   * #GRACE_PERIOD}.
   */
  private static final Duration SILENCE_TIMEOUT = GRACE_PERIOD.multipliedBy(2);

  /** What a read does after the last received byte. */
  private interface End {
    int read() throws IOException;
  }

  private final ServletInputStream in;
  private final int max;
  private final FairShares.Lease pieces;
  private final Set<BufferedBody> waiting;
  private final LongSupplier nanos;
  private final Runnable onComplete;
  private final Pace pace = new Pace(GRACE_PERIOD);
  private final List<byte[]> arrived = new ArrayList<>();
  private @Nullable AsyncContext call;

  /** When the last bytes arrived, or else when the wait began, by {@link #nanos}. */
  private long lastArrival;

  /** All bytes received so far, including those that were discarded after a refusal. */
  private long length;

  private int heldPieces;

  /** Why the body is being discarded; null while it is kept. The reader gets it as its error. */
  private @Nullable RuntimeException refusal;

  /** How the body has ended; null while it is still arriving. It is set once. */
  private @Nullable End end;

  /**
   * @param max the size limit; a longer body is not kept, and reading it fails
   * @param pieces the memory limit for all bodies, in {@link #PIECE}s
   * @param waiting holds this body while it waits for its client
   * @param caller the caller whose share of the memory it uses
   * @param nanos a monotonic clock
   * @param onComplete runs when all of the body has arrived, before the call resumes
   */
  BufferedBody(
      ServletInputStream in,
      int max,
      FairShares pieces,
      Set<BufferedBody> waiting,
      String caller,
      LongSupplier nanos,
      Runnable onComplete) {
    this.in = in;
    this.max = max;
    this.pieces = pieces.lease(caller);
    this.waiting = waiting;
    this.nanos = nanos;
    this.onComplete = onComplete;
  }

  /** Starts receiving the body. The call is dispatched again when that ends. */
  public void await(AsyncContext asynchronous) {
    synchronized (this) {
      call = asynchronous;
      lastArrival = nanos.getAsLong();
    }
    // No timeout: the pace check drops slow clients.
    asynchronous.setTimeout(0);
    asynchronous.addListener(new AnsweredListener(this::answered));
    waiting.add(this);
    in.setReadListener(this);
  }

  @Override
  public void onDataAvailable() throws IOException {
    while (in.isReady() && !in.isFinished()) {
      byte[] piece = new byte[PIECE];
      int n = in.read(piece);
      if (n > 0) {
        take(piece, n);
      }
      if (isTooSlow()) {
        // This makes the server close the connection. A response would wait for the whole body.
        throw new IOException("A client that sent " + pace + " was cut off");
      }
    }
  }

  /** Whether the client is too slow, or keeps sending far beyond the limit. */
  private synchronized boolean isTooSlow() {
    return end == null && (pace.tooSlow(0) || length > 2L * max);
  }

  /** Buffers received bytes. A refused body is still read to its end, but discarded. */
  private synchronized void take(byte[] piece, int n) {
    long now = nanos.getAsLong();
    pace.passed(now - lastArrival, n);
    lastArrival = now;
    if (refusal == null && length + n > max) {
      refuse(
          LimitedBody.tooLarge(
              "more than " + max + " bytes", max, "the limit for any request body"));
    } else if (refusal == null && !keep(piece, n)) {
      refuse(BodyBuffers.full());
    }
    length += n;
  }

  private void refuse(RuntimeException why) {
    refusal = why;
    releaseMemory();
  }

  /**
   * Stores the first {@code n} bytes of a piece, and returns false if the memory limit refuses
   * them. They first fill up the last stored piece, so that many small reads cost no more than
   * their length. Any rest moves to the front of {@code piece}, which becomes the new last one.
   */
  private boolean keep(byte[] piece, int n) {
    int free = heldPieces * PIECE - (int) length;
    int fitting = Math.min(free, n);
    if (fitting > 0) {
      System.arraycopy(piece, 0, arrived.get(heldPieces - 1), PIECE - free, fitting);
    }
    if (fitting < n) {
      if (heldPieces > 0 && !pieces.tryGrow(1)) {
        return false;
      }
      heldPieces++;
      System.arraycopy(piece, fitting, piece, 0, n - fitting);
      arrived.add(piece);
    }
    return true;
  }

  @Override
  public void onAllDataRead() {
    // A body that was given up or answered meanwhile is no longer in this set.
    if (waiting.contains(this)) {
      onComplete.run();
    }
    finish(() -> -1);
  }

  @Override
  public void onError(Throwable failure) {
    if (isTooSlow()) {
      giveUp();
    } else {
      finish(
          () -> {
            throw new IOException("The body is incomplete", failure);
          });
    }
  }

  /** Whether the client has been silent for too long. */
  synchronized boolean isSilent() {
    return end == null && nanos.getAsLong() - lastArrival > SILENCE_TIMEOUT.toNanos();
  }

  /** Ends the call with an empty 408. The server may block on the client meanwhile. */
  void giveUp() {
    if (call != null && recordEnd(() -> -1)) {
      complete(HttpServletResponse.SC_REQUEST_TIMEOUT);
    }
  }

  private void complete(int status) {
    AsyncContext async = Objects.requireNonNull(call);
    try {
      if (async.getResponse() instanceof HttpServletResponse response) {
        response.setStatus(status);
        response.setHeader("Connection", "close");
      }
      async.complete();
    } catch (IllegalStateException e) {
      LOG.log(System.Logger.Level.DEBUG, "A client has gone", e);
    }
  }

  private void finish(End found) {
    if (!recordEnd(found)) {
      return;
    }
    try {
      Objects.requireNonNull(call).dispatch();
    } catch (RuntimeException e) {
      // Its client has gone, or the application is ending.
      LOG.log(System.Logger.Level.DEBUG, "A call cannot go on", e);
      answered();
      complete(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    }
  }

  /** Records how the body ended. Returns false if it had already ended. */
  private synchronized boolean recordEnd(End found) {
    waiting.remove(this);
    if (end != null) {
      return false;
    }
    end = found;
    return true;
  }

  private synchronized void answered() {
    waiting.remove(this);
    releaseMemory();
  }

  private void releaseMemory() {
    pieces.release();
    heldPieces = 0;
    arrived.clear();
  }

  /**
   * The received bytes, followed by the end of the stream or the error. Call it after the request
   * resumes.
   */
  synchronized InputStream content() {
    List<InputStream> parts = new ArrayList<>();
    for (int i = 0; i < arrived.size(); i++) {
      parts.add(
          new ByteArrayInputStream(
              arrived.get(i), 0, (int) Math.min(PIECE, length - (long) i * PIECE)));
    }
    RuntimeException refused = refusal;
    End last =
        refused == null
            ? Objects.requireNonNull(end)
            : () -> {
              throw refused;
            };
    parts.add(
        new InputStream() {
          @Override
          public int read() throws IOException {
            return last.read();
          }

          @Override
          public int read(byte[] target, int from, int count) throws IOException {
            return last.read();
          }
        });
    return new SequenceInputStream(Collections.enumeration(parts));
  }
}
