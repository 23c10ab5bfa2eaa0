package io.parley.client.internal.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A client's idle lanes. A <b>lane</b> is a series of numbered requests to one origin, of which
 * only one is open at a time. A node stores only the last response of each lane. So what it keeps
 * for a client depends on how many requests are open at once, and not on how many there have been.
 * Thread-safe.
 */
public final class Lanes {
  /** A node forgets a lane after a day, and could then not tell a retry what became of it. */
  private static final Duration MAX_IDLE = Duration.ofHours(12);

  /**
   * @param since by {@link System#nanoTime}
   */
  private record Idle(Lane lane, long since) {}

  /** By node. The lane that was used last comes first, so that those of a burst expire. */
  private final Map<String, Deque<Idle>> idle = new HashMap<>();

  Lanes() {}

  /** Takes an idle lane to this origin, or else opens a new one. */
  public synchronized Lane take(String origin) {
    Deque<Idle> ofNode = ofNode(origin);
    long now = System.nanoTime();
    for (Idle next = ofNode.poll(); next != null; next = ofNode.poll()) {
      // A node's new incarnation continues no lane of the old one.
      if (next.lane().origin().equals(origin) && now - next.since() < MAX_IDLE.toNanos()) {
        return next.lane();
      }
    }
    return new Lane(this, origin, UUID.randomUUID().toString(), 1);
  }

  synchronized void add(Lane lane) {
    ofNode(lane.origin()).push(new Idle(lane, System.nanoTime()));
  }

  private Deque<Idle> ofNode(String origin) {
    return idle.computeIfAbsent(Route.nodeOf(origin), _ -> new ArrayDeque<>());
  }
}
