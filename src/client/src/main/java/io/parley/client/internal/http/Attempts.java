package io.parley.client.internal.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one batch request in a {@link Lane}, which all have the same number and body.
 * Thread-safe.
 *
 * <p>At the same origin, an attempt is <b>repeated</b> unchanged, and gets the stored response. At
 * any other, the request <b>fails over</b>: a new attempt names the earlier ones. That node applies
 * the writes unless it has an earlier attempt, and takes the surplus back if one turns up later. So
 * only the response to the last attempt counts, and the lane is never used again.
 */
public final class Attempts {
  public static final String DEADLINE_MISSED = "urn:parley:problem:deadline-missed";

  static final String FAILOVER = "Parley-Failover";

  /** A node takes no request that names more earlier attempts. */
  private static final int MAX_EARLIER = 15;

  /**
   * @param after the time after which the node must stamp the writes, or 0
   * @param deadline empty if the request cannot fail over from this attempt
   */
  private record Sent(String origin, long after, OptionalLong deadline) {}

  /** What the origin of the last attempt gets next. */
  private enum Next {
    REPEAT,
    NEW_DEADLINE,
    FAILOVER
  }

  private final Lane lane;
  private final NodeClocks clocks;

  /** The attempts that may have reached a node, the oldest first. */
  private final List<Sent> sent = new ArrayList<>();

  private Next next = Next.REPEAT;

  /** Whether the last attempt is a failover that is being sent for the first time. */
  private boolean isFresh;

  /**
   * Begins the first attempt.
   *
   * @param slack how long the request may take until the node stamps it; null if it is of a kind
   *     that cannot fail over
   */
  public Attempts(Calls calls, String origin, @Nullable Duration slack) {
    lane = calls.lanes().take(origin);
    clocks = calls.clocks();
    sent.add(slack == null ? new Sent(origin, 0, OptionalLong.empty()) : attempt(origin, slack));
  }

  private Sent attempt(String origin, Duration slack) {
    // In this order, the deadline is the later of the two even if the clocks move in between.
    return new Sent(origin, clocks.passed(), clocks.deadline(origin, slack));
  }

  public Lane lane() {
    return lane;
  }

  public synchronized boolean hasFailedOver() {
    return sent.size() > 1;
  }

  public synchronized boolean canFailOver() {
    return sent.size() <= MAX_EARLIER && sent.getLast().deadline().isPresent();
  }

  /** Prepares to send the request again. Returns false if this origin could apply it twice. */
  public synchronized boolean retryAt(String origin, Duration slack) {
    boolean same = sent.getLast().origin().equals(origin);
    Next step = same ? next : Next.FAILOVER;
    next = Next.REPEAT;
    isFresh = step == Next.FAILOVER;
    if (step == Next.REPEAT) {
      return true;
    }
    if (step == Next.FAILOVER && !canFailOver()) {
      return false;
    }
    if (step == Next.NEW_DEADLINE) {
      sent.removeLast();
    }
    lane.retire();
    passDeadlines();
    Sent attempt = attempt(origin, slack);
    sent.add(attempt);
    return attempt.deadline().isPresent();
  }

  private void passDeadlines() {
    sent.forEach(attempt -> attempt.deadline().ifPresent(clocks::pass));
  }

  /** Records that the request has not reached the node this time. */
  public synchronized void neverArrived() {
    if (isFresh) {
      sent.removeLast();
      isFresh = false;
    }
  }

  /**
   * Records that the node has refused the deadline of a request that was in doubt.
   *
   * @return whether that proves that no attempt has taken effect, or ever will
   */
  public synchronized boolean missedDeadline() {
    next = hasFailedOver() ? Next.NEW_DEADLINE : Next.FAILOVER;
    // A node cannot tell a lane's first request from one of a lane that it has forgotten.
    return !hasFailedOver() && !lane.isNew();
  }

  /** Records that the node does not know the lane, so that a repeat would tell nothing. */
  public synchronized void laneIsUnknown() {
    next = Next.FAILOVER;
  }

  /** Gives the request up in doubt. If it still takes effect, it undoes no later write. */
  public synchronized void abandon() {
    passDeadlines();
    lane.release();
  }

  /** The headers of the last attempt. */
  public synchronized Map<String, String> headers() {
    Sent last = sent.getLast();
    Map<String, String> headers = new HashMap<>();
    headers.put(Lane.HEADER, lane.header());
    last.deadline().ifPresent(time -> headers.put(NodeClocks.DEADLINE, Long.toString(time)));
    if (last.deadline().isPresent() && last.after() > 0) {
      headers.put(NodeClocks.TIME, Long.toString(last.after()));
    }
    if (hasFailedOver()) {
      headers.put(
          FAILOVER,
          sent.subList(0, sent.size() - 1).stream()
              .map(earlier -> earlier.origin() + "@" + earlier.deadline().orElseThrow())
              .collect(Collectors.joining(", ")));
    }
    return headers;
  }
}
