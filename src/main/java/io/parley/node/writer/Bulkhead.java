package io.parley.node.writer;

import io.parley.node.error.ReplicationException;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits concurrent operations to a number of places. One user may hold at most three quarters of
 * them. Thread-safe.
 */
public final class Bulkhead {
  private final String what;
  private final int max;
  private final Map<String, Integer> taken = new HashMap<>();

  /** A place that a user holds. */
  public interface Permit extends AutoCloseable {
    /** Releases the place. Further calls do nothing. */
    @Override
    void close();
  }

  /**
   * @param what names the operation in error messages, such as "states being read"
   * @param max the number of places
   */
  public Bulkhead(String what, int max) {
    this.what = what;
    this.max = max;
  }

  /** How many of {@code max} places one user may hold. */
  public static int share(int max) {
    return Math.max(1, max - max / 4);
  }

  /**
   * Takes a place.
   *
   * @throws ReplicationException if there is none for this user
   */
  public synchronized Permit take(String user) {
    int all = taken.values().stream().mapToInt(i -> i).sum();
    int own = taken.getOrDefault(user, 0);
    if (all >= max || own >= share(max)) {
      throw new ReplicationException(
          "%s: there are %d here, %d of them by %s, want %d at most, and %d by one user; try again later, or at another node"
              .formatted(what, all, own, user, max, share(max)));
    }
    taken.put(user, own + 1);
    return new Permit() {
      private boolean closed;

      @Override
      public void close() {
        synchronized (Bulkhead.this) {
          if (!closed) {
            closed = true;
            taken.computeIfPresent(user, (name, count) -> count == 1 ? null : count - 1);
          }
        }
      }
    };
  }
}
