package io.parley.gossip.internal.clock;

import io.parley.gossip.internal.recovery.LossRecovery;
import java.util.OptionalLong;

/**
 * The range in which a peer's clock lies, by which {@link Clocks} tells a wrong clock from a slow
 * network (I5). A digest that shows a time of a minute ago may come from either.
 *
 * <p>Every clock here is an <b>offset</b>: a wall clock minus this node's elapsed time, in
 * microseconds. A clock that runs normally keeps its offset. For example, in seconds:
 *
 * <ol>
 *   <li>At elapsed time 100, a digest arrives in which n2's clock shows 1000. It may have waited
 *       for any time, so n2's offset is 900 or more. That is the lower bound.
 *   <li>At 110, this node sends a request. The response arrives at 130, and shows 1025. n2 read its
 *       clock after 110, so its offset is at most 915. That is the upper bound.
 *   <li>Taken at its word, the response gives an offset of 895. That is 5 below the lower bound, so
 *       it was 5 seconds slower than the first digest. That is its {@link #lateness}.
 * </ol>
 *
 * <p>Use {@link #vote} to find the majority's time, {@link #nearest} to show the peer's clock in
 * the status, and {@link #isInDoubt} to decide whether a round trip is needed.
 */
final class PeerClockBounds {
  /** A digest that is late by no more than this is taken at its word. */
  private static final long PROMPT_MICROS = LossRecovery.LOST_MICROS;

  /** The lower bound of the peer's offset; {@code Long.MIN_VALUE} before its first digest. */
  private long earliest = Long.MIN_VALUE;

  /** The upper bound; {@code Long.MAX_VALUE} until a response has given one. */
  private long latest = Long.MAX_VALUE;

  /** The offset that the last digest would give if it had arrived without delay. */
  private long lastOffset;

  private long lateness;

  /** The peer's wall clock in its last digest. */
  private long lastWall = Long.MIN_VALUE;

  /**
   * Takes the clock in a digest that arrives now.
   *
   * @param tolerance if the clock is earlier than in the last digest by more than this, it was set
   *     back, and the lower bound begins anew
   */
  void heard(long peersWall, long elapsed, long tolerance) {
    lastOffset = peersWall - elapsed;
    // The digest with the least delay gives the best lower bound, unless the clock was set back.
    earliest = peersWall + tolerance < lastWall ? lastOffset : Math.max(earliest, lastOffset);
    // If the clock has not moved since the last digest, its offset falls as time passes here. That
    // would look like a growing delay, so the lateness stays as it was.
    lateness = peersWall == lastWall ? lateness : earliest - lastOffset;
    lastWall = peersWall;
    // The clock is beyond its upper bound, so it has gone forward, and that bound no longer holds.
    if (lastOffset - PROMPT_MICROS > latest) {
      latest = Long.MAX_VALUE;
    }
  }

  /**
   * Narrows the range, because the digest that was just heard is a response to a request.
   *
   * @param sent the earliest elapsed time at which this node can have sent that request
   */
  void responded(long sent) {
    // The new upper bound is below the lower one, so the clock has gone back. Start anew.
    if (lastWall - sent < earliest) {
      earliest = lastOffset;
      lateness = 0;
    }
    latest = Math.min(latest, lastWall - sent);
  }

  /** How much longer the last digest took than the fastest one, unless the clock was set back. */
  long lateness() {
    return lateness;
  }

  /**
   * The peer's offset, with the benefit of the doubt. If the last digest {@linkplain #isInDoubt may
   * have been late}, this is the offset within the bounds that is nearest to {@code other}.
   * Otherwise it is what that digest says. So a slow peer is not shown as having a wrong clock.
   */
  long nearest(long other) {
    return isInDoubt(other) ? clamp(other) : lastOffset;
  }

  /**
   * Whether the last digest may understate the peer's clock, when that is compared with the offset
   * {@code other}. That is so if the possible offset nearest to {@code other} is more than {@link
   * #PROMPT_MICROS} above the digest's. A delay can only make a clock look behind, never ahead.
   */
  boolean isInDoubt(long other) {
    return clamp(other) - PROMPT_MICROS > lastOffset;
  }

  /** The offset within the bounds that is nearest to {@code other}. */
  private long clamp(long other) {
    return Math.max(earliest, Math.min(other, latest));
  }

  /**
   * The offset with which the peer takes part in finding the majority's time. Suppose that this
   * node's offset is 1000 seconds, that clocks agree within 30, and that the last digest gave 900.
   *
   * <ul>
   *   <li>With bounds of 900 and 915, the peer's clock is proved to be behind. It votes 900.
   *   <li>With 900 and no upper bound, its clock may be right and the digest late. It has no vote
   *       until a response narrows the range. Otherwise two slow peers could outvote a right clock.
   *   <li>With a lower bound of 990 from an earlier digest, the last one was merely late. The peer
   *       votes the possible offset that is {@link #nearest} to 1000.
   * </ul>
   *
   * @param own this node's offset
   * @param bound the largest difference at which clocks agree
   */
  OptionalLong vote(long own, long bound) {
    if (latest < own - bound) {
      // This node may adopt the vote as its time. The upper bound could put it ahead of the peer,
      // which refuses timestamps that are too far ahead, but none that are behind.
      return OptionalLong.of(earliest);
    }
    boolean mayBeWrongOrLate = earliest < own - bound && isInDoubt(own);
    return mayBeWrongOrLate ? OptionalLong.empty() : OptionalLong.of(nearest(own));
  }
}
