package io.parley.client.internal.claim;

import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.SingleCall;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.BatchJson;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.write.Endpoint;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The blocking requests of a {@link Claim} to one incarnation of one node. A request that the node
 * may have taken is never repeated.
 *
 * <p>They are outside the client's session. A write at a node that is cut off would otherwise make
 * the client's reads wait at all other nodes.
 */
final class Visit {
  private static final int PRECONDITION_FAILED = 412;

  /** The node has not served a request, but may do so later, and so may another. */
  static final class FailedException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean mayBeTaken;

    FailedException(@Nullable Throwable cause, boolean mayBeTaken) {
      super(cause);
      this.mayBeTaken = mayBeTaken;
    }

    boolean mayBeTaken() {
      return mayBeTaken;
    }
  }

  /** An atomic batch that the node has stored. */
  record Commit(HttpResponse<byte[]> response) {
    JsonObject line(int index) {
      return Calls.object(response).objects("items", item -> item.object("body")).get(index);
    }

    boolean hasReachedLevel() {
      return Levels.missed(response).isEmpty();
    }
  }

  private final Nodes nodes;
  private final Endpoint endpoint;
  private final Duration turn;
  private final long end;
  private final Route.Target target;

  /**
   * @param turn how long a request may take, besides waiting for the node's peers
   * @param end the deadline of all requests, by {@link System#nanoTime}
   */
  Visit(Nodes nodes, Endpoint endpoint, Duration turn, long end) throws FailedException {
    this.nodes = nodes;
    this.endpoint = endpoint;
    this.turn = turn;
    this.end = end;
    if (endpoint.route().target() == null) {
      identify();
    }
    this.target = Objects.requireNonNull(endpoint.route().target());
  }

  /** A visit for which no caller waits. */
  static Visit inBackground(Nodes nodes, Endpoint endpoint) throws FailedException {
    return new Visit(nodes, endpoint, Route.SILENT, System.nanoTime() + Ledger.MEMORY.toNanos());
  }

  private void identify() throws FailedException {
    Duration limit = limit(turn);
    try {
      endpoint.watch(endpoint.route().probe(limit)).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RefusedException refusal && !Calls.isTemporary(refusal)) {
        throw nodes.calls().failures().copy(refusal);
      }
      unanswered(e, limit);
      throw new FailedException(e.getCause(), false);
    }
  }

  Endpoint endpoint() {
    return endpoint;
  }

  Route.Target target() {
    return target;
  }

  /** The stamps of an element's values, the latest first. */
  List<String> read(Element element) throws FailedException {
    Attempt read = send(Request.json("GET", element.path(), ""), ReplicationLevel.ONE);
    RefusedException refusal = read.refusal();
    if (refusal != null && refusal.type().equals(Calls.UNKNOWN_NAME)) {
      return List.of();
    }
    return List.of(Calls.object(success(read)).text("version").split("\\+"));
  }

  /** Writes all lines or none. The result is empty if a condition has failed. */
  Optional<Commit> write(List<Operation> lines, ReplicationLevel level) throws FailedException {
    Request batch =
        new Request(
            "POST",
            "batch?atomic=true",
            "application/x-ndjson",
            BodyPublishers.ofByteArray(BatchJson.lines(lines)));
    Attempt write = send(batch, level);
    RefusedException refusal = write.refusal();
    return refusal != null && refusal.status() == PRECONDITION_FAILED
        ? Optional.empty()
        : Optional.of(new Commit(success(write)));
  }

  private static HttpResponse<byte[]> success(Attempt attempt) throws FailedException {
    if (attempt.isSuccess()) {
      return Objects.requireNonNull(attempt.answer());
    }
    if (attempt.isFinal()) {
      throw Objects.requireNonNull(attempt.refusal());
    }
    throw new FailedException(attempt.reason(), SingleCall.mayBeTaken(attempt));
  }

  private Attempt send(Request request, ReplicationLevel level) throws FailedException {
    Calls calls = nodes.calls();
    while (true) {
      Duration limit = limit(Levels.needsPeers(level) ? turn.plus(level.timeout()) : turn);
      HttpResponse<byte[]> response;
      try {
        response = endpoint.watch(calls.direct(target, request, level, limit)).join();
      } catch (CompletionException e) {
        unanswered(e, limit);
        return new Attempt(calls, null, Calls.cause(e));
      }
      if (!calls.isWrongNode(response)) {
        endpoint.route().hit();
        return new Attempt(calls, response, null);
      }
      // A load balancer may reach the right node next time.
      if (!endpoint.route().missed(target, response) || !target.equals(endpoint.route().target())) {
        throw new FailedException(calls.failure(response), false);
      }
    }
  }

  private Duration limit(Duration wanted) throws FailedException {
    long left = end - System.nanoTime();
    if (left <= 0) {
      throw new FailedException(null, false);
    }
    return Duration.ofNanos(Math.min(wanted.toNanos(), left));
  }

  /** A timeout counts against the node only if it has had its whole turn. */
  private void unanswered(Throwable failure, Duration limit) {
    if (Calls.neverArrived(failure) || limit.compareTo(turn) >= 0) {
      nodes.failedToAnswer(endpoint);
    }
  }
}
