package io.parley.gossip.internal.send;

import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PageRequest;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.Retry;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.gossip.internal.send.Outgoing.PageBase;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Delta;
import io.parley.replica.Replica;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Responds to peers' requests for pages. Building a page holds up this node's writes, so a request
 * is ignored while the last page may be on its way, however often the peer asks (I23).
 *
 * <p>A slow peer gets a few further pages with each one that it asks for, or new writes could
 * outpace it. This window doubles while the pages arrive, and goes back to one page after a loss.
 */
public final class PageFeeder {
  /** Sending a smaller page twice costs less than finding out whether it was lost. */
  private static final long LARGE_BYTES = 64 * 1024;

  /** The most pages for one request. The peer may commit them in one turn. */
  private static final int MAX_WINDOW = 8;

  /**
   * A page that was sent.
   *
   * @param has what the peer had or held before this page
   * @param end the last version of each origin in the page
   * @param held where it and the held pages before it end
   * @param large whether it is worth finding out that the page is lost before sending it again
   */
  private record Sent(
      VersionVector has,
      VersionVector end,
      VersionVector held,
      boolean more,
      boolean large,
      long elapsed) {

    /**
     * Whether the peer has applied this page. If more pages follow, it is enough that one of the
     * page's origins has arrived. The peer may never take the others, as when they are disputed,
     * and waiting for them would stall the rest of the backlog.
     */
    boolean hasReached(VersionVector peerHas) {
      return peerHas.covers(end) || (more && end.above(peerHas).size() < end.size());
    }
  }

  /** What one peer has asked for, and what it was sent. */
  private static final class Feed {
    final Retry retry;
    PageBase base;
    Want want = Want.NOTHING;

    /** Where the pages end that the peer holds uncommitted; empty if it asks for a first page. */
    VersionVector held = VersionVector.EMPTY;

    @Nullable Sent sent;

    /** How many pages the last request may bring, and how many it has brought. */
    int window;

    int pages;

    Feed(Retry retry, PageBase base) {
      this.retry = retry;
      this.base = base;
    }
  }

  private final Replica replica;
  private final RoundTrips trips;
  private final LossRecovery recovery;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Map<String, Feed> feeds = new HashMap<>();

  /** The peers that wait for a page, the longest first. */
  private final Set<String> due = new LinkedHashSet<>();

  /** The peers that get their next page without asking. */
  private final Set<String> streamed = new TreeSet<>();

  /** Whether the last turn had local writes, whose callers wait while a page is built. */
  private boolean hadLocalWrites;

  /**
   * Whether this turn has sent its page of a backlog. Further pages then wait for the next turn, so
   * that a node with local writes alternates between writing and feeding.
   */
  private boolean yieldsToWrites;

  public PageFeeder(Replica replica, ClusterView cluster, Outgoing outgoing, Turn turn) {
    this.replica = replica;
    this.trips = cluster.trips;
    this.recovery = cluster.recovery;
    this.outgoing = outgoing;
    this.turn = turn;
    cluster.onReset(this::forget);
  }

  /** Takes what a peer's digest says. All requests that wait together get one page. */
  public void onDigest(String peer, PageBase base, Want want) {
    Feed feed = feeds.computeIfAbsent(peer, _ -> new Feed(new Retry(trips, peer), base));
    feed.base = base;
    if (feed.sent != null && base.has().covers(feed.sent.end())) {
      feed.retry.done();
    }
    if (want != Want.NOTHING) {
      request(peer, feed, want);
    }
  }

  public void onRequest(PageRequest request) {
    String peer = request.sender().node();
    Feed feed = feeds.get(peer);
    // Such a request only continues earlier pages, so it means nothing if none was sent.
    if (feed != null && feed.sent != null) {
      feed.held = request.held();
      request(peer, feed, Want.ALL);
    }
  }

  private void request(String peer, Feed feed, Want want) {
    feed.want = feed.want == Want.ALL ? Want.ALL : want;
    due.add(peer);
    // Send the page before any later response. The peer would otherwise take it for lost.
    turn.afterCommit(this::serve);
  }

  /**
   * A turn has committed. Pages that earlier turns left are sent after its other messages.
   *
   * @param localWrites whether callers wait for this turn to end
   */
  public void committed(boolean localWrites) {
    hadLocalWrites = localWrites;
    yieldsToWrites = false;
    if (!due.isEmpty() || !streamed.isEmpty()) {
      turn.afterCommit(this::serve);
    }
  }

  private void serve() {
    while (!due.isEmpty() && !yieldsToWrites) {
      String peer = due.iterator().next();
      due.remove(peer);
      feeds.computeIfPresent(peer, this::respond);
    }
    if (!streamed.isEmpty()) {
      List.copyOf(streamed).forEach(this::stream);
    }
  }

  private Feed respond(String peer, Feed feed) {
    Want want = feed.want;
    VersionVector held = feed.held;
    feed.want = Want.NOTHING;
    feed.held = VersionVector.EMPTY;
    VersionVector has = feed.base.has().merge(held);
    // A request for everything is served unless the peer holds pages with versions that this node
    // lacks. A request for lost cells is served only if the peer lacks some that have had time to
    // arrive.
    boolean responds =
        want == Want.ALL
            ? replica.state().version().covers(held)
            : !has.covers(recovery.settled(replica.state(), trips.now()));
    if (responds && !isPageInFlight(feed, has, held.size() == 0)) {
      // The window grows only if a slow peer has got the last page and now asks for the one after
      // it.
      boolean continues = feed.sent != null && feed.sent.more() && feed.sent.hasReached(has);
      feed.window = continues && trips.isSlow(peer) ? Math.min(2 * feed.window, MAX_WINDOW) : 1;
      feed.pages = 0;
      send(peer, feed, held, want);
    }
    return feed;
  }

  /**
   * Whether the last page may still be on its way, so that the peer asked without knowing it.
   *
   * @param first whether the peer holds no pages, and so asks for a first one
   */
  private static boolean isPageInFlight(Feed feed, VersionVector has, boolean first) {
    Sent sent = feed.sent;
    if (sent == null) {
      return false;
    }
    if (sent.hasReached(has)) {
      feed.retry.done();
    }
    // A peer that asks from the same versions again may have refused the page, and would do so
    // again. So the page is not repeated at once, even if it is known not to be on its way.
    long pause = first && has.equals(sent.has()) ? LossRecovery.PAGE_MICROS : 0;
    return feed.retry.isPending(pause, sent.large() ? LossRecovery.PAGE_MICROS / 2 : 0);
  }

  private void send(String peer, Feed feed, VersionVector held, Want want) {
    streamed.remove(peer);
    PageMessage page = outgoing.page(peer, feed.base, held, want).orElse(null);
    if (page == null) {
      return;
    }
    VersionVector end =
        VersionVector.of(
            page.deltas().stream().collect(Collectors.toMap(Delta::origin, Delta::to)));
    feed.sent =
        new Sent(
            feed.base.has().merge(held),
            end,
            held.merge(end),
            page.more(),
            page.more() || page.weight() > LARGE_BYTES,
            trips.now());
    feed.retry.sent();
    yieldsToWrites = hadLocalWrites && page.more();
    feed.pages++;
    if (page.more() && feed.pages < feed.window) {
      streamed.add(peer);
    }
  }

  /**
   * Sends a peer the next page of its window without a request. It leaves {@link
   * LossRecovery#LOST_MICROS} between two such pages.
   */
  private void stream(String peer) {
    Feed feed = feeds.get(peer);
    if (!yieldsToWrites
        && feed != null
        && feed.sent != null
        && trips.now() - feed.sent.elapsed() >= LossRecovery.LOST_MICROS) {
      send(peer, feed, feed.sent.held(), Want.ALL);
    }
  }

  private void forget(String peer) {
    feeds.remove(peer);
    due.remove(peer);
    streamed.remove(peer);
  }
}
