package io.parley.client;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A write outside of batches. It goes to the next node only if the one before has surely not taken
 * it. Otherwise it is retried there with its key, if that node is known to take keys.
 *
 * @param end the deadline, by {@link System#nanoTime}
 */
record SingleCall(Calls calls, Request request, String key, Lanes nodes, long end) {
  /** What is sent; the path is relative to the API. */
  record Request(String method, String path, String mediaType, HttpRequest.BodyPublisher body) {}

  /** Tries the nodes in rounds, until one takes or refuses it, or the time is over. */
  CompletableFuture<HttpResponse<byte[]>> make() {
    return to(nodes.choice(), false);
  }

  /**
   * @param behind whether a node of this round lacked what the application has seen
   */
  private CompletableFuture<HttpResponse<byte[]>> to(List<Lane> lanes, boolean behind) {
    Lane lane = lanes.get(0);
    Route.Target target =
        Objects.requireNonNullElse(lane.route().target(), new Route.Target(lane.node(), "", false));
    return send(lane, target)
        .thenCompose(
            read -> {
              if (isWrongNode(read)) {
                if (lane.route().missed(target, Objects.requireNonNull(read.answer()))
                    && hasTime()) {
                  return to(lanes, behind);
                }
                lane.failedToAnswer();
              } else if (read.isOver()) {
                return outcome(read);
              } else if (mayBeTaken(read)) {
                return retry(lane, target, read);
              }
              return next(lanes.subList(1, lanes.size()), read, behind || read.isBehind());
            });
  }

  private CompletableFuture<Read> send(Lane lane, Route.Target target) {
    Duration left = Duration.ofNanos(Math.max(1, end - System.nanoTime()));
    return calls
        .call(target, request, key, nodes.level(), left)
        .handle(
            (response, failure) -> {
              if (response == null) {
                lane.failedToAnswer();
              } else {
                calls.shown(response);
                lane.route().refresh();
                if (!Calls.isWrongNode(response)) {
                  lane.route().hit();
                }
              }
              return new Read(response, failure);
            });
  }

  /** Repeats a call that this target may have taken. Only its success settles the outcome. */
  private CompletableFuture<HttpResponse<byte[]>> retry(Lane lane, Route.Target target, Read last) {
    Route.Target now = lane.route().target();
    boolean knowsKey = target.hasKeys() && now != null && now.name().equals(target.name());
    if (!knowsKey || !hasTime() || (last.isOver() && !isWrongNode(last))) {
      return CompletableFuture.failedFuture(
          new UnconfirmedException(target.address(), last.trouble()));
    }
    return calls
        .after(Nodes.PAUSE)
        .thenCompose(later -> send(lane, new Route.Target(lane.node(), target.name(), true)))
        .thenCompose(read -> read.isSuccess() ? outcome(read) : retry(lane, target, read));
  }

  static CompletableFuture<HttpResponse<byte[]>> outcome(Read read) {
    return Optional.ofNullable(read.answer())
        .flatMap(NotReplicatedException::of)
        .map(CompletableFuture::<HttpResponse<byte[]>>failedFuture)
        .orElseGet(read::outcome);
  }

  private static boolean isWrongNode(Read read) {
    return read.answer() != null && Calls.isWrongNode(read.answer());
  }

  static boolean mayBeTaken(Read read) {
    HttpResponse<byte[]> response = read.answer();
    return response == null
        ? !Calls.neverArrived(Objects.requireNonNull(read.failure()))
        : Calls.refusal(response).map(Calls::isDoubtful).orElse(!Calls.isFromBefore(response));
  }

  /** An attempt without time for its response could only end unconfirmed. */
  private boolean hasTime() {
    return end - System.nanoTime() >= 2 * Nodes.PAUSE.toNanos();
  }

  private CompletableFuture<HttpResponse<byte[]>> next(List<Lane> rest, Read last, boolean behind) {
    if (!hasTime()) {
      return CompletableFuture.failedFuture(
          UnavailableException.of(
              "no node has taken the call in time", nodes.all(), last.trouble()));
    }
    if (!rest.isEmpty()) {
      return to(rest, behind);
    }
    if (behind) {
      calls.forget();
    }
    return calls.after(Nodes.PAUSE).thenCompose(later -> make());
  }
}
