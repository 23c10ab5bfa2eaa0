package io.parley.client.internal.http;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Follows the nodes' hybrid clocks, in microseconds since the epoch. The client's own time of day
 * plays no part. Thread-safe.
 *
 * <p>A frozen node wakes with old requests in its sockets, and must not stamp them later than the
 * writes that the client has made elsewhere meanwhile. So a request has a <b>deadline</b>, after
 * which no node stamps it. Once the client has left a request behind, all its further writes are
 * stamped after that deadline, and after the writes that were confirmed.
 */
public final class NodeClocks {
  /** In a response, the node's time. In a request, a time before the stamps of all its writes. */
  public static final String TIME = "Parley-Time";

  public static final String DEADLINE = "Parley-Deadline";

  /** A node ignores a time that is further ahead of its own. */
  private static final long MAX_AHEAD = TimeUnit.SECONDS.toMicros(30);

  /**
   * @param received by {@link System#nanoTime}
   */
  private record Reading(long time, long received) {}

  /** By node, because their clocks may differ by more than a deadline allows. */
  private final Map<String, Reading> readings = new HashMap<>();

  private long passed;

  NodeClocks() {}

  private static OptionalLong time(HttpResponse<?> response) {
    try {
      return response.headers().firstValueAsLong(TIME);
    } catch (NumberFormatException notFromParley) {
      return OptionalLong.empty();
    }
  }

  synchronized void record(HttpResponse<byte[]> response) {
    OptionalLong time = time(response);
    if (time.isPresent()) {
      Reading reading = new Reading(time.getAsLong(), System.nanoTime());
      Route.servedBy(response).ifPresent(origin -> readings.put(Route.nodeOf(origin), reading));
    }
  }

  /** The time after which new writes must be stamped; 0 if there is none yet. */
  public synchronized long passed() {
    return passed;
  }

  /** Makes all further writes later than this time. */
  public synchronized void pass(long time) {
    passed = Math.max(passed, time);
  }

  /** Makes all further writes later than those that this response confirms. */
  public void pass(HttpResponse<byte[]> response) {
    time(response).ifPresent(this::pass);
  }

  /**
   * Records the refusal of a deadline. That may have been too far ahead of the node, as it is after
   * a visit to a node whose clock is wrong.
   */
  public synchronized void missed(HttpResponse<byte[]> refusal) {
    time(refusal).stream().filter(time -> passed - time > MAX_AHEAD).forEach(time -> passed = time);
  }

  /**
   * The deadline for a request that is sent now; empty if the node has never told its time.
   *
   * @param slack how long the request may take until the node stamps it
   */
  public synchronized OptionalLong deadline(String origin, Duration slack) {
    Reading last = readings.get(Route.nodeOf(origin));
    if (last == null) {
      return OptionalLong.empty();
    }
    long now = last.time() + TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - last.received());
    return OptionalLong.of(Math.max(now, passed) + TimeUnit.MICROSECONDS.convert(slack));
  }
}
