package io.parley.embedded.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.client.NotReplicatedException;
import io.parley.client.internal.direct.DirectNode;
import io.parley.client.internal.direct.DirectRefusal;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Failures;
import io.parley.client.internal.json.Json;
import io.parley.replica.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** Turns the node's exceptions into those that a client gets from a server for the same cause. */
record Refusals(NodeServices node, Failures failures) {
  private static final int UNAVAILABLE = 503;

  DirectRefusal of(Throwable failure) {
    Throwable cause = Calls.cause(failure);
    Problem problem =
        Problems.of(cause instanceof RejectedExecutionException ? NodeServices.closed() : cause);
    return new DirectRefusal(
        failures.refusal(
            problem.status(),
            Json.members(new String(problem.body(""), UTF_8)),
            DirectNode.ADDRESS,
            node.state().current().node()),
        problem.status() == UNAVAILABLE && !isLasting(cause));
  }

  /** Whether only an operator can end the cause, so that a caller should hear of it at once. */
  private boolean isLasting(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof StoreException) {
        return true;
      }
    }
    return !node.started() || node.node().writer.draining() != null;
  }

  /** The same future, failing as {@link DirectNode} says. */
  <T> CompletableFuture<T> in(CompletableFuture<T> call) {
    return call.exceptionally(
        failure -> {
          throw Calls.cause(failure) instanceof NotReplicatedException late ? late : of(failure);
        });
  }
}
