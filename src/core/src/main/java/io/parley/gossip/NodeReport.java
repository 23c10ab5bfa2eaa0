package io.parley.gossip;

import io.parley.gossip.internal.ErasureReport;
import io.parley.merkle.Hash;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a node says about itself, for display on other nodes. Replication uses none of it.
 *
 * @param release of Parley, at most {@link #MAX_RELEASE_CHARS}
 * @param started when it started, by its own clock, microseconds since the epoch
 * @param problem why it is not ready; empty: it is. At most {@link #MAX_PROBLEM_CHARS}
 * @param writes its recent writes per second
 * @param queued writes that wait
 * @param state the digest of its replica's state
 * @param damaged rows of its database that are damaged and not repaired yet
 * @param peers how many peers it expects. A node that knows fewer must not drop what the others may
 *     need
 * @param erasures how far it has carried out the erasures; null if it does not say
 * @param paused whether its rounds and pushes are off
 * @param embedded whether it runs in an application, and so takes no turn at a server's work
 */
public record NodeReport(
    String release,
    long started,
    String problem,
    long writes,
    long queued,
    Hash state,
    long damaged,
    long peers,
    @Nullable ErasureReport erasures,
    boolean paused,
    boolean embedded) {
  /** The longest name of a release. */
  public static final int MAX_RELEASE_CHARS = 64;

  /** The longest problem text. The node itself has the full text and any other problems. */
  public static final int MAX_PROBLEM_CHARS = 300;

  private static final int OTHER_BYTES = 100;

  /** Refuses what is too long, negative, or null. */
  public NodeReport {
    atMost("release", release, MAX_RELEASE_CHARS);
    atMost("problem", problem, MAX_PROBLEM_CHARS);
    requireNotNegative("started", started);
    requireNotNegative("writes", writes);
    requireNotNegative("queued", queued);
    requireNotNegative("damaged", damaged);
    requireNotNegative("peers", peers);
    Objects.requireNonNull(state, "state");
  }

  /** The report of a server's node. */
  public NodeReport(
      String release,
      long started,
      String problem,
      long writes,
      long queued,
      Hash state,
      long damaged,
      long peers,
      @Nullable ErasureReport erasures,
      boolean paused) {
    this(release, started, problem, writes, queued, state, damaged, peers, erasures, paused, false);
  }

  /** The report of a node that is not paused. */
  public NodeReport(
      String release,
      long started,
      String problem,
      long writes,
      long queued,
      Hash state,
      long damaged,
      long peers,
      @Nullable ErasureReport erasures) {
    this(release, started, problem, writes, queued, state, damaged, peers, erasures, false);
  }

  /** The report of a node that says nothing about erasures. */
  public NodeReport(
      String release,
      long started,
      String problem,
      long writes,
      long queued,
      Hash state,
      long damaged,
      long peers) {
    this(release, started, problem, writes, queued, state, damaged, peers, null);
  }

  /** The report of a node without damage. */
  public NodeReport(
      String release, long started, String problem, long writes, long queued, Hash state) {
    this(release, started, problem, writes, queued, state, 0, 0);
  }

  /** An upper bound of its size in a message, in bytes. UTF-8 needs up to 3 per UTF-16 unit. */
  long weight() {
    return OTHER_BYTES
        + 3L * (release.length() + problem.length())
        + (erasures == null ? 0 : erasures.weight());
  }

  private static void atMost(String what, String text, int max) {
    if (text.length() > max) {
      throw new IllegalArgumentException(
          what + ": got " + text.length() + " characters, want at most " + max);
    }
  }

  private static void requireNotNegative(String what, long number) {
    if (number < 0) {
      throw new IllegalArgumentException(what + ": got " + number + ", want >= 0");
    }
  }
}
