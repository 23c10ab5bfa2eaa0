package io.parley.client.internal.outbox;

import java.time.Duration;
import java.util.Optional;

/**
 * A claim of an {@link OrderedSender}: it ties some rows of the outbox to one request at one node.
 * It is stored as text in the rows' column {@code node} before the request is sent, so that any
 * sender can repeat that request after a crash.
 *
 * @param time when the rows were claimed, in milliseconds
 * @param key the request's idempotency key
 * @param origin the incarnation of the node that gets the request, and that alone knows the key
 */
public record OrderedClaim(Stage stage, long time, String key, String origin) {
  /** Begins the column {@code node} of every ordered row. */
  static final String PREFIX = "ordered://";

  /** The column of a row that is not claimed. */
  static final String NONE = PREFIX + "any";

  /**
   * Begins the column of a correction that waits for its event to arrive, or for a missing right.
   * The rest names the event.
   */
  static final String POSTPONED = PREFIX + "later/";

  private static final String SENT = PREFIX + "sent/";

  enum Stage {
    /** Only the sender that has made the claim may send the request, and only once. */
    FIRST,
    /** The node may have taken the request. */
    IN_DOUBT,
    /**
     * The node may have taken the request, but another node has stored all its writes except the
     * changes of counters. Later rows need not wait.
     */
    BYPASSED
  }

  public static Optional<OrderedClaim> parse(String text) {
    if (!text.startsWith(SENT)) {
      return Optional.empty();
    }
    String[] parts = text.substring(SENT.length()).split("/", 4);
    return Optional.of(
        new OrderedClaim(Stage.valueOf(parts[0]), Long.parseLong(parts[1]), parts[2], parts[3]));
  }

  public String text() {
    return SENT + stage + "/" + time + "/" + key + "/" + origin;
  }

  OrderedClaim at(Stage next) {
    return new OrderedClaim(next, time, key, origin);
  }

  boolean holdsUpLaterRows() {
    return stage != Stage.BYPASSED;
  }

  /**
   * Whether the claim's time is this far from now in either direction, because another server's
   * clock may be ahead.
   */
  boolean isOlderThan(Duration age) {
    return Math.abs(System.currentTimeMillis() - time) > age.toMillis();
  }
}
