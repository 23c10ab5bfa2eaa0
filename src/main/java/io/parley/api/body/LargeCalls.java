package io.parley.api.body;

import io.parley.node.error.ReplicationException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs calls with large bodies one at a time, because each uses as much CPU as hundreds of small
 * calls. The others wait without a thread. Callers take turns, however many calls each has.
 * Thread-safe.
 */
final class LargeCalls {
  /** A call is large if its body is longer than this. */
  static final int BYTES = 256 * 1024;

  /**
   * After this time the next call starts anyway, because a client may be slow to read its response.
   */
  static final Duration LONGEST_TURN = Duration.ofSeconds(5);

  static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

  private final LongSupplier nanos;

  /** Waiting turns by caller. The most recently served caller comes last. */
  private final Map<String, ArrayDeque<Ticket>> waiting = new LinkedHashMap<>();

  private @Nullable Ticket running;

  /** The caller who had the last turn. All other callers go first. */
  private String last = "";

  /**
   * @param nanos a monotonic clock
   */
  LargeCalls(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** The turn of one call. */
  final class Ticket {
    private final String caller;
    private final Runnable goOn;
    private final Runnable refuse;
    private long since;
    private boolean ended;

    private Ticket(String caller, Runnable goOn, Runnable refuse) {
      this.caller = caller;
      this.goOn = goOn;
      this.refuse = refuse;
    }

    /** Lets the call go on, now or when others have ended. */
    void ask() {
      synchronized (LargeCalls.this) {
        if (ended) {
          return;
        }
        since = nanos.getAsLong();
        if (running != null) {
          waiting.computeIfAbsent(caller, name -> new ArrayDeque<>()).add(this);
          return;
        }
        running = this;
      }
      goOn.run();
    }

    /** Ends the turn when the call is answered or its client has gone. Idempotent. */
    void end() {
      Ticket next = null;
      synchronized (LargeCalls.this) {
        boolean ran = !ended && this == running;
        ended = true;
        waiting.computeIfPresent(caller, (name, own) -> without(own, this));
        if (ran) {
          last = caller;
          next = poll();
          running = next;
        }
        if (next != null) {
          next.since = nanos.getAsLong();
        }
      }
      if (next != null) {
        next.goOn.run();
      }
    }
  }

  private static @Nullable ArrayDeque<Ticket> without(ArrayDeque<Ticket> turns, Ticket turn) {
    turns.remove(turn);
    return turns.isEmpty() ? null : turns;
  }

  private @Nullable Ticket poll() {
    if (waiting.isEmpty()) {
      return null;
    }
    String caller =
        waiting.keySet().stream().filter(name -> !name.equals(last)).findFirst().orElse(last);
    ArrayDeque<Ticket> own = waiting.remove(caller);
    Ticket next = own.remove();
    if (!own.isEmpty()) {
      waiting.put(caller, own);
    }
    return next;
  }

  /**
   * Creates a turn. Neither callback may throw.
   *
   * @param caller whose call it is
   * @param goOn runs when it is the call's turn
   * @param refuse runs instead if the call has waited too long
   */
  Ticket turn(String caller, Runnable goOn, Runnable refuse) {
    return new Ticket(caller, goOn, refuse);
  }

  /** The error for a call that did not get its turn. */
  static ReplicationException late() {
    return new ReplicationException(
        "body: large requests take turns; this one waited longer than "
            + LONGEST_WAIT.toSeconds()
            + " s, or too many are waiting; try again later");
  }

  /** The number of waiting calls. */
  synchronized int waiting() {
    return waiting.values().stream().mapToInt(ArrayDeque::size).sum();
  }

  /** Ends waits and turns that have timed out. Call it periodically. */
  void look() {
    List<Ticket> late = new ArrayList<>();
    Ticket longest;
    synchronized (this) {
      for (ArrayDeque<Ticket> own : waiting.values()) {
        while (!own.isEmpty() && isOlder(own.element(), LONGEST_WAIT)) {
          late.add(own.remove());
        }
      }
      waiting.values().removeIf(ArrayDeque::isEmpty);
      longest = running != null && isOlder(running, LONGEST_TURN) ? running : null;
    }
    late.forEach(turn -> turn.refuse.run());
    if (longest != null) {
      longest.end();
    }
  }

  private boolean isOlder(Ticket turn, Duration than) {
    return nanos.getAsLong() - turn.since > than.toNanos();
  }
}
