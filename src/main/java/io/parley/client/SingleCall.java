package io.parley.client;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A write outside of batches. It goes to the next node only if the one before has surely not taken
 * it.
 *
 * @param choice the nodes to try in the next round
 * @param end the deadline, by {@link System#nanoTime}
 */
record SingleCall(
    Calls calls, Request request, ReplicationLevel level, Supplier<List<Lane>> choice, long end) {
  /** What is sent; the path is relative to the API. */
  record Request(String method, String path, String mediaType, HttpRequest.BodyPublisher body) {}

  /** Tries the nodes in rounds, until one takes or refuses it, or the time is over. */
  CompletableFuture<HttpResponse<byte[]>> make() {
    return to(choice.get(), false);
  }

  /**
   * @param behind whether a node of this round lacked what the application has seen
   */
  private CompletableFuture<HttpResponse<byte[]>> to(List<Lane> lanes, boolean behind) {
    Lane lane = lanes.get(0);
    return calls
        .call(lane.node(), request, level, Duration.ofNanos(Math.max(1, end - System.nanoTime())))
        .handle(Read::new)
        .thenCompose(
            read ->
                outcome(lane, read)
                    .orElseGet(
                        () ->
                            next(lanes.subList(1, lanes.size()), read, behind || read.isBehind())));
  }

  /** How the call ends; empty if this node has surely not taken it, and another one may. */
  private Optional<CompletableFuture<HttpResponse<byte[]>>> outcome(Lane lane, Read read) {
    HttpResponse<byte[]> answer = read.answer();
    boolean notTaken;
    if (answer == null) {
      lane.failedToAnswer();
      notTaken = Calls.neverArrived(Objects.requireNonNull(read.failure()));
    } else {
      calls.shown(answer);
      if (read.isOver()) {
        return Optional.of(
            NotReplicatedException.of(answer)
                .map(CompletableFuture::<HttpResponse<byte[]>>failedFuture)
                .orElseGet(read::outcome));
      }
      notTaken =
          Calls.refusal(answer)
              .map(refusal -> !Calls.isDoubtful(refusal))
              .orElse(Calls.isFromBefore(answer));
    }
    return notTaken
        ? Optional.empty()
        : Optional.of(
            CompletableFuture.failedFuture(new UnconfirmedException(lane.node(), read.trouble())));
  }

  private CompletableFuture<HttpResponse<byte[]>> next(List<Lane> rest, Read last, boolean behind) {
    // An attempt without time for its answer could only end unconfirmed.
    if (end - System.nanoTime() < 2 * Nodes.PAUSE.toNanos()) {
      return CompletableFuture.failedFuture(
          new UnavailableException("no node has taken the call in time", last.trouble()));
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
