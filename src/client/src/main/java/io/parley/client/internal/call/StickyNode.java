package io.parley.client.internal.call;

import io.parley.client.ParleyException;
import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends a processor's requests to one node until that fails, because uploads and the newest leases
 * exist only there. Requests carry their own cursors instead of the session's. Thread-safe.
 */
public final class StickyNode {
  /** The HTTP status of a node's internal error. */
  private static final int INTERNAL = 500;

  private final Nodes nodes;

  /** The results of the open requests, so that a change of node can fail them at once. */
  private final Map<Object, CompletableFuture<?>> open = new ConcurrentHashMap<>();

  private Endpoint endpoint;

  public StickyNode(Nodes nodes) {
    this.nodes = nodes;
    this.endpoint = nodes.choice().get(0);
  }

  public synchronized Endpoint current() {
    return endpoint;
  }

  /**
   * Makes one attempt. It fails with a {@link RefusedException}, or with an {@link
   * UnavailableException} after which the next attempt may go to another node. The first may still
   * have taken effect.
   */
  public CompletableFuture<HttpResponse<byte[]>> send(Request request, Duration timeout) {
    CompletableFuture<HttpResponse<byte[]>> result = new CompletableFuture<>();
    if (nodes.isClosed()) {
      return CompletableFuture.failedFuture(new UnavailableException("The client is closed", null));
    }
    Object key = new Object();
    open.put(key, result);
    Endpoint used = current();
    var _ =
        sendTo(used.route(), request, timeout)
            .whenComplete(
                (response, failure) -> {
                  open.remove(key);
                  Attempt attempt = new Attempt(nodes.calls(), response, failure);
                  if (attempt.isSuccess()) {
                    used.hasRead();
                    used.route().hit();
                    result.complete(response);
                  } else {
                    result.completeExceptionally(failure(used, attempt));
                  }
                });
    return result;
  }

  private CompletableFuture<HttpResponse<byte[]>> sendTo(
      Route route, Request request, Duration timeout) {
    Route.Target target = route.target();
    if (target == null) {
      return route.probe().thenCompose(ready -> sendTo(route, request, timeout));
    }
    return nodes
        .calls()
        .direct(target, request, timeout)
        .thenCompose(
            response ->
                nodes.calls().isWrongNode(response) && route.missed(target, response)
                    ? sendTo(route, request, timeout)
                    : CompletableFuture.completedFuture(response));
  }

  /**
   * Returns the exception for a failed attempt, and moves to the next node if this one did not
   * respond, was not the node that was meant, or had an internal error.
   */
  private ParleyException failure(Endpoint used, Attempt attempt) {
    Throwable cause = Calls.cause(Objects.requireNonNull(attempt.reason()));
    HttpResponse<byte[]> response = attempt.answer();
    if (cause instanceof RefusedException refusal
        && (response == null || !nodes.calls().isWrongNode(response))) {
      // A node that is busy, behind or still fetching a state has not failed.
      if (refusal.status() != INTERNAL) {
        return refusal;
      }
    } else {
      used.failedToAnswer();
    }
    return failOver(used, cause);
  }

  /** Gives up a node, and returns the failure of the request that was meant for it. */
  public UnavailableException failOver(Endpoint used, Throwable cause) {
    leave(used, cause);
    return Endpoints.unavailable("The request failed", List.of(used), cause);
  }

  /**
   * Moves to the next node, unless another request has done so already, and fails the requests that
   * are open at the old one.
   */
  private void leave(Endpoint failed, Throwable cause) {
    List<Endpoint> choice = nodes.choice();
    Endpoint next = choice.get((choice.indexOf(failed) + 1) % choice.size());
    List<CompletableFuture<?>> abandoned;
    synchronized (this) {
      if (!endpoint.equals(failed) || next.equals(failed)) {
        return;
      }
      endpoint = next;
      abandoned = List.copyOf(open.values());
    }
    // A frozen node would hold these until their timeouts.
    abandoned.forEach(
        request ->
            request.completeExceptionally(
                Endpoints.unavailable("Another request failed", List.of(failed), cause)));
  }
}
