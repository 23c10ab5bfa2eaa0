package io.parley.api.http;

import io.parley.api.problem.RequestException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A request's body that is refused while it is read: when it is over its limit, when it stops
 * before it is whole, and when it comes so slowly that it would hold a thread for ever. Not
 * thread-safe.
 */
public final class LimitedBody extends InputStream {
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(20);

  private final InputStream body;
  private final long limit;
  private final String setting;
  private final LongSupplier nanos;
  private final Pace pace = new Pace(GRACE_PERIOD);
  private long read;

  /**
   * @param setting the limit's name, for the message
   * @param nanos a monotonic clock
   */
  LimitedBody(InputStream body, long limit, String setting, LongSupplier nanos) {
    this.body = body;
    this.limit = limit;
    this.setting = setting;
    this.nanos = nanos;
  }

  /** A body of any size. */
  public static InputStream paced(InputStream body) {
    return new LimitedBody(body, Long.MAX_VALUE, "", System::nanoTime);
  }

  public static RequestException tooLarge(String got, long limit, String setting) {
    return RequestException.tooLarge(
        "body: got %s, want at most %d (%s)".formatted(got, limit, setting));
  }

  @Override
  public int read() {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] target, int from, int length) {
    long before = nanos.getAsLong();
    int n = next(target, from, length);
    // Count only the wait for the client, not the store's pauses.
    pace.passed(nanos.getAsLong() - before, Math.max(0, n));
    read += Math.max(0, n);
    if (read > limit) {
      throw tooLarge("more than " + limit + " bytes", limit, setting);
    }
    if (n >= 0 && pace.tooSlow(0)) {
      throw RequestException.invalid("body: got " + pace);
    }
    return n;
  }

  private int next(byte[] target, int from, int length) {
    try {
      return body.read(target, from, length);
    } catch (IOException e) {
      throw RequestException.invalid(
          "body: it ended before it was whole, or was over the server's own limit; send it again, and check the size limits of the server and any proxy");
    }
  }
}
