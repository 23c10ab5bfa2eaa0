package io.parley.client;

import java.time.Duration;
import java.util.Locale;

/**
 * How many nodes must have a write before it is acknowledged. If too few have it in time, the call
 * fails with a {@link NotReplicatedException}.
 *
 * @param nodes {@code majority}, {@code all}, or a number from 1 to 9999
 * @param timeout how long the node waits for its peers, in whole seconds from 1 to 25. The client
 *     shortens it to fit into {@link Connection#timeout}.
 * @since 1.0.0
 */
public record ReplicationLevel(String nodes, Duration timeout) {

  private static final int DEFAULT_SECONDS = 10;
  private static final int MAX_SECONDS = 25;

  /** The node that takes the write. This is the default. */
  public static final ReplicationLevel ONE = of(1);

  /** More than half of the nodes, counting unreachable ones. */
  public static final ReplicationLevel MAJORITY = parse("majority");

  /** Every node, counting unreachable ones. */
  public static final ReplicationLevel ALL = parse("all");

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public ReplicationLevel {
    if (!nodes.matches("majority|all|[1-9][0-9]{0,3}")) {
      throw new IllegalArgumentException(
          "level: got \"" + nodes + "\", want majority, all, or a number from 1 to 9999");
    }
    long seconds = timeout.toSeconds();
    if (seconds < 1 || seconds > MAX_SECONDS || timeout.toNanosPart() != 0) {
      throw new IllegalArgumentException(
          "level's timeout: got " + timeout + ", want whole seconds from 1 to " + MAX_SECONDS);
    }
  }

  /** This many nodes, within 10 s. */
  public static ReplicationLevel of(int nodes) {
    return parse(Integer.toString(nodes));
  }

  /** The level {@code majority}, {@code all} or a number, within 10 s. */
  public static ReplicationLevel parse(String nodes) {
    return new ReplicationLevel(
        nodes.strip().toLowerCase(Locale.ROOT), Duration.ofSeconds(DEFAULT_SECONDS));
  }

  /** The same nodes with another timeout. */
  public ReplicationLevel within(Duration timeout) {
    return new ReplicationLevel(nodes, timeout);
  }
}
