package io.parley.client.internal.call;

import io.parley.client.RefusedException;
import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A write that has a request of its own instead of a line in a batch, such as the definition of a
 * view. It goes to the next node only if the previous one has certainly not taken it. Otherwise it
 * is retried at that node with the same idempotency key.
 *
 * @param end the deadline, by {@link System#nanoTime}
 */
public record SingleCall(Nodes nodes, Request request, String key, long end, Progress progress) {

  CompletableFuture<HttpResponse<byte[]>> start() {
    return Pending.of(nodes, make(), progress);
  }

  /** Tries the nodes in rounds, until one takes or refuses it, or the time is over. */
  private CompletableFuture<HttpResponse<byte[]>> make() {
    return to(nodes.choice(), false);
  }

  /**
   * Sends the call to the first of these nodes, and goes on until it has a result.
   *
   * @param endpoints the nodes that this round has yet to ask
   * @param behind whether a node of this round lacked what the application has seen
   */
  private CompletableFuture<HttpResponse<byte[]>> to(List<Endpoint> endpoints, boolean behind) {
    Endpoint endpoint = endpoints.get(0);
    Route.Target target = endpoint.route().target();
    if (target == null) {
      return identify(endpoints, behind);
    }
    return send(endpoint, target)
        .thenCompose(
            result -> {
              if (isWrongNode(result)) {
                if (endpoint.route().missed(target, Objects.requireNonNull(result.answer()))
                    && hasTime()) {
                  return to(endpoints, behind);
                }
                endpoint.failedToAnswer();
              } else if (result.isFinal()) {
                return outcome(result);
              } else if (mayBeTaken(result)) {
                return retry(endpoint, target, result);
              }
              return next(
                  endpoints.subList(1, endpoints.size()),
                  result.reason(),
                  behind || result.isBehind());
            });
  }

  /**
   * Finds out which node the first of these is, and then goes on. Even a first attempt must name
   * its node, because the HTTP client may repeat it, and a load balancer pass that to another.
   */
  private CompletableFuture<HttpResponse<byte[]>> identify(
      List<Endpoint> endpoints, boolean behind) {
    if (progress.isStopped()) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    Endpoint endpoint = endpoints.getFirst();
    Duration turn = Duration.ofNanos(Math.min(nodes.turn(0).toNanos(), end - System.nanoTime()));
    return endpoint
        .route()
        .probe(turn)
        .handle((ready, failure) -> Optional.ofNullable(failure).map(Calls::cause))
        .thenCompose(
            failure -> {
              if (failure.isEmpty()) {
                return to(endpoints, behind);
              }
              if (failure.get() instanceof RefusedException refusal
                  && !Calls.isTemporary(refusal)) {
                return CompletableFuture.failedFuture(nodes.calls().failures().copy(refusal));
              }
              nodes.failedToAnswer(endpoint);
              return next(endpoints.subList(1, endpoints.size()), failure.get(), behind);
            });
  }

  private CompletableFuture<Attempt> send(Endpoint endpoint, Route.Target target) {
    if (!progress.begin(target.address())) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    Duration left = Duration.ofNanos(Math.max(1, end - System.nanoTime()));
    return nodes
        .calls()
        .call(target, request, key, nodes.level(), left)
        .handle(
            (response, failure) -> {
              if (response == null) {
                nodes.failedToAnswer(endpoint);
              } else {
                nodes.calls().recordCursor(response);
                endpoint.route().refresh();
                if (!nodes.calls().isWrongNode(response)) {
                  endpoint.route().hit();
                }
              }
              Attempt result = new Attempt(nodes.calls(), response, failure);
              progress.end(mayBeTaken(result));
              return result;
            });
  }

  /**
   * Repeats a call that this target may have taken. Only a success settles the outcome, because a
   * later refusal does not show that the first attempt had no effect. The call ends unconfirmed if
   * the node has a new incarnation or refuses it for good, or if the time is up.
   */
  private CompletableFuture<HttpResponse<byte[]>> retry(
      Endpoint endpoint, Route.Target target, Attempt last) {
    Route.Target now = endpoint.route().target();
    boolean knowsKey = now != null && now.name().equals(target.name());
    if (!knowsKey || !hasTime() || (last.isFinal() && !isWrongNode(last))) {
      return CompletableFuture.failedFuture(
          new UnconfirmedException(target.address(), last.reason()));
    }
    return nodes
        .calls()
        .after(nodes.pause())
        .thenCompose(later -> send(endpoint, new Route.Target(endpoint.node(), target.name())))
        .thenCompose(
            result -> result.isSuccess() ? outcome(result) : retry(endpoint, target, result));
  }

  /**
   * Returns the response of a final attempt, or fails if the write was refused or has missed its
   * replication level.
   */
  static CompletableFuture<HttpResponse<byte[]>> outcome(Attempt result) {
    return Optional.ofNullable(result.answer())
        .flatMap(Levels::missed)
        .map(CompletableFuture::<HttpResponse<byte[]>>failedFuture)
        .orElseGet(result::outcome);
  }

  private boolean isWrongNode(Attempt result) {
    return result.answer() != null && nodes.calls().isWrongNode(result.answer());
  }

  /** Whether a failed attempt may have taken effect at the node nevertheless. */
  public static boolean mayBeTaken(Attempt result) {
    HttpResponse<byte[]> response = result.answer();
    return response == null
        ? !Calls.neverArrived(Objects.requireNonNull(result.failure()))
        : Optional.ofNullable(result.refusal())
            .map(Calls::isDoubtful)
            .orElse(!Calls.isStoppedBeforeParley(response));
  }

  /** An attempt without time for its response could only end unconfirmed. */
  private boolean hasTime() {
    return nodes.hasTime(end);
  }

  private CompletableFuture<HttpResponse<byte[]>> next(
      List<Endpoint> rest, @Nullable Throwable last, boolean behind) {
    if (!hasTime()) {
      return CompletableFuture.failedFuture(
          Endpoints.unavailable("no node has taken the call in time", nodes.endpoints(), last));
    }
    if (!rest.isEmpty()) {
      return to(rest, behind);
    }
    if (behind) {
      nodes.allBehind();
    }
    return nodes.calls().after(nodes.pause()).thenCompose(later -> make());
  }
}
