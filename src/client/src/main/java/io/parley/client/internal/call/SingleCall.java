package io.parley.client.internal.call;

import io.parley.client.RefusedException;
import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Lane;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.write.AbandonedException;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A write that has a request of its own instead of a line in a batch, such as the definition of a
 * view. It goes to the next node only if the previous one has certainly not taken it. Otherwise it
 * is retried at that node with the same number in the same {@link Lane}. No other node can take it
 * over, so it ends unconfirmed if its node fails while another is healthy.
 *
 * @param numbered whether it needs a lane
 * @param end the deadline, by {@link System#nanoTime}
 */
public record SingleCall(
    Nodes nodes, Request request, boolean numbered, long end, Progress progress) {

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
    Optional<Lane> lane =
        numbered ? Optional.of(nodes.calls().lanes().take(target.name())) : Optional.empty();
    return send(endpoint, target, lane, endpoint::watch)
        .thenCompose(
            result -> {
              if (!result.isFinal() && mayBeTaken(result)) {
                return retryWhileReady(endpoint, target, lane, result)
                    .whenComplete((_, _) -> lane.ifPresent(Lane::release));
              }
              if (isUnknownLane(result)) {
                lane.ifPresent(Lane::retire);
                return hasTime() ? to(endpoints, behind) : next(List.of(), result.reason(), behind);
              }
              lane.ifPresent(result.isSuccess() ? Lane::release : Lane::refused);
              if (isWrongNode(result)) {
                if (endpoint.route().missed(target, Objects.requireNonNull(result.answer()))
                    && hasTime()) {
                  return to(endpoints, behind);
                }
                endpoint.failedToAnswer();
              } else if (result.isFinal()) {
                return outcome(result);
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
        .watch(endpoint.route().probe(turn))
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

  private CompletableFuture<Attempt> send(
      Endpoint endpoint,
      Route.Target target,
      Optional<Lane> lane,
      UnaryOperator<CompletableFuture<HttpResponse<byte[]>>> watch) {
    if (!progress.begin(target.address())) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    Duration left = Duration.ofNanos(Math.max(1, end - System.nanoTime()));
    Map<String, String> headers =
        lane.map(own -> Map.of(Lane.HEADER, own.header())).orElse(Map.of());
    return watch
        .apply(nodes.calls().call(target, request, headers, nodes.level(), left))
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

  private CompletableFuture<HttpResponse<byte[]>> retryWhileReady(
      Endpoint endpoint, Route.Target target, Optional<Lane> lane, Attempt first) {
    CompletableFuture<HttpResponse<byte[]>> retries =
        first.failure() instanceof AbandonedException abandoned
            ? CompletableFuture.failedFuture(abandoned)
            : endpoint.watchRetries(retry(endpoint, target, lane, first));
    return retries.exceptionallyCompose(
        failure -> {
          progress.stop();
          return CompletableFuture.failedFuture(
              failure instanceof AbandonedException
                  ? new UnconfirmedException(target.address(), failure)
                  : failure);
        });
  }

  /**
   * Repeats a call that this target may have taken. Only a success settles the outcome, because a
   * later refusal does not show that the first attempt had no effect. The call ends unconfirmed if
   * the node has a new incarnation or refuses it for good, or if the time is up.
   */
  private CompletableFuture<HttpResponse<byte[]>> retry(
      Endpoint endpoint, Route.Target target, Optional<Lane> lane, Attempt last) {
    Route.Target now = endpoint.route().target();
    boolean knowsLane = now != null && now.name().equals(target.name());
    if (!knowsLane || !hasTime() || (last.isFinal() && !isWrongNode(last))) {
      return CompletableFuture.failedFuture(
          new UnconfirmedException(target.address(), last.reason()));
    }
    return nodes
        .calls()
        .after(nodes.pause())
        .thenCompose(
            later ->
                send(
                    endpoint, new Route.Target(endpoint.node(), target.name()), lane, open -> open))
        .thenCompose(
            result -> result.isSuccess() ? outcome(result) : retry(endpoint, target, lane, result));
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

  private static boolean isUnknownLane(Attempt result) {
    RefusedException refusal = result.refusal();
    return refusal != null && refusal.type().equals(Lane.UNKNOWN);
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
