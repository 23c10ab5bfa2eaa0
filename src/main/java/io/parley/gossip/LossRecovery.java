package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Want;
import io.parley.replica.ReplicaState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The one policy for lost gossip messages: when to ask a peer for what is missing, and when to send
 * it. {@code checkpoint.Fetch} has the policy for chunks of states.
 *
 * <p>Any message can be lost, and most that seem lost are only late. So nothing is asked for or
 * sent again before it has had time to arrive. This cannot starve a node: every wait ends by
 * itself, and the longest is {@link #MAX_QUIET_MICROS}. It cannot cause a storm either. A request
 * that brought nothing new doubles the wait before the next one. Outside rounds, each peer is asked
 * at most once per {@link #ASK_MICROS}, except for the rest of what it has just sent. A peer gets
 * the same page at most once per {@link #PAGE_MICROS}.
 *
 * <p>All times are this node's elapsed time in microseconds, so how often a node gossips changes
 * nothing here.
 */
final class LossRecovery {
  /** Longer than a push takes on a busy network. */
  static final long LOST_MICROS = 500_000;

  /** Longer than a busy machine takes to send a page, store it and ask for the next. */
  static final long PAGE_MICROS = 2_000_000;

  /**
   * How long to wait before asking. A held push usually waits for another push that is just
   * arriving.
   */
  static final long ASK_MICROS = 100_000;

  /** The longest backoff for requests in rounds, however many brought nothing. */
  static final long MAX_QUIET_MICROS = 16 * LOST_MICROS;

  /** After this long, a waiting push has either been pulled or can never be applied. */
  static final long HOLD_MICROS = 10_000_000;

  /** The minimum time between marks, so that a busy node keeps at most ten. */
  private static final long MARK_MICROS = LOST_MICROS / 8;

  /** What this node had until a moment. */
  private record Mark(long until, VersionVector had) {}

  /** What was last asked of a peer, or sent to it. */
  private static final class Last {
    private long asked = NEVER;
    private VersionVector pageFor = VersionVector.EMPTY;
    private long page = NEVER;
    private Outgoing.@Nullable PageBase base;
    private long declined = NEVER;
    private long restart;
  }

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final HoldbackQueue holdback = new HoldbackQueue();
  private final HeldPages heldPages = new HeldPages();
  private final Map<String, Last> peers = new HashMap<>();
  private final ArrayDeque<Mark> marks = new ArrayDeque<>();
  private long quiet = LOST_MICROS;
  private long quietUntil = NEVER;
  private long news = NEVER;
  private long fed = NEVER;
  private long accepted = NEVER;

  /** Whether peers were asked in a round, and no useless answer has arrived yet. */
  private boolean asked;

  /** Pushes that wait for what they build on. */
  HoldbackQueue holdback() {
    return holdback;
  }

  /** Pages that wait for the rest of an atomic batch. */
  HeldPages heldPages() {
    return heldPages;
  }

  /** Forgets a peer that lost its place. */
  void forget(String peer) {
    peers.remove(peer);
    heldPages.drop(peer);
  }

  /** Drops the pages of a peer that has restarted or will restamp, once for each such exchange. */
  void restarted(String peer, long exchange) {
    Last last = last(peer);
    if (last.restart != exchange) {
      last.restart = exchange;
      heldPages.drop(peer);
    }
  }

  private Last last(String peer) {
    return peers.computeIfAbsent(peer, p -> new Last());
  }

  // ---- what is missing here ----

  /**
   * What to ask a peer for in a round. Something is missing for certain if a push of this peer has
   * waited for it. Otherwise one peer is enough while it sends page after page.
   */
  Want want(String peer, long elapsed) {
    if (holdback.holdsFor(peer, elapsed, LOST_MICROS)) {
      return Want.ALL;
    }
    if (elapsed < quietUntil || isFed(elapsed)) {
      return Want.NOTHING;
    }
    asked = true;
    return Want.LOST;
  }

  /**
   * Whether to ask a peer that offers a page. Several peers usually offer the same cells, so the
   * first one wins. A peer that still has something to offer a while later is asked in any case. So
   * one that offers and never sends cannot starve this node.
   */
  boolean accepts(String peer, long elapsed) {
    Last last = last(peer);
    long waited = elapsed - last.declined;
    if (elapsed - accepted >= LOST_MICROS || (waited >= LOST_MICROS && waited < MAX_QUIET_MICROS)) {
      accepted = elapsed;
      last.declined = NEVER;
      return true;
    }
    if (waited >= MAX_QUIET_MICROS) {
      last.declined = elapsed;
    }
    return false;
  }

  /** Whether a peer is sending page after page. */
  boolean isFed(long elapsed) {
    return elapsed - fed < PAGE_MICROS;
  }

  /** A page brought something new. */
  void news(boolean more, long elapsed) {
    quiet = LOST_MICROS;
    news = elapsed;
    if (more) {
      fed = elapsed;
    }
  }

  /**
   * Backs off after a page that brought nothing new. Ignores a page that closely follows a useful
   * one, because it is probably a duplicate. Also ignores a page that nobody asked for.
   */
  void nothingNew(long elapsed) {
    if (asked && elapsed - news >= PAGE_MICROS && elapsed >= quietUntil) {
      asked = false;
      quiet = Math.min(2 * quiet, MAX_QUIET_MICROS);
      quietUntil = elapsed + quiet;
    }
  }

  /** Whether to ask a peer, outside rounds, for the causes of its held pushes. */
  boolean asksForHeld(String peer, long elapsed) {
    return holdback.holdsFor(peer, elapsed, ASK_MICROS) && mayAsk(peer, elapsed);
  }

  /** Whether this peer may be asked outside rounds; if so, records the request. */
  boolean mayAsk(String peer, long elapsed) {
    Last last = last(peer);
    boolean may = elapsed - last.asked >= ASK_MICROS;
    if (may) {
      last.asked = elapsed;
    }
    return may;
  }

  // ---- what is missing elsewhere ----

  /** Records a commit, and that this node had {@code before} until now. */
  void committed(ReplicaState before, long elapsed) {
    forgetMarks(elapsed);
    if (marks.isEmpty() || elapsed - marks.getLast().until() >= MARK_MICROS) {
      marks.add(new Mark(elapsed, before.digest().vector()));
    }
  }

  /** What was here {@link #LOST_MICROS} ago, or a little later. */
  VersionVector settled(ReplicaState present, long elapsed) {
    forgetMarks(elapsed);
    // The vector of a digest shares its buckets with those of peers, so they compare quickly.
    return marks.isEmpty() ? present.digest().vector() : marks.getFirst().had();
  }

  private void forgetMarks(long elapsed) {
    marks.removeIf(mark -> elapsed - mark.until() >= LOST_MICROS);
  }

  /**
   * Whether to send a page to a peer that has {@code has} and asks. Recent cells are already on
   * their way in their writer's push. A page that was just sent is still on its way or being
   * stored.
   */
  boolean sends(String peer, VersionVector has, Want want, ReplicaState present, long elapsed) {
    boolean lacks =
        switch (want) {
          case NOTHING -> false;
          case LOST -> !has.covers(settled(present, elapsed));
          case ALL -> true;
        };
    Last last = last(peer);
    return lacks && (!has.equals(last.pageFor) || elapsed - last.page >= PAGE_MICROS);
  }

  /** A page was sent to a peer that has {@code has}. */
  void sent(String peer, VersionVector has, long elapsed) {
    Last last = last(peer);
    last.pageFor = has;
    last.page = elapsed;
  }

  /** Records what the last page for a peer built on, so that further pages can follow it. */
  void base(String peer, Outgoing.PageBase base) {
    last(peer).base = base;
  }

  Outgoing.@Nullable PageBase base(String peer) {
    return last(peer).base;
  }
}
