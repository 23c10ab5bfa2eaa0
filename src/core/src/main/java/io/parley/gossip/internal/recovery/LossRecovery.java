package io.parley.gossip.internal.recovery;

import io.parley.crdt.Bucket;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.PageRun;
import io.parley.gossip.internal.send.PageFeeder;
import io.parley.replica.ReplicaState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to ask a peer for cells that are missing here, as after a lost push. {@link
 * PageFeeder} decides when to send it, and {@code checkpoint.Fetch} has the policy for chunks.
 *
 * <p>Any message can be lost, and most that seem lost are only late. So nothing is asked for again
 * before it has had time to arrive. The times here are those of a fast network, and {@link Retry}
 * extends them by a peer's delay. A request that brought nothing new doubles the wait before the
 * next one. Outside rounds, each peer is asked at most once per {@link #ASK_MICROS}, except for the
 * rest of what it has just sent.
 *
 * <p>A slow peer reads outdated digests, and would send again all that is on its way. So this node
 * decides from that peer's digests whether anything is missing, and has one request open at a time.
 *
 * <p>A caller chooses its method by the occasion. {@link #want} and {@link #wantAll} say what a
 * digest asks for, and the others whether to send a request now.
 *
 * <ul>
 *   <li>{@link #want}: an ordinary digest, as in a round. It mostly asks only for lost pushes.
 *   <li>{@link #wantAll}: a digest that must also fetch recent writes, as while this node joins.
 *   <li>{@link #accepts}: a peer has offered a large page.
 *   <li>{@link #asksForHeld}: a push has arrived before what it builds on.
 *   <li>{@link #asksAgain}: held pages still lack the next one.
 *   <li>{@link #mayAsk}: any other reason outside a round, such as a missing proof.
 * </ul>
 *
 * <p>All of them record the request that they allow, except for {@link Want#LOST}. A caller that
 * sends one unconditionally, as for the next page of a backlog, calls {@link #requested}.
 *
 * <p>All times are this node's elapsed time in microseconds, so how often a node gossips changes
 * nothing here.
 */
public final class LossRecovery {
  /** Longer than a push takes on a busy network. */
  public static final long LOST_MICROS = 500_000;

  /** Longer than a busy machine takes to send a page, store it and ask for the next. */
  public static final long PAGE_MICROS = 2_000_000;

  /**
   * How long to wait before asking. A held push usually waits for another push that is just
   * arriving.
   */
  static final long ASK_MICROS = 100_000;

  /** The longest backoff for requests in rounds, however many brought nothing. */
  public static final long MAX_QUIET_MICROS = 16 * LOST_MICROS;

  /** After this long, a waiting push has either been pulled or can never be applied. */
  public static final long HOLD_MICROS = 10_000_000;

  /** The least time between two items of the {@link #history}, so that it has at most ten. */
  private static final long HISTORY_STEP_MICROS = LOST_MICROS / 8;

  /** The versions that this node had until a commit at that time. */
  private record PastVersions(long until, VersionVector had) {}

  /** Versions that a peer reported at that time, and that this node did not have. */
  private record UnmetReport(long since, VersionVector versions) {}

  /** A slow peer is asked after this many of its delays, even if another one is sending. */
  private static final int MAX_SKIPPED_DELAYS = 16;

  /** What was last asked of a peer. */
  private static final class PeerRequests {
    /** The open request. {@code isPending(0)} means that its page may still be on its way. */
    private final Retry request;

    /** When a page was last requested, for any reason. */
    private long requested = NEVER;

    /** From when {@link LossRecovery#shouldDefer} no longer holds a request to a slow peer back. */
    private long deferredUntil = NEVER;

    private long askedOutsideRound = NEVER;

    /** When an offer of this peer was first declined; see {@link LossRecovery#accepts}. */
    private long declined = NEVER;

    /** The exchange number with which the peer last announced a restart. */
    private long restart;

    /** What a slow peer has reported and this node lacks, and since when. */
    private @Nullable UnmetReport lacking;

    PeerRequests(Retry request) {
      this.request = request;
    }
  }

  /** A time long ago. It is halved so that subtracting it from the present cannot overflow. */
  private static final long NEVER = Long.MIN_VALUE / 2;

  private final HoldbackQueue holdback = new HoldbackQueue();
  private final RoundTrips trips;
  private final HeldPages heldPages;
  private final Map<String, PeerRequests> peers = new HashMap<>();

  /** This node's versions during the last {@link #LOST_MICROS}, the oldest first. */
  private final ArrayDeque<PastVersions> history = new ArrayDeque<>();

  private long backoff = LOST_MICROS;
  private long backoffUntil = NEVER;
  private long lastUsefulPage = NEVER;
  private long lastPageWithMore = NEVER;
  private long lastOfferAccepted = NEVER;

  /** Whether peers were asked in a round, and no useless answer has arrived yet. */
  private boolean askedInRound;

  public LossRecovery(RoundTrips trips) {
    this.trips = trips;
    this.heldPages = new HeldPages(trips);
  }

  /** Pushes that wait for what they build on. */
  public HoldbackQueue holdback() {
    return holdback;
  }

  /** Pages that wait for the rest of an atomic batch. */
  public HeldPages heldPages() {
    return heldPages;
  }

  /** Forgets a peer that has joined, left or lost its place. */
  public void forget(String peer) {
    peers.remove(peer);
    heldPages.drop(peer);
  }

  /** Drops the pages of a peer that has restarted or will restamp, once for each such exchange. */
  public void restarted(String peer, long exchange) {
    PeerRequests last = last(peer);
    if (last.restart != exchange) {
      last.restart = exchange;
      heldPages.drop(peer);
    }
  }

  private PeerRequests last(String peer) {
    return peers.computeIfAbsent(peer, p -> new PeerRequests(new Retry(trips, peer)));
  }

  // ---- what is missing here ----

  /**
   * What to ask a peer for in a round. Something is missing for certain if a push of this peer has
   * waited for it. Otherwise one peer is enough while it sends page after page.
   */
  public Want want(String peer, long elapsed) {
    if (trips.isSlow(peer) || holdback.hasWaited(peer, elapsed, LOST_MICROS)) {
      return wantAll(peer, elapsed);
    }
    if (isAwaited(peer) || elapsed < backoffUntil || isFed(elapsed)) {
      return Want.NOTHING;
    }
    askedInRound = true;
    return Want.LOST;
  }

  /**
   * Returns {@link Want#ALL} and records the request. Returns {@link Want#NOTHING} instead if an
   * earlier request is still open, or if {@link #shouldDefer} holds this one back.
   */
  public Want wantAll(String peer, long elapsed) {
    if (isAwaited(peer) || shouldDefer(peer, elapsed)) {
      return Want.NOTHING;
    }
    requested(peer, elapsed);
    return Want.ALL;
  }

  /** Whether a page of this peer may be on its way, or a new one could not be held. */
  private boolean isAwaited(String peer) {
    return last(peer).request.isPending(0) || heldPages.isKept(peer);
  }

  /**
   * Whether to defer a request to a slow peer. Suppose that a round trip to n2 takes 20 seconds. A
   * needless request would make n2 send megabytes again over a link that is already congested. So
   * there are three reasons to wait:
   *
   * <ul>
   *   <li>n2 has reported nothing that is missing here.
   *   <li>Its report is less than 10 seconds old, the time for one way. The cells may still arrive.
   *   <li>Another peer was asked in the last 40 seconds, which is as long as a {@link Retry} to n2
   *       would wait at least, and has yet to respond. It probably sends the same cells.
   * </ul>
   *
   * <p>These hold only for {@link #MAX_SKIPPED_DELAYS} delays after the last request to n2, so they
   * cannot starve this node. The first request is never deferred, nor one to a fast peer.
   */
  private boolean shouldDefer(String peer, long elapsed) {
    PeerRequests last = last(peer);
    if (!trips.isSlow(peer) || elapsed >= last.deferredUntil) {
      return false;
    }
    long delay = trips.delay(peer);
    return last.lacking == null
        || elapsed - last.lacking.since() < delay / 2
        || peers.entrySet().stream()
            .anyMatch(
                other ->
                    !other.getKey().equals(peer)
                        && elapsed - other.getValue().requested < 2 * delay
                        && other.getValue().request.isPending(0));
  }

  /** Takes the versions in a peer's digest. */
  public void reported(
      String peer, VersionVector theirs, Predicate<VersionVector> isHere, long elapsed) {
    PeerRequests last = last(peer);
    if (isHere.test(theirs)) {
      last.lacking = null;
      // A peer that has nothing to send does not respond.
      last.request.done();
    } else if (last.lacking == null || isHere.test(last.lacking.versions())) {
      // Keep the oldest report that is still unmet. A busy peer's latest report is always recent,
      // so shouldDefer would never let a request through.
      last.lacking = new UnmetReport(elapsed, theirs);
    }
  }

  /** Records a request for a page. */
  public void requested(String peer, long elapsed) {
    PeerRequests last = last(peer);
    last.request.sent();
    last.requested = elapsed;
    last.deferredUntil = elapsed + MAX_SKIPPED_DELAYS * trips.delay(peer);
  }

  /** A useful page has arrived from this peer. */
  public void responded(String peer) {
    PeerRequests last = last(peer);
    last.request.done();
    last.lacking = null;
  }

  /** Whether to ask again for the page after the held ones; if so, records the request. */
  public boolean asksAgain(String peer, PageRun held, long elapsed) {
    boolean again = !last(peer).request.isPending(0) && elapsed - held.elapsed() >= PAGE_MICROS;
    if (again) {
      requested(peer, elapsed);
    }
    return again;
  }

  /**
   * Whether to ask a peer that offers a page; if so, records the request. Suppose that n2 and n3
   * offer the same lost cells in one round. n2 is first and is asked, and n3 is declined. If n3
   * still offers {@link #LOST_MICROS} later, it is asked too, even if n2 has just been asked again.
   * So a peer that offers and never sends cannot starve this node.
   */
  public boolean accepts(String peer, long elapsed) {
    // The offer may respond to an outdated digest.
    trips.doubt(peer);
    if (isAwaited(peer) || shouldDefer(peer, elapsed)) {
      return false;
    }
    PeerRequests last = last(peer);
    long sinceDeclined = elapsed - last.declined;
    // An offer that was declined long ago was of other cells, and gives this one no priority.
    boolean isFirstOffer = sinceDeclined >= MAX_QUIET_MICROS;
    boolean hasWaitedItsTurn = sinceDeclined >= LOST_MICROS && !isFirstOffer;
    if (elapsed - lastOfferAccepted >= LOST_MICROS || hasWaitedItsTurn) {
      lastOfferAccepted = elapsed;
      last.declined = NEVER;
      requested(peer, elapsed);
      return true;
    }
    if (isFirstOffer) {
      last.declined = elapsed;
    }
    return false;
  }

  /** Whether a peer is sending page after page. */
  public boolean isFed(long elapsed) {
    return elapsed - lastPageWithMore < PAGE_MICROS;
  }

  /** Ends the backoff, because a page brought something new. */
  public void news(boolean more, long elapsed) {
    backoff = LOST_MICROS;
    lastUsefulPage = elapsed;
    if (more) {
      lastPageWithMore = elapsed;
    }
  }

  /**
   * Backs off after a page that brought nothing new. Ignores a page that closely follows a useful
   * one, because it is probably a duplicate. Also ignores a page that nobody asked for.
   */
  public void nothingNew(long elapsed) {
    if (askedInRound && elapsed - lastUsefulPage >= PAGE_MICROS && elapsed >= backoffUntil) {
      askedInRound = false;
      backoff = Math.min(2 * backoff, MAX_QUIET_MICROS);
      backoffUntil = elapsed + backoff;
    }
  }

  /** Whether to ask a peer, outside rounds, for the causes of its held pushes. */
  public boolean asksForHeld(String peer, long elapsed) {
    return holdback.hasWaited(peer, elapsed, ASK_MICROS)
        && !shouldDefer(peer, elapsed)
        && mayAsk(peer, elapsed);
  }

  /** Whether this peer may be asked outside rounds; if so, records the request. */
  public boolean mayAsk(String peer, long elapsed) {
    PeerRequests last = last(peer);
    boolean may = elapsed - last.askedOutsideRound >= ASK_MICROS && !isAwaited(peer);
    if (may) {
      last.askedOutsideRound = elapsed;
      requested(peer, elapsed);
    }
    return may;
  }

  // ---- what is missing elsewhere ----

  /** Records a commit, and that this node had {@code before} until now. */
  public void committed(ReplicaState before, long elapsed) {
    trimHistory(elapsed);
    if (history.isEmpty() || elapsed - history.getLast().until() >= HISTORY_STEP_MICROS) {
      history.add(new PastVersions(elapsed, vector(before)));
    }
  }

  /**
   * Returns the versions that this node had {@link #LOST_MICROS} ago, or a little later. Their
   * pushes have had time to arrive, so a peer that lacks one of them has lost it.
   */
  public VersionVector settled(ReplicaState present, long elapsed) {
    trimHistory(elapsed);
    return history.isEmpty() ? vector(present) : history.getFirst().had();
  }

  /**
   * The vector of a digest shares its buckets with those of peers, so they compare quickly. With
   * few origins, that is not worth computing the digest's hashes.
   */
  public static VersionVector vector(ReplicaState state) {
    return state.states().isSplit(Bucket.ALL) ? state.digest().vector() : state.version();
  }

  private void trimHistory(long elapsed) {
    history.removeIf(past -> elapsed - past.until() >= LOST_MICROS);
  }
}
