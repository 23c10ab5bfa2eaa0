package io.parley.client.internal.outbox;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.write.Endpoint;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds ready nodes for an {@link OrderedSender}, and makes single attempts at them. For one
 * thread.
 */
final class OutboxRoutes {
  private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);

  /**
   * A node is skipped for this many times as long as its failed probe took. Probing a dead host
   * takes seconds, and must use only a small share of the sender's time.
   */
  private static final int BACKOFF_FACTOR = 10;

  private final Nodes nodes;
  private final Map<String, Route> byNode = new HashMap<>();
  private final Map<Route, Long> skippedUntil = new HashMap<>();
  private String lastFailure = "";

  /** How many responses in a row have said that their node is behind the session. */
  private int behind;

  /** When each node last took a request, which spares the next one its probe. */
  private final Map<Route, Long> succeeded = new HashMap<>();

  OutboxRoutes(Nodes nodes) {
    this.nodes = nodes;
  }

  String lastFailure() {
    return lastFailure;
  }

  /** The nearest node that is ready. */
  Optional<Route> any() {
    return nodes.endpoints().stream().map(Endpoint::route).filter(this::isReady).findFirst();
  }

  /** The node of this origin, if it is ready. It may have begun a new incarnation. */
  Optional<Route> to(String origin) {
    List<URI> addresses = nodes.endpoints().stream().map(Endpoint::node).toList();
    return Optional.of(
            byNode.computeIfAbsent(
                Route.nodeOf(origin), node -> new Route(nodes.calls(), node, addresses, () -> {})))
        .filter(this::isReady);
  }

  private boolean isReady(Route route) {
    long start = System.nanoTime();
    if (start - skippedUntil.getOrDefault(route, start) < 0) {
      return false;
    }
    // A success within the last 100 ms stands in for one probe.
    Long last = succeeded.remove(route);
    if (last != null && start - last < Calls.PAUSE.toNanos()) {
      return true;
    }
    try {
      if (Outcome.await(route.probe())) {
        return true;
      }
      lastFailure = route.description() + " is not ready";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (RuntimeException e) {
      lastFailure = route.description() + ": " + Calls.cause(e);
    }
    skip(route, (System.nanoTime() - start) * BACKOFF_FACTOR);
    return false;
  }

  private void skip(Route route, long nanos) {
    skippedUntil.put(route, System.nanoTime() + Math.max(MIN_BACKOFF.toNanos(), nanos));
  }

  static String origin(Route ready) {
    return Objects.requireNonNull(ready.target()).name();
  }

  /** Sends a request that only this origin may take. */
  Attempt send(Route route, String origin, OrderedWrite write, String key)
      throws InterruptedException {
    Route.Target target = new Route.Target(route.address(), origin);
    Attempt result =
        Outcome.await(
            nodes
                .calls()
                .call(
                    target,
                    write.request(),
                    Map.of("Idempotency-Key", key),
                    write.level(),
                    nodes.timeout())
                .handle((answer, failure) -> new Attempt(nodes.calls(), answer, failure)));
    HttpResponse<byte[]> response = result.answer();
    if (response != null) {
      nodes.calls().recordCursor(response);
      if (nodes.calls().isWrongNode(response)
          && route.missed(Objects.requireNonNull(route.target()), response)) {
        // A load balancer may choose the right node next time.
        return send(route, origin, write, key);
      }
    }
    behind = result.isBehind() ? behind + 1 : 0;
    if (behind >= nodes.choice().size()) {
      nodes.allBehind();
    }
    if (result.isSuccess()) {
      succeeded.put(route, System.nanoTime());
    } else if (!result.isFinal()) {
      skip(route, 0);
    }
    return result;
  }
}
