package io.parley.gossip.internal.recovery;

import io.parley.crdt.VersionVector;
import io.parley.gossip.PageRun;
import io.parley.gossip.internal.receive.DeltaHandler;
import io.parley.replica.Delta;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds pages in memory that cannot be committed yet, at most one {@link PageRun} for each peer.
 * Pages that are dropped here are requested again later. Suppose that n2 sends pages to this node.
 * They wait for one of two things:
 *
 * <ul>
 *   <li>A <b>further page</b>. The first page has only 600 of the 1,000 writes of a commit, and
 *       readers must see all or none (I13). Each next page is {@linkplain #join joined} to it.
 *   <li>A <b>witness</b>. The page has n3's writes up to version 50, but n3 is live and has
 *       announced only 40, so n2 may have invented the rest (I12). It waits until n3 announces 50.
 * </ul>
 *
 * <p>{@link DeltaHandler} calls {@link #join} for each page that arrives, and asks {@link
 * #awaitsPage}. It then calls {@link #hold}, or applies the pages and calls {@link #applied}.
 */
public final class HeldPages {
  /** Limits memory (I8). With two, a peer that stalls does not block the others. */
  private static final int MAX_PEERS = 2;

  /**
   * A peer loses its room to one that is more than this many times as fast. It is a wide margin, so
   * that peers of similar speed do not keep discarding each other's progress.
   */
  private static final int MUCH_SLOWER = 4;

  /**
   * How many of a peer's round trips are added to the wait for its next page. A {@link Retry} waits
   * for two or more, so this leaves time to repeat a lost request.
   */
  private static final int ROUND_TRIPS_FOR_PAGE = 16;

  private final RoundTrips trips;
  private final Map<String, PageRun> runs = new TreeMap<>();

  /** The peers whose held pages wait for a further page, not for a witness. */
  private final Set<String> awaitingPage = new HashSet<>();

  /**
   * The peers whose held pages wait for a slow witness. If n3's announcements take a minute, each
   * newer page would again have writes that n3 has not announced, and none would ever be applied.
   * So these pages are not replaced.
   */
  private final Set<String> awaitingSlowWitness = new HashSet<>();

  /**
   * The peers whose pages no longer wait for the replacements of skipped cells; see {@link
   * #applied}.
   */
  private final Set<String> backlogTooLarge = new HashSet<>();

  HeldPages(RoundTrips trips) {
    this.trips = trips;
  }

  /**
   * Joins a page to the held ones if it continues them, and hands them over.
   *
   * @param here the versions of this node
   * @return null if the page builds on something that is neither here nor held
   */
  public @Nullable PageRun join(String peer, PageRun page, VersionVector here) {
    // Held pages are useless once their cells have arrived in another way.
    runs.values().removeIf(run -> here.covers(versions(run)));
    if (hasAll(page.needs(), here)) {
      return page;
    }
    PageRun held = runs.get(peer);
    // The page continues the held ones if it builds on all of them, and on nothing else that is
    // missing here.
    if (held == null
        || !page.needs().covers(versions(held))
        || !here.merge(versions(held)).covers(page.needs())) {
      return null;
    }
    runs.remove(peer);
    try {
      return follows(held, here) ? held.then(page) : null;
    } catch (IllegalArgumentException e) {
      // The peer has restamped its cells in between.
      return null;
    }
  }

  /** Where the pages end. */
  public static VersionVector versions(PageRun run) {
    return VersionVector.of(
        run.deltas().stream().collect(Collectors.toMap(Delta::origin, Delta::to, Math::max)));
  }

  /** Whether this node has all that the pages build on, apart from what they bring themselves. */
  public static boolean follows(PageRun run, VersionVector here) {
    return here.covers(run.needs()) || here.merge(versions(run)).covers(run.needs());
  }

  /** A method of its own, so that a test of the simulator can break this check. */
  private static boolean hasAll(VersionVector needs, VersionVector here) {
    return here.covers(needs);
  }

  /** Whether these pages need the peer's next page before they can be committed. */
  public boolean awaitsPage(String peer, PageRun run) {
    return run.awaitsPage(!backlogTooLarge.contains(peer));
  }

  /**
   * Holds pages; false if there is no room, or this peer's earlier ones are kept instead.
   *
   * @param forSlowWitness whether they have cells that a slow peer must announce first
   */
  public boolean hold(String peer, PageRun run, boolean forSlowWitness) {
    if (runs.containsKey(peer) ? isKept(peer) : !makeRoom(peer)) {
      return false;
    }
    runs.put(peer, run);
    awaitingPage.remove(peer);
    awaitingSlowWitness.remove(peer);
    if (awaitsPage(peer, run)) {
      awaitingPage.add(peer);
    } else if (forSlowWitness) {
      awaitingSlowWitness.add(peer);
    }
    return true;
  }

  /**
   * Returns whether another peer's pages fit, after dropping those of a silent or much slower peer.
   */
  private boolean makeRoom(String peer) {
    if (runs.size() >= MAX_PEERS) {
      runs.keySet().stream()
          .filter(
              other ->
                  trips.delay(other) > LossRecovery.HOLD_MICROS + MUCH_SLOWER * trips.delay(peer))
          .findFirst()
          .ifPresent(this::drop);
    }
    return runs.size() < MAX_PEERS;
  }

  /**
   * Whether this peer's pages are held, and a new first page would not replace them, so that asking
   * for one is useless. Only pages that wait for a fast witness give way to newer ones.
   */
  public boolean isKept(String peer) {
    return runs.containsKey(peer)
        && (awaitingPage.contains(peer) || awaitingSlowWitness.contains(peer));
  }

  /** Whether the peer's held pages need no further page, and so wait only for a witness. */
  public boolean isComplete(String peer) {
    return !awaitingPage.contains(peer);
  }

  /**
   * Whether a peer's pages have waited in vain. Pages that wait for a witness expire by the clock.
   * Pages that wait for a further page age only up to the last digest that the peer has answered.
   * So a peer whose messages are stuck in a queue never loses its progress (I23), whereas one that
   * keeps answering without sending the page does.
   */
  public boolean hasExpired(String peer, PageRun run) {
    return isComplete(peer)
        ? trips.hasExpired(run.elapsed(), LossRecovery.HOLD_MICROS)
        : trips.confirmed(peer) - run.elapsed()
            > LossRecovery.HOLD_MICROS + ROUND_TRIPS_FOR_PAGE * trips.measured(peer);
  }

  /**
   * Records that pages were applied, to decide whether later ones wait for replacements.
   *
   * <p>Suppose that a commit set the registers a and b, and that a was set again much later. The
   * peer no longer has a's first value, so its page <b>skips</b> it and has only b. Readers would
   * see half of the commit until the page with a's new value arrives. Such pages are therefore held
   * until the peer's last page, within the limits of {@link PageRun}.
   *
   * <p>If they were applied although more follow, the backlog has exceeded those limits. Readers
   * can see the gaps already, so the rest of it waits only for the ends of commits. The peers send
   * the same backlog, so the last page of any of them restores the normal rule for all.
   */
  public void applied(String peer, PageRun run) {
    if (!run.more()) {
      backlogTooLarge.clear();
    } else if (run.end().skips()) {
      backlogTooLarge.add(peer);
    }
  }

  /** A copy of what is held. */
  public Map<String, PageRun> all() {
    return runs.isEmpty() ? Map.of() : new TreeMap<>(runs);
  }

  public void drop(String peer) {
    runs.remove(peer);
    awaitingPage.remove(peer);
    awaitingSlowWitness.remove(peer);
    backlogTooLarge.remove(peer);
  }
}
