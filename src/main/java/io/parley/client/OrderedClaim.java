package io.parley.client;

import java.time.Duration;
import java.util.Optional;

/**
 * The column {@code node} of the rows of one request of an {@link OrderedSender}.
 *
 * @param time when the rows were claimed, in milliseconds
 * @param key the request's idempotency key
 * @param origin the only one that knows that key
 */
record OrderedClaim(Stage stage, long time, String key, String origin) {
  /**
   * Older clients on the same table take this for an address that they cannot reach, and skip the
   * row.
   */
  static final String PREFIX = "ordered://";

  static final String NONE = PREFIX + "any";

  /**
   * Begins the value of a correction that waits for its event or a right. The rest names the event.
   */
  static final String POSTPONED = PREFIX + "later/";

  private static final String SENT = PREFIX + "sent/";

  enum Stage {
    /** Only the sender that has made the claim may send the request, and only once. */
    FIRST,
    /** The node may have taken the request. */
    IN_DOUBT,
    /** The same, but another node has its appends, so later rows need not wait. */
    BYPASSED
  }

  static Optional<OrderedClaim> parse(String text) {
    if (!text.startsWith(SENT)) {
      return Optional.empty();
    }
    String[] parts = text.substring(SENT.length()).split("/", 4);
    return Optional.of(
        new OrderedClaim(Stage.valueOf(parts[0]), Long.parseLong(parts[1]), parts[2], parts[3]));
  }

  String text() {
    return SENT + stage + "/" + time + "/" + key + "/" + origin;
  }

  OrderedClaim at(Stage next) {
    return new OrderedClaim(next, time, key, origin);
  }

  boolean holdsUpLaterRows() {
    return stage != Stage.BYPASSED;
  }

  /** The time may be by another server's clock, which can be ahead. */
  boolean isOlderThan(Duration age) {
    return Math.abs(System.currentTimeMillis() - time) > age.toMillis();
  }
}
