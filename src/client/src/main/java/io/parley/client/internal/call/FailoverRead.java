package io.parley.client.internal.call;

import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One read, which asks the nodes in turn until a result is final or the deadline has passed. A
 * <b>round</b> asks each node once. Each node gets only a {@linkplain Nodes#turn share} of the
 * time, so that a frozen node leaves time for the others.
 *
 * @param body empty for a GET
 * @param large whether the body may take all the remaining time, once the headers have come within
 *     the node's turn
 * @param end the deadline, by {@link System#nanoTime}
 */
record FailoverRead(
    Nodes nodes, String path, String body, boolean large, long end, Progress progress) {
  /** As {@link #until}, for a caller that may be interrupted. */
  CompletableFuture<HttpResponse<byte[]>> start(Predicate<Attempt> isFinal, List<Endpoint> choice) {
    return Pending.of(nodes, until(isFinal, choice, 0), progress);
  }

  /**
   * Asks the nodes until {@code isFinal} accepts a result.
   *
   * @param isFinal whether a result ends the read, so that no other node is asked
   * @param choice the nodes to ask in turn
   * @param attempt how many attempts came before
   */
  CompletableFuture<HttpResponse<byte[]>> until(
      Predicate<Attempt> isFinal, List<Endpoint> choice, int attempt) {
    if (progress.isStopped()) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    // A node's turn doubles with each round. The limit keeps that shift from overflowing.
    int round = Math.min(attempt / choice.size(), Nodes.MAX_DOUBLINGS);
    return ask(choice.get(attempt % choice.size()), round)
        .thenCompose(
            read -> {
              if (isFinal.test(read)) {
                return read.outcome();
              }
              if (System.nanoTime() - end > 0) {
                return CompletableFuture.failedFuture(
                    Endpoints.unavailable(
                        "no node has answered in time", nodes.endpoints(), read.reason()));
              }
              boolean roundEnded = (attempt + 1) % choice.size() == 0;
              if (roundEnded && read.isBehind()) {
                nodes.allBehind();
              }
              return nodes
                  .calls()
                  .after(roundEnded ? nodes.pause() : Duration.ZERO)
                  .thenCompose(later -> until(isFinal, choice, attempt + 1));
            });
  }

  /**
   * Asks one node once, and marks the node as down if it is unreachable or stays silent for its
   * whole turn.
   */
  CompletableFuture<Attempt> ask(Endpoint endpoint, int round) {
    long turn = nodes.turn(round).toNanos();
    long left = end - System.nanoTime();
    // At least 1 ms, because the deadline may have passed and HttpRequest needs a positive timeout.
    Duration timeout = Duration.ofNanos(Math.max(1_000_000, Math.min(turn, left)));
    CompletableFuture<HttpResponse<byte[]>> request =
        nodes
            .calls()
            .read(
                endpoint.node(),
                path,
                body,
                nodes.demanded(),
                timeout,
                large ? Duration.ofNanos(left) : timeout);
    var _ = endpoint.watch(request);
    BooleanSupplier ready =
        path.startsWith("log/") ? probeIfSlow(endpoint, timeout, request) : () -> false;
    return request.handle(
        (answer, failure) -> {
          if (answer != null) {
            nodes.calls().recordCursor(answer);
            endpoint.hasRead();
          } else if ((left >= turn && !ready.getAsBoolean() && !isSlowBody(left > turn))
              || Calls.neverArrived(failure)) {
            // A timeout counts against the node only if it had its whole turn, and did not
            // respond to the probe either. A failure to connect always counts.
            nodes.failedToAnswer(endpoint);
          }
          return new Attempt(nodes.calls(), answer, failure);
        });
  }

  /** Whether a download has lasted until the deadline, which it can only after its headers. */
  private boolean isSlowBody(boolean deadlineWasAfterTurn) {
    return large && deadlineWasAfterTurn && System.nanoTime() - end >= 0;
  }

  /**
   * Probes the node if the read is still open after half its time. The returned supplier tells
   * whether that probe has found the node ready so far. A read of the log may be slow because it
   * waits for the archive. Such a node still takes writes, so it must not be marked as down.
   */
  private BooleanSupplier probeIfSlow(
      Endpoint endpoint, Duration limit, CompletableFuture<?> request) {
    AtomicBoolean ready = new AtomicBoolean();
    var _ =
        nodes
            .calls()
            .ifOpenAfter(limit.dividedBy(2), request)
            .thenCompose(
                later ->
                    nodes.isClosed()
                        ? CompletableFuture.completedFuture(false)
                        : endpoint.route().probe())
            .thenAccept(ready::set);
    return ready::get;
  }
}
