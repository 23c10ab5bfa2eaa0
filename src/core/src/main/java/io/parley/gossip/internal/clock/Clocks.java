package io.parley.gossip.internal.clock;

import io.parley.gossip.ClockReading;
import io.parley.gossip.PeerClock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Derives the time to use from the clocks of this node and its live peers (I5).
 *
 * <p>Each digest carries its sender's wall clock, and {@link PeerClockBounds} tells a late digest
 * from a clock that is behind. If a majority of all clocks agree and this node's clock does not,
 * the node uses the median. Its writes are then as valid as any other node's, and it accepts the
 * writes of the majority. Without a majority, as between two nodes, nobody can tell which clock is
 * wrong. Each node then uses its own.
 *
 * <p>If the wall clock jumps while no peer can confirm it, the node does not follow at once. A
 * glitch would leave timestamps that other nodes refuse until their clocks catch up. The node
 * follows once the jump has lasted for {@code maxAhead}.
 *
 * <p>Every clock is stored as an offset from this node's elapsed time, which neither jumps nor
 * stops. So samples from different moments are comparable.
 */
public final class Clocks {
  /**
   * A digest can wait this long on a busy machine, so clocks that differ by less count as equal.
   */
  private static final long MIN_BOUND = 2_000_000;

  /** Enough rounds to work off the messages that queued up while this process was frozen. */
  private static final int OUTLIER_ROUNDS = 3;

  private final long bound;
  private final long jumpHoldMicros;
  private final Map<String, PeerClockBounds> peers = new HashMap<>();

  /** The round of each peer's last digest, unless it has been silent since. */
  private final Map<String, Long> heard = new TreeMap<>();

  private OptionalLong majorityOffset = OptionalLong.empty();
  private boolean initialized;

  /** This node's wall clock minus its elapsed time, in microseconds. */
  private long ownOffset;

  /**
   * The time to use minus the elapsed time. It differs from {@link #ownOffset} while the majority
   * outvotes this node's clock, or while a jump is not followed yet.
   */
  private long usedOffset;

  private long time;

  /**
   * Whether the last majority outvoted this node's clock, and the clock has not come back since.
   */
  private boolean outlier;

  /** The elapsed time at which an unconfirmed jump of the wall clock was first seen. */
  private OptionalLong jumpedAt = OptionalLong.empty();

  private int outlierRounds;

  /**
   * @param maxAhead microseconds; clocks that differ by up to half of it agree, so their nodes
   *     accept each other's timestamps
   */
  public Clocks(long maxAhead) {
    bound = Math.max(maxAhead / 2, MIN_BOUND);
    jumpHoldMicros = maxAhead;
  }

  /** The largest difference at which two clocks still agree, in microseconds. */
  public long bound() {
    return bound;
  }

  /** Records the wall clock in a peer's digest. */
  public void heard(String node, long wall, ClockReading now, long round) {
    bounds(node).heard(wall, now.elapsed(), bound);
    heard.put(node, round);
  }

  /** As {@link PeerClockBounds#responded}. */
  public void responded(String node, long sent) {
    bounds(node).responded(sent);
  }

  /** As {@link PeerClockBounds#lateness}. */
  public long lateness(String node) {
    return bounds(node).lateness();
  }

  /** Whether only a round trip can tell if this peer's clock is behind. */
  public boolean isInDoubt(String node) {
    return bounds(node).isInDoubt(Math.max(ownOffset, usedOffset));
  }

  private PeerClockBounds bounds(String node) {
    return peers.computeIfAbsent(node, _ -> new PeerClockBounds());
  }

  /** Forgets this peer's clock. */
  public void forget(String node) {
    peers.remove(node);
    heard.remove(node);
  }

  /** Forgets silent peers, and counts how long this node's clock has been wrong. */
  public void round(long round, int staleRounds) {
    heard.values().removeIf(last -> round - last >= staleRounds);
    outlierRounds = outlier ? outlierRounds + 1 : 0;
  }

  /** The time to use, microseconds since the epoch. */
  public long time(ClockReading now) {
    ownOffset = now.wall() - now.elapsed();
    if (!initialized) {
      initialized = true;
      usedOffset = ownOffset;
    }
    majorityOffset = majority();
    if (majorityOffset.isPresent()) {
      jumpedAt = OptionalLong.empty();
      outlier = !near(ownOffset, majorityOffset.getAsLong());
      usedOffset = outlier ? majorityOffset.getAsLong() : ownOffset;
    } else if (near(ownOffset, usedOffset) || hasJumpLasted(now.elapsed())) {
      jumpedAt = OptionalLong.empty();
      outlier = false;
      usedOffset = ownOffset;
    }
    time = usedOffset + now.elapsed();
    return time;
  }

  /** The time to use, as of the last reading. */
  public long time() {
    return time;
  }

  /**
   * Whether a clock jump has lasted long enough to follow it. False if the majority outvoted the
   * clock.
   */
  private boolean hasJumpLasted(long elapsed) {
    if (outlier) {
      return false;
    }
    if (jumpedAt.isEmpty()) {
      jumpedAt = OptionalLong.of(elapsed);
    }
    return elapsed - jumpedAt.getAsLong() >= jumpHoldMicros;
  }

  /** The median of all clocks, if most of them are near it. */
  private OptionalLong majority() {
    long[] all = new long[heard.size() + 1];
    int votes = 0;
    for (String node : heard.keySet()) {
      OptionalLong vote = bounds(node).vote(ownOffset, bound);
      if (vote.isPresent()) {
        all[votes++] = vote.getAsLong();
      }
    }
    all[votes++] = ownOffset;
    Arrays.sort(all, 0, votes);
    long median = all[votes / 2];
    long near = Arrays.stream(all, 0, votes).filter(clock -> near(clock, median)).count();
    // A peer whose clock is in doubt gives no vote, but still counts among all clocks.
    return votes > 1 && 2 * near > all.length ? OptionalLong.of(median) : OptionalLong.empty();
  }

  private boolean near(long a, long b) {
    return Math.abs(a - b) <= bound;
  }

  /** Whether most live nodes, and at least two, agreed on the time at the last reading. */
  boolean hasMajority() {
    return majorityOffset.isPresent();
  }

  /** How far this node's wall clock is ahead of the time that it uses. */
  public long offset() {
    return ownOffset - usedOffset;
  }

  /** Whether most live nodes agree on another time, and not only for a moment. */
  public boolean outlier() {
    return outlier && outlierRounds >= OUTLIER_ROUNDS;
  }

  /**
   * What is known of a peer's clock.
   *
   * @param refused how far ahead the peer's refused cells are
   */
  public PeerClock of(String node, OptionalLong refused) {
    if (!heard.containsKey(node)) {
      return new PeerClock(OptionalLong.empty(), true, refused);
    }
    PeerClockBounds clock = bounds(node);
    long reference = majorityOffset.orElse(usedOffset);
    return new PeerClock(
        OptionalLong.of(clock.nearest(usedOffset) - usedOffset),
        near(clock.nearest(reference), reference),
        refused);
  }
}
