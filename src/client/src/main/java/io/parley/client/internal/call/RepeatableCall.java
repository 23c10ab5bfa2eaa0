package io.parley.client.internal.call;

import io.parley.client.ParleyException;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.Attempt;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.write.Endpoint;
import io.parley.client.internal.write.Endpoints;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A request that is safe to repeat at any node, and on which a healthy node may spend seconds, such
 * as a view's query or the closing of a period. A short timeout cannot tell such a node from a
 * frozen one, so the node is {@linkplain Endpoint#watch probed} while the request is open. The call
 * moves on from a node that fails or does not respond to the probe. Its attempts run one after
 * another.
 */
public final class RepeatableCall {
  /** A node works on a view for this long before it says that the view is behind. */
  private static final Duration VIEW_WAIT = Duration.ofSeconds(5);

  /** A node waits for a closing for this long before it says that the closing goes on. */
  private static final Duration CLOSING_WAIT = Duration.ofSeconds(20);

  private static final int ACCEPTED = 202;

  private enum Kind {
    /** A request without a response has changed nothing that the caller must know of. */
    READ,
    CLOSING,
    APPEND
  }

  private final Nodes nodes;
  private final Kind kind;

  /** How long a healthy node may hold the request. It is added to each attempt's timeout. */
  private final Duration wait;

  /** Sends the request to one node, with the given timeout. */
  private final BiFunction<Endpoint, Duration, CompletableFuture<HttpResponse<byte[]>>> sender;

  /** The deadline of the whole call, by {@link System#nanoTime}. */
  private final long end;

  private final Progress progress = new Progress();

  /**
   * The latest reason that a node gave. It is kept for the final message, because the deadline may
   * cut the last attempt short.
   */
  private @Nullable RefusedException lastRefusal;

  /** Set once a node may have taken the write. Any failure of the call is then this one. */
  private @Nullable UnconfirmedException doubt;

  private RepeatableCall(
      Nodes nodes,
      Kind kind,
      Duration wait,
      BiFunction<Endpoint, Duration, CompletableFuture<HttpResponse<byte[]>>> sender) {
    this.nodes = nodes;
    this.kind = kind;
    this.wait = wait;
    this.sender = sender;
    this.end = System.nanoTime() + nodes.timeout().toNanos();
  }

  /** Reads at a node that has what the application has seen. */
  public static CompletableFuture<JsonObject> read(Nodes nodes, String path) {
    return new RepeatableCall(
            nodes,
            Kind.READ,
            VIEW_WAIT,
            (endpoint, time) ->
                nodes.calls().read(endpoint.node(), path, "", nodes.demanded(), time, time))
        .start()
        .thenApply(Calls::object);
  }

  /** As {@link #read(Nodes, String)}, by a request with a body that changes nothing. */
  public static CompletableFuture<JsonObject> read(Nodes nodes, Request request) {
    return ofView(
            nodes,
            (endpoint, time) ->
                nodes.calls().read(endpoint.node(), request, nodes.demanded(), time))
        .thenApply(Calls::object);
  }

  /** As {@link #read(Nodes, String)}, with the caller's own way to ask one node. */
  static CompletableFuture<HttpResponse<byte[]>> ofView(
      Nodes nodes, BiFunction<Endpoint, Duration, CompletableFuture<HttpResponse<byte[]>>> sender) {
    return new RepeatableCall(nodes, Kind.READ, VIEW_WAIT, sender).start();
  }

  /** Issues a link at a node that has the application's views. A repeat stores nothing more. */
  public static CompletableFuture<JsonObject> issueLink(Nodes nodes, Request request) {
    return new RepeatableCall(
            nodes,
            Kind.READ,
            Duration.ZERO,
            (endpoint, time) ->
                nodes.calls().read(endpoint.node(), request, nodes.demanded(), time))
        .start()
        .thenApply(Calls::object);
  }

  /** Closes a period at a node that has the application's entries. A repeat bills none twice. */
  public static CompletableFuture<JsonObject> closePeriod(Nodes nodes, Request request) {
    return new RepeatableCall(
            nodes,
            Kind.CLOSING,
            CLOSING_WAIT,
            (endpoint, time) ->
                nodes.calls().read(endpoint.node(), request, nodes.demanded(), time))
        .start()
        .thenApply(Calls::object);
  }

  /** Appends CloudEvents, whose identities let any node recognize a retry. */
  public static CompletableFuture<JsonObject> appendEvents(Nodes nodes, Request request) {
    ReplicationLevel level = nodes.level();
    return new RepeatableCall(
            nodes,
            Kind.APPEND,
            Levels.needsPeers(level) ? level.timeout() : Duration.ZERO,
            (endpoint, time) -> nodes.calls().identified(endpoint.node(), request, level, time))
        .start()
        .thenApply(Calls::object);
  }

  private CompletableFuture<HttpResponse<byte[]>> start() {
    return kind != Kind.READ && nodes.isClosed()
        ? CompletableFuture.failedFuture(
            new UnavailableException(
                "this client is closed. Create a new client with Parley.at(...)", null))
        : Pending.of(nodes, attempt(nodes.choice(), 0, false), progress);
  }

  /**
   * Asks the first of these nodes, and goes on until the call has a result. A round asks each node
   * once, and later rounds allow each node more time.
   *
   * @param endpoints the nodes that this round has yet to ask
   * @param behind whether a node of this round lacked what the application has seen
   */
  private CompletableFuture<HttpResponse<byte[]>> attempt(
      List<Endpoint> endpoints, int round, boolean behind) {
    Endpoint endpoint = endpoints.get(0);
    return send(endpoint, nodes.turn(Math.min(round, Nodes.MAX_DOUBLINGS)).plus(wait))
        .thenCompose(
            result -> {
              HttpResponse<byte[]> response = result.answer();
              // From a closing, 202 means that it is still going on. From an append, it means
              // that too few nodes have the write, which SingleCall.outcome() reports.
              if (kind == Kind.CLOSING && response != null && response.statusCode() == ACCEPTED) {
                return awaitClosing(endpoints, round, response);
              }
              if (result.isSuccess()) {
                return SingleCall.outcome(result);
              }
              Optional<ParleyException> failure = note(endpoint, result);
              return failure.isPresent()
                  ? CompletableFuture.failedFuture(failure.get())
                  : next(
                      endpoints.subList(1, endpoints.size()), round, behind || result.isBehind());
            });
  }

  /**
   * Asks the same node again after the pause that it has named. Another node would start a rival
   * statement.
   */
  private CompletableFuture<HttpResponse<byte[]>> awaitClosing(
      List<Endpoint> endpoints, int round, HttpResponse<byte[]> response) {
    UnconfirmedException unfinished =
        new UnconfirmedException(
            endpoints.get(0).node(),
            new IOException("The node was still closing the period; call again for the result"));
    doubt = unfinished;
    Duration pause =
        response
            .headers()
            .firstValue("Retry-After")
            .filter(seconds -> seconds.matches("[1-9]\\d{0,5}"))
            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
            .orElse(Calls.PAUSE);
    return end - System.nanoTime() < pause.plus(Calls.PAUSE).toNanos()
        ? CompletableFuture.failedFuture(unfinished)
        : nodes.calls().after(pause).thenCompose(later -> attempt(endpoints, round, false));
  }

  private CompletableFuture<HttpResponse<byte[]>> next(
      List<Endpoint> rest, int round, boolean behind) {
    if (!rest.isEmpty()) {
      return attempt(rest, round, behind);
    }
    if (behind) {
      nodes.allBehind();
    }
    return nodes
        .calls()
        .after(nodes.pause())
        .thenCompose(later -> attempt(nodes.choice(), round + 1, false));
  }

  private CompletableFuture<Attempt> send(Endpoint endpoint, Duration limit) {
    if (kind == Kind.READ ? progress.isStopped() : !progress.begin(endpoint.node())) {
      return CompletableFuture.failedFuture(new CancellationException());
    }
    // Even at the deadline, the request gets a positive timeout, of 1 ms.
    long left = Math.max(1_000_000, end - System.nanoTime());
    boolean cutShort = left < limit.toNanos();
    CompletableFuture<HttpResponse<byte[]>> open =
        endpoint.watch(sender.apply(endpoint, cutShort ? Duration.ofNanos(left) : limit));
    return open.handle(
        (response, failure) -> {
          if (response != null) {
            nodes.calls().recordCursor(response);
            endpoint.hasRead();
          } else if (!cutShort || hasTime()) {
            // A request that merely ran into the call's deadline is not held against the node.
            nodes.failedToAnswer(endpoint);
          }
          Attempt result = new Attempt(nodes.calls(), response, failure);
          progress.end(SingleCall.mayBeTaken(result));
          return result;
        });
  }

  /**
   * Records a failed attempt. Returns the failure of the whole call, or nothing if another attempt
   * is to follow.
   */
  private Optional<ParleyException> note(Endpoint endpoint, Attempt result) {
    if (kind != Kind.READ && doubt == null && SingleCall.mayBeTaken(result)) {
      doubt = new UnconfirmedException(endpoint.node(), result.reason());
    }
    RefusedException refusal = result.refusal();
    boolean isFinal = result.isFinal();
    if (refusal != null) {
      lastRefusal = refusal;
    }
    if (!isFinal && hasTime()) {
      return Optional.empty();
    }
    if (doubt != null) {
      if (lastRefusal != null) {
        doubt.addSuppressed(lastRefusal);
      }
      return Optional.of(doubt);
    }
    return Optional.of(isFinal && refusal != null ? refusal : late(result));
  }

  private UnavailableException late(Attempt last) {
    return Endpoints.unavailable(
        kind != Kind.READ
            ? "no node has taken the write in time"
            : "no node has had the view ready in time",
        nodes.endpoints(),
        lastRefusal == null ? last.reason() : lastRefusal);
  }

  private boolean hasTime() {
    return nodes.hasTime(end);
  }
}
