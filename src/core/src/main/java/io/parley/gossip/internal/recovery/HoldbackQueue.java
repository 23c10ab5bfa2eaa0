package io.parley.gossip.internal.recovery;

import io.parley.gossip.PushMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A bounded queue of pushes that arrived before the writes that they build on (I10), in order of
 * arrival. The cells of a dropped push are pulled later.
 */
public final class HoldbackQueue {
  /** Enough for a few rounds of one busy writer. */
  private static final int MAX_PUSHES = 4096;

  /** The memory limit for waiting pushes. */
  private static final long MAX_BYTES = 16L << 20;

  private record Held(PushMessage push, long elapsed) {}

  private final ArrayDeque<Held> waiting = new ArrayDeque<>();
  private long bytes;

  /**
   * Adds a push; false if there is no room.
   *
   * @param elapsed this node's elapsed time, microseconds
   */
  public boolean add(PushMessage push, long elapsed) {
    if (waiting.size() >= MAX_PUSHES || bytes + push.weight() > MAX_BYTES) {
      return false;
    }
    waiting.add(new Held(push, elapsed));
    bytes += push.weight();
    return true;
  }

  /** Removes and returns the matching pushes. */
  public List<PushMessage> take(Predicate<PushMessage> wanted) {
    return remove(held -> wanted.test(held.push()));
  }

  /** Whether a push's commit continues in the next push. */
  public static boolean isPiece(PushMessage push) {
    return push.delta().head() == null;
  }

  /** Joins a push to the held pieces that it continues, so that a commit is applied whole (I13). */
  public PushMessage withEarlierPieces(PushMessage push) {
    List<PushMessage> pieces =
        take(
            held ->
                isPiece(held)
                    && held.sender().equals(push.sender())
                    && held.delta().to() == push.delta().from());
    if (pieces.isEmpty()) {
      return push;
    }
    PushMessage earlier = pieces.get(0);
    try {
      return new PushMessage(
          push.sender(), earlier.delta().concat(push.delta()), earlier.seen().merge(push.seen()));
    } catch (IllegalArgumentException e) {
      // They contradict each other. The commit is pulled instead.
      return push;
    }
  }

  /** Drops pushes that have waited too long. */
  public void expire(long elapsed) {
    remove(held -> elapsed - held.elapsed() > LossRecovery.HOLD_MICROS);
  }

  private List<PushMessage> remove(Predicate<Held> wanted) {
    List<PushMessage> removed = new ArrayList<>();
    waiting.removeIf(
        held -> {
          boolean matches = wanted.test(held);
          if (matches) {
            bytes -= held.push().weight();
            removed.add(held.push());
          }
          return matches;
        });
    return removed;
  }

  /** Whether a push from {@code pusher} has waited at least {@code micros}. */
  boolean hasWaited(String pusher, long elapsed, long micros) {
    return waiting.stream()
        .filter(held -> held.push().sender().node().equals(pusher))
        .findFirst()
        .map(held -> elapsed - held.elapsed() >= micros)
        .orElse(false);
  }

  public int size() {
    return waiting.size();
  }
}
