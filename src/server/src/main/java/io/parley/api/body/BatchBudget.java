package io.parley.api.body;

import io.parley.api.http.Lines;
import io.parley.api.route.RequestContext;
import io.parley.limit.FairShares;
import io.parley.node.error.ReplicationException;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Limits the heap that batches use from parsing until they are answered. A short line and its
 * answer take many times the line's bytes, so the limit on bodies is not enough. Thread-safe.
 */
@ApplicationScoped
public class BatchBudget {
  /** A parsed line and its answer. */
  private static final int LINE_BYTES = 1024;

  private final long total = Runtime.getRuntime().maxMemory() / 8;
  private final FairShares bytes = new FairShares(total);

  /**
   * Reserves room for a body until its request ends.
   *
   * @param maxLines the number of lines at which parsing stops
   * @throws ReplicationException if the caller has no room
   */
  public void reserve(RequestContext context, byte[] body, int maxLines) {
    long lines = Lines.maxObjects(body);
    FairShares.Lease lease = bytes.lease(context.caller().name());
    // The estimate is capped at the whole budget, so that even the largest batch can run alone.
    if (!lease.tryGrow(
        Math.min(total, 2L * body.length + LINE_BYTES * Math.min(lines, maxLines)))) {
      throw new ReplicationException(
          "Too many batches are in progress. Nothing was written. Try again in a moment.");
    }
    context.onEnd(lease::release);
  }
}
