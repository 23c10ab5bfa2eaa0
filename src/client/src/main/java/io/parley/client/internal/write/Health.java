package io.parley.client.internal.write;

import io.parley.client.RefusedException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.http.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Tracks whether the node of an {@link Endpoint} takes new calls, and limits the endpoint's open
 * requests. A node is down once it fails or stays silent during a call. It is then probed, with
 * growing pauses, until it reports that it is ready. Thread-safe.
 *
 * <p>Each recovery begins a new <b>generation</b>. Requests of earlier generations may never end,
 * so they do not count against the limit.
 */
final class Health {
  /** Returned instead of a generation when no request may start. */
  static final int NOT_NOW = 0;

  /**
   * The limit of open requests. With two, the node can commit one batch while it reads the next.
   */
  private static final int AT_ONCE = 2;

  /**
   * The first pause between probes. It doubles up to 3.2 s, and is shortened at random by up to
   * half.
   */
  private static final long SHORTEST_PAUSE_MILLIS = 50;

  private static final int DOUBLINGS = 6;

  private final Route route;
  private final Threads threads;
  private final boolean waitsForPeers;
  private final Runnable onFailure;
  private final Consumer<Optional<Throwable>> onRecovery;

  /** Open requests since the last recovery. Older requests may never end. */
  private int underWay;

  /** The generation, which goes up with each recovery. */
  private int generation = NOT_NOW + 1;

  /** When a request last ended, or the first of the open ones began. */
  private long heard;

  /**
   * How many probes were scheduled since the last successful call. A recovery does not reset it, so
   * a node that is ready but keeps failing calls is tried ever more rarely.
   */
  private int failures;

  private boolean down;
  private boolean closed;

  /**
   * @param waitsForPeers whether a healthy node may be slow to respond; if so, only the {@link
   *     Watchdog} judges its silence
   * @param onFailure called when the node goes down
   * @param onRecovery called when the node is up again, with its refusal of the first contact, if
   *     any
   */
  Health(
      Route route,
      Threads threads,
      boolean waitsForPeers,
      Runnable onFailure,
      Consumer<Optional<Throwable>> onRecovery) {
    this.route = route;
    this.threads = threads;
    this.waitsForPeers = waitsForPeers;
    this.onFailure = onFailure;
    this.onRecovery = onRecovery;
  }

  /**
   * Whether the node takes new calls. This also marks a silent node as down, which runs {@code
   * onFailure} on the caller's thread.
   */
  boolean isUp() {
    if (!waitsForPeers && isSilent()) {
      fail();
    }
    return !isDown();
  }

  private synchronized boolean isDown() {
    return down;
  }

  private synchronized boolean isSilent() {
    return underWay > 0 && System.nanoTime() - heard > Route.SILENT.toNanos();
  }

  /**
   * Reserves a slot for a request.
   *
   * @return the generation to pass to {@link #end}, or {@link #NOT_NOW}
   */
  synchronized int begin() {
    if (down || underWay == AT_ONCE) {
      return NOT_NOW;
    }
    if (underWay++ == 0) {
      heard = System.nanoTime();
    }
    return generation;
  }

  synchronized void end(int begunIn) {
    if (begunIn == generation) {
      underWay--;
      heard = System.nanoTime();
    }
  }

  /** Records a success, which resets the backoff. */
  synchronized void succeeded() {
    failures = 0;
  }

  /** Marks the node as down. */
  void fail() {
    synchronized (this) {
      if (down) {
        return;
      }
      down = true;
    }
    askLater();
    onFailure.run();
  }

  private synchronized void askLater() {
    if (!closed) {
      long pause = SHORTEST_PAUSE_MILLIS << Math.min(failures++, DOUBLINGS);
      long chosen = ThreadLocalRandom.current().nextLong(pause / 2, pause + 1);
      int failed = generation;
      threads.schedule(Duration.ofMillis(chosen), () -> ask(failed));
    }
  }

  /** Probes the node, unless it has recovered since it failed in this generation. */
  private void ask(int failed) {
    if (!isDownIn(failed)) {
      return;
    }
    var _ =
        route
            .probe()
            .whenComplete(
                (ready, failure) -> {
                  if (failure == null ? ready : refusesFirstContact(failure)) {
                    recover(Optional.ofNullable(failure));
                  } else if (isDownIn(failed)) {
                    askLater();
                  }
                });
  }

  private synchronized boolean isDownIn(int failed) {
    return down && generation == failed;
  }

  /**
   * Whether a node that was never reached has refused the probe for good. It then counts as up, so
   * that callers get the refusal, such as of a wrong password, instead of a timeout.
   */
  private boolean refusesFirstContact(Throwable failure) {
    return route.target() == null
        && Calls.cause(failure) instanceof RefusedException refusal
        && !Calls.isTemporary(refusal);
  }

  /** Marks the node as up. */
  void recover(Optional<Throwable> refusal) {
    synchronized (this) {
      if (!down) {
        return;
      }
      down = false;
      underWay = 0;
      generation++;
      heard = System.nanoTime();
    }
    onRecovery.accept(refusal);
  }

  /** Stops probing. */
  synchronized void close() {
    closed = true;
  }
}
