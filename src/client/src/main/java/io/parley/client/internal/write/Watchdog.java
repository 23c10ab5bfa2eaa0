package io.parley.client.internal.write;

import io.parley.client.RefusedException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ends all waiting for the node of an {@link Endpoint} once that node has failed and another is
 * healthy. Thread-safe.
 *
 * <p>No timeout can tell a frozen node from one that has much to do for a request. So when calls
 * have heard nothing for a while, or one has failed, a <b>check</b> probes the node. Unless that
 * soon says that it is ready, the check probes the others too. Calls leave only if one of those is
 * ready, because a slow network or a paused client makes all nodes look alike.
 *
 * <p>{@link #QUIET}, a {@link #TICK} and a {@link #PROBE} take 1.8 s together, which leaves time
 * for the next node to respond within 3 s.
 */
final class Watchdog {
  /** What a probe has found. */
  enum State {
    READY,
    /** It responds, and may finish its open requests, but is starting, draining or damaged. */
    NOT_READY,
    /** It is dead, frozen or out of reach. */
    SILENT
  }

  private static final Duration TICK = Duration.ofMillis(100);

  /** How long calls may hear nothing before a check. It is also the least time between checks. */
  private static final Duration QUIET = Duration.ofMillis(400);

  private static final Duration PROBE = Duration.ofMillis(1300);

  /** A node that responds to its probe within this time spares the others theirs. */
  private static final Duration HEAD_START = Duration.ofMillis(300);

  /**
   * How long gossip gets to spread a silent node's last writes. It is below the 2 s for which a
   * node waits for them, so that a read waits only at one node.
   */
  private static final Duration SPREADING = Duration.ofMillis(1500);

  private final Endpoint endpoint;
  private final Endpoints endpoints;
  private final Calls calls;

  /**
   * Something that waits for the node.
   *
   * @param leavesAt the best state at which it stops waiting
   */
  private record Waiter(CompletableFuture<?> future, State leavesAt) {}

  private final Set<Waiter> watched = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean ticking = new AtomicBoolean();
  private final AtomicBoolean checking = new AtomicBoolean();
  private volatile boolean alarmed;

  /** When the node last responded, or the waiting began, by {@link System#nanoTime}. */
  private volatile long heard = System.nanoTime();

  private volatile long checked = System.nanoTime() - QUIET.toNanos();

  Watchdog(Endpoint endpoint, Endpoints endpoints, Calls calls) {
    this.endpoint = endpoint;
    this.endpoints = endpoints;
    this.calls = calls;
  }

  /** Fails a future with an {@link AbandonedException} if the node is in this state or a worse. */
  void watch(CompletableFuture<?> waiting, State leavesAt) {
    if (watched.isEmpty()) {
      heard = System.nanoTime();
    }
    Waiter waiter = new Waiter(waiting, leavesAt);
    watched.add(waiter);
    var _ =
        waiting.whenComplete(
            (_, failure) -> {
              if (failure == null) {
                heard = System.nanoTime();
              }
              watched.remove(waiter);
            });
    wake();
  }

  /** Checks the node at once, because a call has failed. */
  void alarm() {
    alarmed = true;
    calls.threads().execute(this::checkIfDue);
  }

  /** Keeps looking at the node for as long as anything waits for it. */
  void wake() {
    if (!ticking.get() && ticking.compareAndSet(false, true)) {
      calls.threads().schedule(TICK, this::tick);
    }
  }

  private void tick() {
    ticking.set(false);
    if (!watched.isEmpty() || endpoint.hasStranded()) {
      wake();
      // All callers may be blocked, so that none would notice the silence.
      var _ = endpoint.isUp();
      checkIfDue();
    }
  }

  private void checkIfDue() {
    long now = System.nanoTime();
    boolean quiet = !watched.isEmpty() && now - heard >= QUIET.toNanos();
    boolean overdue = endpoint.hasOverdue();
    if ((alarmed || ((quiet || overdue) && now - checked >= QUIET.toNanos()))
        && checking.compareAndSet(false, true)) {
      alarmed = false;
      checked = now;
      var _ = check(overdue).whenComplete((_, _) -> checking.set(false));
    }
  }

  /**
   * @param overdue whether some writes would leave even a node that is ready
   */
  private CompletableFuture<Void> check(boolean overdue) {
    List<Endpoint> others = endpoints.besides(endpoint);
    if (others.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<State> own = probe(endpoint, PROBE);
    CompletableFuture<List<Endpoint>> healthy =
        CompletableFuture.anyOf(own, calls.ifOpenAfter(HEAD_START, own))
            .thenCompose(
                first ->
                    first == State.READY && !overdue
                        ? CompletableFuture.completedFuture(List.of())
                        : healthy(others));
    return own.thenAcceptBoth(healthy, this::decide);
  }

  /** Probes other nodes, and marks each as up or down, so that no call moves to a failed one. */
  private CompletableFuture<List<Endpoint>> healthy(List<Endpoint> others) {
    Map<Endpoint, State> states = new ConcurrentHashMap<>();
    CompletableFuture<?>[] probes =
        others.stream()
            .map(
                other ->
                    probe(other, PROBE.minus(HEAD_START))
                        .thenAccept(
                            state -> {
                              states.put(other, state);
                              other.found(state);
                            }))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(probes)
        .thenApply(
            _ ->
                others.stream()
                    .filter(other -> states.get(other) == State.READY && !other.isAt(endpoint))
                    .toList());
  }

  private static CompletableFuture<State> probe(Endpoint node, Duration timeout) {
    return node.route()
        .probe(timeout)
        .handle(
            (ready, failure) -> {
              if (failure == null) {
                return ready ? State.READY : State.NOT_READY;
              }
              return Calls.cause(failure) instanceof RefusedException
                  ? State.NOT_READY
                  : State.SILENT;
            });
  }

  private void decide(State state, List<Endpoint> healthy) {
    if (state != State.SILENT) {
      heard = System.nanoTime();
    }
    if (healthy.isEmpty()) {
      return;
    }
    if (state == State.SILENT) {
      stopDemandingItsWrites(healthy.stream().map(Endpoint::route).toList());
    }
    endpoint.leaveFor(healthy.getFirst(), state);
    for (Waiter waiter : watched) {
      if (state.compareTo(waiter.leavesAt()) >= 0) {
        // Each on its own thread, because the application's callbacks may follow.
        Exception why = new AbandonedException(endpoint.node());
        calls.threads().execute(() -> waiter.future().completeExceptionally(why));
      }
    }
  }

  /** Otherwise a read would wait at each other node for writes that only the silent one has. */
  private void stopDemandingItsWrites(List<Route> healthy) {
    Runnable limit = () -> calls.limitSession(endpoint.route().node(), healthy);
    long left = heard + SPREADING.toNanos() - System.nanoTime();
    if (left <= 0) {
      limit.run();
    } else {
      var _ =
          calls
              .after(Duration.ofNanos(left))
              .thenRun(
                  () -> {
                    if (!endpoint.isUp()) {
                      limit.run();
                    }
                  });
    }
  }
}
