package io.parley.client.internal.call;

import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.write.Lane;
import io.parley.client.internal.write.Lanes;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * A write that has a request of its own instead of a line in a batch, such as the definition of a
 * view. It goes to the next node only if the previous one has certainly not taken it. Otherwise it
 * is retried at that node with the same idempotency key, if a probe has found its origin.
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
   * @param lanes the nodes that this round has yet to ask
   * @param behind whether a node of this round lacked what the application has seen
   */
  private CompletableFuture<HttpResponse<byte[]>> to(List<Lane> lanes, boolean behind) {
    Lane lane = lanes.get(0);
    // If no probe has found the node yet, the call names no origin and has no key, so it will not
    // be retried there.
    Route.Target target =
        Objects.requireNonNullElse(lane.route().target(), new Route.Target(lane.node(), ""));
    return send(lane, target)
        .thenCompose(
            result -> {
              if (isWrongNode(result)) {
                if (lane.route().missed(target, Objects.requireNonNull(result.answer()))
                    && hasTime()) {
                  return to(lanes, behind);
                }
                lane.failedToAnswer();
              } else if (result.isFinal()) {
                return outcome(result);
              } else if (mayBeTaken(result)) {
                return retry(lane, target, result);
              }
              return next(lanes.subList(1, lanes.size()), result, behind || result.isBehind());
            });
  }

  private CompletableFuture<Attempt> send(Lane lane, Route.Target target) {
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
                nodes.failedToAnswer(lane);
              } else {
                nodes.calls().recordCursor(response);
                lane.route().refresh();
                if (!nodes.calls().isWrongNode(response)) {
                  lane.route().hit();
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
   * it had no key, if the node has a new incarnation or refuses it for good, or if the time is up.
   */
  private CompletableFuture<HttpResponse<byte[]>> retry(
      Lane lane, Route.Target target, Attempt last) {
    Route.Target now = lane.route().target();
    boolean knowsKey = now != null && now.name().equals(target.name());
    if (!knowsKey || !hasTime() || (last.isFinal() && !isWrongNode(last))) {
      return CompletableFuture.failedFuture(
          new UnconfirmedException(target.address(), last.reason()));
    }
    return nodes
        .calls()
        .after(nodes.pause())
        .thenCompose(later -> send(lane, new Route.Target(lane.node(), target.name())))
        .thenCompose(result -> result.isSuccess() ? outcome(result) : retry(lane, target, result));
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
      List<Lane> rest, Attempt last, boolean behind) {
    if (!hasTime()) {
      return CompletableFuture.failedFuture(
          Lanes.unavailable("no node has taken the call in time", nodes.lanes(), last.reason()));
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
