package io.parley.gossip.internal.recovery;

import io.parley.gossip.internal.send.Probes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Measures how long messages to each peer and back take, including their time in queues. Every
 * timeout that repeats work or discards it grows with these figures (I23).
 *
 * <p>A digest's exchange number encodes when it was sent, and the response repeats that number.
 * Messages stay in order, so the response also shows that all earlier messages were handled or are
 * lost. When something is overdue, {@link Probes} asks for such a response. A loss therefore ends a
 * wait at once, however long its timeout has become.
 *
 * <p>Suppose that this node requests a page from n2 at second 10, and sends a probe at 11. If the
 * response to the probe arrives at 14 and no page has come, the round trip is 3 seconds, and the
 * request has had no effect. It can be repeated at once. If nothing arrives, both may be in a
 * queue.
 *
 * <p>Use {@link #measured} for the delay that n2's messages have shown, and {@link #delay} if its
 * present silence should count too. Use {@link #confirmed} to tell whether a message can still be
 * on its way, and {@link #hasExpired} to discard something that any peer's message may need.
 *
 * <p>A {@link #stamp} here is a unique time of sending. It has nothing to do with a write's stamp.
 *
 * <p>All times are this node's elapsed time in microseconds.
 */
public final class RoundTrips {
  /** From this delay on, the fixed timeouts of {@link LossRecovery} would repeat work. */
  private static final long SLOW_MICROS = LossRecovery.PAGE_MICROS;

  /** Limits how long anything is kept for a peer (I8). */
  static final long MAX_MICROS = 3_600_000_000L;

  /** A time long ago. It is halved so that subtracting it from the present cannot overflow. */
  private static final long NEVER = Long.MIN_VALUE / 2;

  private static final class Link {
    long roundTrip;

    /** How much longer the peer's last digest took than its fastest one. */
    long lateness;

    /** The stamp of the latest digest to which the peer has responded. */
    long confirmed = NEVER;

    /** The stamp of the latest probe. */
    long probed = NEVER;

    /** Since when a probe has had no response. */
    long unanswered = NEVER;

    long measured() {
      return Math.min(Math.max(roundTrip, lateness), MAX_MICROS);
    }
  }

  private final long key;
  private final Map<String, Link> links = new HashMap<>();
  private final Set<String> doubted = new TreeSet<>();
  private long now;

  /** The first stamp that this process has issued; {@link #stamp} is the latest. */
  private long firstStamp = NEVER;

  private long stamp = NEVER;
  private long thisRound = NEVER;
  private long lastRound = NEVER;

  /** The exchange number of {@link #repeats}, which encodes no time. */
  private long repeated;

  /** When that number was first sent. No response to it can be older. */
  private OptionalLong repeatedSince = OptionalLong.empty();

  /**
   * @param key random, so that no response to another process counts
   */
  public RoundTrips(long key) {
    this.key = key;
  }

  /** A turn begins. */
  public void advance(long elapsed) {
    now = elapsed;
  }

  /** A round begins. */
  public void round(long elapsed) {
    now = elapsed;
    lastRound = thisRound;
    thisRound = elapsed;
  }

  public long now() {
    return now;
  }

  /** The time, made later than every earlier stamp so that stamps order messages. */
  long stamp() {
    stamp = Math.max(stamp + 1, now);
    firstStamp = firstStamp == NEVER ? stamp : firstStamp;
    return stamp;
  }

  /** The exchange number for a digest that is sent now. */
  public long exchange() {
    return key + stamp();
  }

  /**
   * Records an exchange number that many digests carry, as all do while this node joins. A response
   * does not tell which of them it answers, so it measures no round trip. It only shows that the
   * peer read its clock after the first of them was sent, which {@code PeerClockBounds} needs.
   */
  public void repeats(long exchange) {
    if (exchange != repeated) {
      repeated = exchange;
      repeatedSince = OptionalLong.of(now);
    }
  }

  /**
   * Takes a peer's digest. If it responds to one of this node's, returns the earliest time at which
   * that can have been sent.
   */
  public OptionalLong responded(String peer, long exchange) {
    long sent = exchange - key;
    // A number outside the issued stamps was not made by exchange() or probe(). Usually the peer
    // has begun this exchange.
    if (sent < firstStamp || sent > stamp) {
      return exchange == repeated ? repeatedSince : OptionalLong.empty();
    }
    Link link = link(peer);
    if (sent > link.confirmed) {
      link.confirmed = sent;
      link.roundTrip = Math.max(0, now - sent);
      // If a later probe is still open, the peer's silence counts from the answered digest on.
      link.unanswered = link.probed > sent ? Math.max(sent, link.unanswered) : NEVER;
    }
    return OptionalLong.of(sent);
  }

  /** Records how late a peer's digest is. This shows a queue before any round trip has ended. */
  public void late(String peer, long micros) {
    link(peer).lateness = micros;
  }

  /** Whatever was sent to the peer before this stamp has been handled there, or is lost. */
  long confirmed(String peer) {
    Link link = links.get(peer);
    return link == null ? NEVER : link.confirmed;
  }

  /** The delay that the peer's latest messages have shown. */
  public long measured(String peer) {
    Link link = links.get(peer);
    return link == null ? 0 : link.measured();
  }

  /** The measured delay, or the age of an unanswered probe if that is more than a loss explains. */
  long delay(String peer) {
    Link link = links.get(peer);
    long silence = link == null || link.unanswered == NEVER ? 0 : now - link.unanswered;
    return Math.max(measured(peer), silence < SLOW_MICROS ? 0 : Math.min(silence, MAX_MICROS));
  }

  public boolean isSlow(String peer) {
    return delay(peer) >= SLOW_MICROS;
  }

  /** What to add to the time for which something is kept that any peer's message may need. */
  public long allowance() {
    return 2 * links.values().stream().mapToLong(Link::measured).max().orElse(0);
  }

  /**
   * Whether to discard something that has waited for a message since then. It goes by the previous
   * round, because a process that was stopped runs a round before it reads its inbox.
   */
  public boolean hasExpired(long since, long micros) {
    return lastRound - since >= micros + allowance();
  }

  /** Schedules a probe, because a message to or from this peer is overdue. */
  public void doubt(String peer) {
    doubted.add(peer);
  }

  /** Removes and returns the doubted peers that were not just probed. */
  public List<String> takeDue() {
    if (doubted.isEmpty()) {
      return List.of();
    }
    List<String> due = doubted.stream().filter(this::mayProbe).toList();
    doubted.clear();
    return due;
  }

  private boolean mayProbe(String peer) {
    return now - link(peer).probed
        >= (measured(peer) < SLOW_MICROS ? LossRecovery.LOST_MICROS / 2 : SLOW_MICROS);
  }

  /** The exchange number for a probe that is sent now. */
  public long probe(String peer) {
    Link link = link(peer);
    link.probed = stamp();
    link.unanswered = link.unanswered == NEVER ? link.probed : link.unanswered;
    return key + link.probed;
  }

  /**
   * Leaves a peer that cannot be probed to the fixed timeouts. Its measurements are dropped, and
   * all that was sent to it so far counts as handled or lost, so that no {@link Retry} waits for a
   * probe's response.
   */
  public void assumeFast(String peer) {
    forget(peer);
    link(peer).confirmed = stamp();
  }

  public void forget(String peer) {
    links.remove(peer);
    doubted.remove(peer);
  }

  private Link link(String peer) {
    return links.computeIfAbsent(peer, _ -> new Link());
  }
}
