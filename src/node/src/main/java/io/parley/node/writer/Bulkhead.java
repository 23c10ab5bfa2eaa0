package io.parley.node.writer;

import io.parley.limit.FairShares;
import io.parley.node.error.ReplicationException;

/**
 * Limits concurrent operations to a number of places. One user may hold at most three quarters of
 * them. Thread-safe.
 */
public final class Bulkhead {
  private final String what;
  private final int max;
  private final FairShares places;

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
    this.places = new FairShares(max, share(max));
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
  public Permit take(String user) {
    FairShares.Lease place = places.lease(user);
    if (!place.tryGrow(1)) {
      throw new ReplicationException(
          "There are too many %s: this node allows %d, and %d for user %s. Try again later or at another node."
              .formatted(what, max, share(max), user));
    }
    return place::release;
  }
}
