package io.parley.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A write outside of batches. It goes to the next node only if the one before has surely not taken
 * it.
 *
 * @param end the deadline, by {@link System#nanoTime}
 */
record SingleCall(Calls calls, Request request, long end) {
  /** What is sent; the path is relative to the API. */
  record Request(String method, String path, String mediaType, HttpRequest.BodyPublisher body) {}

  /** Tries each of these nodes once, in order. */
  CompletableFuture<HttpResponse<byte[]>> to(List<URI> nodes) {
    return calls
        .call(nodes.get(0), request, Duration.ofNanos(Math.max(1, end - System.nanoTime())))
        .handle(
            (answer, failure) ->
                answer == null
                    ? failed(nodes, Calls.neverArrived(failure), Calls.cause(failure))
                    : answered(nodes, answer))
        .thenCompose(outcome -> outcome);
  }

  private CompletableFuture<HttpResponse<byte[]>> answered(
      List<URI> nodes, HttpResponse<byte[]> answer) {
    calls.shown(answer);
    if (answer.statusCode() / 100 == 2) {
      return CompletableFuture.completedFuture(answer);
    }
    RefusedException refusal = Calls.refusal(answer).orElse(null);
    if (refusal == null) {
      return failed(
          nodes,
          Calls.isFromBefore(answer),
          new IOException(nodes.get(0) + " answered " + answer.statusCode()));
    }
    return Calls.isPassing(refusal)
        ? failed(nodes, !Calls.isDoubtful(refusal), refusal)
        : CompletableFuture.failedFuture(refusal);
  }

  private CompletableFuture<HttpResponse<byte[]>> failed(
      List<URI> nodes, boolean notTaken, Throwable why) {
    if (!notTaken) {
      return CompletableFuture.failedFuture(new UnconfirmedException(nodes.get(0), why));
    }
    return nodes.size() > 1 && end - System.nanoTime() > 0
        ? to(nodes.subList(1, nodes.size()))
        : CompletableFuture.failedFuture(
            new UnavailableException("no node has taken the call", why));
  }
}
