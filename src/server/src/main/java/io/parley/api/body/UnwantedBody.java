package io.parley.api.body;

import io.parley.api.http.Pace;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.IOException;
import java.time.Duration;

/**
 * Discards the rest of a body after its call was answered. Otherwise the server would block a
 * thread on it. Cuts off a client that is slow or does not stop.
 */
final class UnwantedBody implements ReadListener {
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(20);

  /** Many clients read the response only after they have sent the whole body. */
  private static final long MAX_BYTES = 64L << 20;

  /** This buffer is never read, so all calls share it. */
  private static final byte[] DISCARDED = new byte[BufferedBody.PIECE];

  private final ServletInputStream in;
  private final AsyncContext call;
  private final Pace pace = new Pace(GRACE_PERIOD);
  private long since = System.nanoTime();
  private long discardedBytes;

  UnwantedBody(ServletInputStream in, AsyncContext call) {
    this.in = in;
    this.call = call;
  }

  @Override
  public void onDataAvailable() throws IOException {
    while (in.isReady() && !in.isFinished()) {
      int n = Math.max(0, in.read(DISCARDED));
      long now = System.nanoTime();
      pace.passed(now - since, n);
      since = now;
      discardedBytes += n;
      if (pace.tooSlow(0) || discardedBytes > MAX_BYTES) {
        throw new IOException("Disconnected a client that kept sending a refused body");
      }
    }
  }

  @Override
  public void onAllDataRead() {
    call.complete();
  }

  @Override
  public void onError(Throwable failure) {
    call.complete();
  }
}
