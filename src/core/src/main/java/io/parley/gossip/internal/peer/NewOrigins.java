package io.parley.gossip.internal.peer;

import io.parley.crdt.Origin;
import io.parley.limit.TokenBuckets;
import io.parley.replica.Delta;
import io.parley.replica.WriteBatch;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Limits how many new origins each peer may introduce (I12). A replica holds a limited number of
 * origins and never drops one, and inventing an origin costs nothing.
 *
 * <p>A peer that received many invented origins passes them on. Part of its budget is reserved for
 * the peer's own origins, so that it can still deliver its own writes.
 */
public final class NewOrigins {
  /** More than the number of databases that most clusters ever lose. */
  public static final int BURST = 256;

  /**
   * The part reserved for a peer's own origins. It exceeds the {@link #INCARNATIONS} that one lying
   * node can force on the peer.
   */
  public static final int OWN = 8;

  /** The time after which one more origin is allowed. */
  public static final long REFILL_MICROS = 600_000_000;

  /**
   * How many new incarnations one peer can trigger in a burst. A database is rarely restored, and
   * each such claim creates a permanent origin.
   */
  public static final int INCARNATIONS = 4;

  private static final long INCARNATION_MICROS = 3_600_000_000L;

  private final TokenBuckets any = new TokenBuckets(BURST - OWN, REFILL_MICROS);
  private final TokenBuckets own = new TokenBuckets(OWN, REFILL_MICROS);
  private final TokenBuckets incarnations = new TokenBuckets(INCARNATIONS, INCARNATION_MICROS);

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
    long leftOwn = own.available(peer, elapsed);
    long left = any.available(peer, elapsed);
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

  /** Whether the peer may introduce this origin now. */
  boolean mayBring(String peer, Origin origin, long elapsed) {
    return any.available(peer, elapsed) > 0
        || (origin.node().equals(peer) && own.available(peer, elapsed) > 0);
  }

  /** Charges this origin to the peer's budget. */
  void spend(String peer, Origin origin, long elapsed) {
    boolean isOwn = origin.node().equals(peer) && own.available(peer, elapsed) > 0;
    (isOwn ? own : any).charge(peer, elapsed);
  }

  /**
   * Whether this node may start a new incarnation because of the peer; if so, charges its budget.
   */
  boolean takeIncarnation(String peer, long elapsed) {
    return incarnations.tryTake(peer, elapsed);
  }

  /** Forgets a peer, so that only peers with a place have a budget. */
  void forget(String peer) {
    any.forget(peer);
    own.forget(peer);
    incarnations.forget(peer);
  }
}
