package io.parley.checkpoint;

import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a {@link Transfer} with one state. It has at most one open request, first for the
 * list of the state's chunks and then for the missing chunks. It also chooses the peer to ask, and
 * for a while avoids peers that were silent, lacked the data or sent wrong data. Times are in ticks
 * of about a second.
 *
 * <p>A fetch goes through four stages:
 *
 * <ol>
 *   <li>Not {@link #looked}: the local store has yet to be checked for the state.
 *   <li>Looked, but not {@link #listed}: the store lacks the list of chunks, so that is requested.
 *   <li>Listed: the missing chunks are requested, a few at a time.
 *   <li>{@link #whole}: the store has every chunk.
 * </ol>
 *
 * <p>{@link #retry} and {@link #doubt} lead back to the first stage. The other flags only change
 * what is requested, or how urgently.
 */
final class Fetch {
  /** Longer than a busy peer takes to read and send a message full of chunks. */
  static final int TIMEOUT_TICKS = 5;

  /** Each consecutive timeout doubles the next one, up to this many times. */
  private static final int MAX_DOUBLINGS = 3;

  /** How many requests that have timed out may still get their response. */
  private static final int MAX_OVERDUE = 16;

  /** How long to avoid a peer that lacks the data. It is probably fetching the data itself. */
  static final int LACKS_TICKS = 5;

  /** How long to avoid a peer that did not answer. It is probably away. */
  static final int SILENT_TICKS = 10;

  /**
   * How long to avoid a peer that sent wrong data. It is retried because it may have been repaired,
   * and may have the only copy.
   */
  static final int LIED_TICKS = 60;

  /**
   * A request that has no answer yet.
   *
   * @param asked the tick in which it was sent
   * @param until the tick in which it times out
   * @param names the chunks that it asks for; empty if it asks for the list
   */
  record Request(long number, String peer, long asked, long until, List<Hash> names) {}

  private final StateHead head;

  /** By peer, the tick from which it may be asked again. */
  private final Map<String, Long> avoided = new HashMap<>();

  /** The peers that were avoided only because they lacked the data; see {@link #retry}. */
  private final Set<String> lacking = new HashSet<>();

  private final Map<String, Long> roundTrips;
  private final List<Request> overdue = new ArrayList<>();
  private @Nullable Request request;
  private @Nullable String peer;
  private int timeoutsInARow;

  /** The tick before which the fetch neither checks the store nor sends a request. */
  private long rest;

  private boolean looked;
  private boolean listed;
  private boolean withLast;

  /**
   * Whether some peer has lacked requested data. Chunks are then picked at random, so that the
   * requests do not keep naming the same unavailable ones.
   */
  private boolean scattered;

  private boolean whole;

  /** The tick in which the state was last found whole; -1 if it never was. */
  private long wholeSince = -1;

  private boolean healing;

  /**
   * @param roundTrips by peer, the ticks that its last response took; shared by all fetches
   */
  Fetch(StateHead head, Map<String, Long> roundTrips) {
    this.head = head;
    this.roundTrips = roundTrips;
    // A state of one chunk seldom shares it with another, so ask for it with the list.
    this.withLast = head.chunks() == 1;
  }

  StateHead head() {
    return head;
  }

  // ---- what it lacks ----

  boolean whole() {
    return whole;
  }

  void foundWhole(long tick) {
    whole = true;
    healing = false;
    wholeSince = tick;
    request = null;
    overdue.clear();
  }

  boolean wasWhole() {
    return wholeSince >= 0;
  }

  /** Checks the store again, and no longer avoids the peers that lacked data. */
  void retry() {
    whole = false;
    looked = false;
    rest = 0;
    avoided.keySet().removeAll(lacking);
    lacking.clear();
  }

  /**
   * Schedules a recheck, because a chunk went missing that may belong to this state. Rechecks at
   * most once per tick.
   */
  void doubt(long tick) {
    if (whole) {
      whole = false;
      looked = false;
      healing = true;
      rest = wholeSince == tick ? tick + 1 : 0;
    }
  }

  /** Whether the state was whole until damage was reported. Such fetches go first. */
  boolean healing() {
    return healing;
  }

  /** Whether the store has been checked for this state. */
  boolean looked() {
    return looked;
  }

  boolean listed() {
    return listed;
  }

  /** Records that the store was checked, and whether it has the state's list of chunks. */
  void found(boolean list) {
    looked = true;
    listed = list;
  }

  /** The most bytes that the response to a request carries. */
  long responseBytes(Request asked) {
    return listed
        ? Math.min(head.size(), (long) asked.names().size() * Chunk.SIZE)
        : (long) head.chunks() * Hash.SIZE + (withLast ? head.chunkBytes(head.chunks() - 1) : 0);
  }

  /**
   * Whether the request for the list also asks for the last chunk. The root does not prove a
   * state's size, but the length of that chunk does. At first, a longer state tries the copy in the
   * store.
   */
  boolean withLast() {
    return withLast;
  }

  void needsLast() {
    withLast = true;
  }

  /**
   * Picks as many missing chunks as fit one message. Picks at random once a peer has lacked some.
   */
  List<Hash> pick(List<Hash> missing, Random random) {
    List<Hash> names = new ArrayList<>(missing);
    if (scattered) {
      Collections.shuffle(names, random);
    }
    return List.copyOf(names.subList(0, Math.min(TransferMessage.MAX_CHUNKS, names.size())));
  }

  // ---- whom it asks ----

  void prefer(@Nullable String source) {
    peer = source;
  }

  boolean waits() {
    return request != null;
  }

  /** Whether the fetch is backing off, as when no peer can be asked. */
  boolean rests(long tick) {
    return rest > tick;
  }

  void rest(long untilTick) {
    rest = untilTick;
  }

  /**
   * The peer that answered last, else any that is not avoided now; null if there is none. The fetch
   * then waits until a peer may be available.
   */
  @Nullable String choose(Set<String> peers, long tick, Random random) {
    avoided.values().removeIf(until -> until <= tick);
    avoided.keySet().retainAll(peers);
    if (peer != null && peers.contains(peer) && !avoided.containsKey(peer)) {
      return peer;
    }
    List<String> eligible = peers.stream().filter(p -> !avoided.containsKey(p)).sorted().toList();
    if (eligible.isEmpty()) {
      rest = avoided.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
      peer = null;
    } else {
      peer = eligible.get(random.nextInt(eligible.size()));
    }
    return peer;
  }

  Request ask(long number, String of, long tick, List<Hash> names) {
    long timeout = (long) TIMEOUT_TICKS << Math.min(timeoutsInARow, MAX_DOUBLINGS);
    // A peer that is known to be slow gets twice the time that its last response took.
    long until = tick + Math.max(timeout, 2 * roundTrips.getOrDefault(of, 0L));
    request = new Request(number, of, tick, until, names);
    return request;
  }

  /**
   * Returns the request that this answer matches, even if it has timed out, and closes all others.
   * Null if there is no match.
   */
  @Nullable Request answered(long number, String from, boolean list, long tick) {
    Request match =
        Stream.concat(Stream.ofNullable(request), overdue.stream())
            .filter(one -> one.number() == number && one.peer().equals(from))
            .filter(one -> one.names().isEmpty() == list)
            .findFirst()
            .orElse(null);
    if (match != null) {
      roundTrips.put(from, tick - match.asked());
      avoided.remove(from);
      peer = from;
      request = null;
      overdue.clear();
      timeoutsInARow = 0;
    }
    return match;
  }

  /** Gives up the open request if it timed out or its node is no longer a peer. */
  boolean silent(Set<String> peers, long tick) {
    if (request == null || (request.until() > tick && peers.contains(request.peer()))) {
      return false;
    }
    avoid(request.peer(), tick + SILENT_TICKS);
    if (overdue.size() == MAX_OVERDUE) {
      // Keep the oldest. Otherwise a very slow peer's responses would never match a request.
      overdue.remove(MAX_OVERDUE / 2);
    }
    overdue.add(request);
    request = null;
    timeoutsInARow++;
    return true;
  }

  /**
   * Records that a peer lacks requested data, and avoids that peer if it lacks {@code all} of it.
   */
  void lacks(String of, long tick, boolean all) {
    scattered = true;
    peer = null;
    if (all) {
      avoid(of, tick + LACKS_TICKS);
      lacking.add(of);
    }
  }

  void lied(String of, long tick) {
    avoid(of, tick + LIED_TICKS);
  }

  private void avoid(String of, long untilTick) {
    avoided.put(of, untilTick);
    lacking.remove(of);
    peer = null;
  }
}
