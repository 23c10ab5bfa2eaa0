package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.Delta;
import io.parley.replica.WriteBatch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Limits how many new origins each peer may introduce (I12). Places for origins are bounded and are
 * never freed, and inventing an origin costs nothing.
 *
 * <p>A peer that received many invented origins passes them on. Some places are reserved for the
 * peer's own origins, so that it can still deliver its own writes.
 */
final class NewOrigins {
  /** More than the number of databases that most clusters ever lose. */
  static final int BURST = 256;

  /**
   * The part reserved for a peer's own origins. It exceeds the {@link #INCARNATIONS} that one lying
   * node can force on the peer.
   */
  static final int OWN = 8;

  /** The time after which one more origin is allowed. */
  static final long REFILL_MICROS = 600_000_000;

  /**
   * How many new incarnations one peer can trigger in a burst. A database is rarely restored, and
   * each such claim creates a permanent origin.
   */
  static final int INCARNATIONS = 4;

  private static final long INCARNATION_MICROS = 3_600_000_000L;

  /** By peer, when its budget is full again: one map for all origins, one for its own. */
  private final Map<String, Long> any = new TreeMap<>();

  private final Map<String, Long> own = new TreeMap<>();

  private final Map<String, Long> incarnations = new TreeMap<>();

  /**
   * The earliest new origins in these deltas, as many as the peer may introduce.
   *
   * @param free the origins that other peers vouch for
   */
  Set<Origin> admit(
      String peer, List<Delta> deltas, Set<Origin> free, WriteBatch batch, long elapsed) {
    List<Origin> earliest =
        deltas.stream()
            .filter(delta -> isNew(delta, batch) && !free.contains(delta.origin()))
            .sorted(Comparator.comparingLong(NewOrigins::begins))
            .map(Delta::origin)
            .toList();
    long leftOwn = leftOwn(peer, elapsed);
    long left = left(peer, elapsed);
    Set<Origin> admitted = new TreeSet<>();
    for (Origin origin : earliest) {
      if (leftOwn > 0 && origin.node().equals(peer)) {
        leftOwn--;
        admitted.add(origin);
      } else if (left > 0) {
        left--;
        admitted.add(origin);
      }
    }
    return admitted;
  }

  static boolean isNew(Delta delta, WriteBatch batch) {
    return batch.version(delta.origin()) == 0;
  }

  private static long begins(Delta delta) {
    return delta.cells().isEmpty() ? Long.MAX_VALUE : delta.cells().get(0).timestamp();
  }

  private long left(String peer, long elapsed) {
    return Math.max(0, BURST - OWN - spent(any, peer, elapsed));
  }

  private long leftOwn(String peer, long elapsed) {
    return Math.max(0, OWN - spent(own, peer, elapsed));
  }

  private static long spent(Map<String, Long> whole, String peer, long elapsed) {
    long debt = Math.max(0, whole.getOrDefault(peer, elapsed) - elapsed);
    return (debt + REFILL_MICROS - 1) / REFILL_MICROS;
  }

  /** Whether the peer may introduce this origin now. */
  boolean mayBring(String peer, Origin origin, long elapsed) {
    return left(peer, elapsed) > 0 || (origin.node().equals(peer) && leftOwn(peer, elapsed) > 0);
  }

  /** Charges this origin to the peer's budget. */
  void spend(String peer, Origin origin, long elapsed) {
    boolean isOwn = origin.node().equals(peer) && leftOwn(peer, elapsed) > 0;
    (isOwn ? own : any)
        .merge(peer, elapsed + REFILL_MICROS, (was, is) -> Math.max(was, elapsed) + REFILL_MICROS);
  }

  /**
   * Whether this node may start a new incarnation because of the peer; if so, charges its budget.
   */
  boolean takeIncarnation(String peer, long elapsed) {
    long from = Math.max(elapsed, incarnations.getOrDefault(peer, elapsed));
    boolean may = from - elapsed <= (INCARNATIONS - 1) * INCARNATION_MICROS;
    if (may) {
      incarnations.put(peer, from + INCARNATION_MICROS);
    }
    return may;
  }

  /** Forgets a peer, so that only peers with a place have a budget. */
  void forget(String peer) {
    any.remove(peer);
    own.remove(peer);
    incarnations.remove(peer);
  }
}
