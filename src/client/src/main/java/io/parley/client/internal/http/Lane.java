package io.parley.client.internal.http;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A lane while one request has it. Every attempt of that request has the same number, by which the
 * node recognizes a retry. Thread-safe.
 *
 * <p>Only the first of {@link #release}, {@link #refused} and {@link #retire} has an effect, so
 * that two requests can never get the same number.
 */
public final class Lane {
  public static final String HEADER = "Parley-Lane";

  /** The node has forgotten the lane, or has never seen its first request. */
  public static final String UNKNOWN = "urn:parley:problem:unknown-lane";

  private final Lanes lanes;
  private final String origin;
  private final String id;
  private final long number;
  private final AtomicBoolean held = new AtomicBoolean(true);

  Lane(Lanes lanes, String origin, String id, long number) {
    this.lanes = lanes;
    this.origin = origin;
    this.id = id;
    this.number = number;
  }

  /** The value of {@link #HEADER}. */
  public String header() {
    return id + "/" + number;
  }

  /** Whether this is the lane's first request. */
  public boolean isNew() {
    return number == 1;
  }

  /**
   * Passes the lane on to another request. If this one is still on its way, the node refuses it
   * once the next has committed.
   */
  public void release() {
    if (held.getAndSet(false)) {
      lanes.add(new Lane(lanes, origin, id, number + 1));
    }
  }

  /** As {@link #release}, for a request that the node has certainly not taken. */
  public void refused() {
    if (isNew()) {
      // The node has stored nothing for this lane, and would refuse its number 2.
      retire();
    } else {
      release();
    }
  }

  /** Ends the lane, so that no later request uses it. */
  public void retire() {
    held.set(false);
  }

  String origin() {
    return origin;
  }
}
