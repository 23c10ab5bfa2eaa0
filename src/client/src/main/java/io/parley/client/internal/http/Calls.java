package io.parley.client.internal.http;

import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.text.internal.LongUrls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends requests to single nodes, and classifies their responses. It makes one attempt for each
 * request; retries and failover are up to its callers. Thread-safe.
 *
 * <p>The classification answers two questions about a failed request: whether a retry may succeed
 * ({@link #isTemporary}), and whether a write may have taken effect nevertheless ({@link
 * #isDoubtful}, {@link #neverArrived}, {@link #isStoppedBeforeParley}).
 *
 * <p>A request <b>in the session</b> carries the {@link SessionCursor}, so that a node refuses it
 * if it lacks writes that this client has already seen. A read may demand further versions, which
 * another process has seen. They are untrusted, and never become part of the session.
 */
public final class Calls {
  static final String UNCONFIRMED = "urn:parley:problem:unconfirmed";
  public static final String BEHIND = "urn:parley:problem:behind";
  public static final String CURSOR_EXPIRED = "urn:parley:problem:cursor-expired";
  public static final String WRONG_NODE = "urn:parley:problem:wrong-node";
  public static final String UNKNOWN_NAME = "urn:parley:problem:unknown-name";

  public static final int FORBIDDEN = 403;
  public static final int CONFLICT = 409;
  public static final int GONE = 410;
  public static final int LIMIT_REACHED = 507;

  /** The pause before the nodes are tried again, after all have failed. */
  public static final Duration PAUSE = Duration.ofMillis(100);

  private static final String LOST = Versions.HEADER + ": no node has";
  private static final String PARLEY_PROBLEM = "urn:parley:problem:";
  private static final String PROBLEM = "application/problem+json";
  private static final int INTERNAL = 500;
  private static final int OVERLOADED = 503;
  private static final int TIMEOUT = 408;
  private static final int TOO_MANY = 429;

  private final Threads threads;
  private final Exchanges exchanges;
  private final Directory directory = new Directory();
  private final Lanes lanes = new Lanes();
  private final NodeClocks clocks = new NodeClocks();
  private final LocalTransport local;
  private final Supplier<String> authorization;
  private final Failures failures;
  private final SessionCursor session = new SessionCursor();

  public Calls(
      Function<Executor, HttpClient> client, Supplier<String> authorization, Failures failures) {
    this(client, authorization, failures, Threads::daemon);
  }

  public Calls(
      Function<Executor, HttpClient> client,
      Supplier<String> authorization,
      Failures failures,
      ThreadFactory factory) {
    this.threads = new Threads(factory);
    this.local = new LocalTransport(threads, (node, timeout) -> status(node, "", timeout));
    this.exchanges = new Exchanges(client, threads);
    this.authorization = authorization;
    this.failures = failures;
  }

  /** Runs the client's own work. */
  public Threads threads() {
    return threads;
  }

  public Failures failures() {
    return failures;
  }

  public Directory directory() {
    return directory;
  }

  public Lanes lanes() {
    return lanes;
  }

  public NodeClocks clocks() {
    return clocks;
  }

  /** Completes after a pause. */
  public CompletableFuture<Void> after(Duration pause) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    threads.schedule(pause, () -> over.complete(null));
    return over;
  }

  /** Completes after a pause, but only if the request is still open then. */
  public CompletableFuture<Void> ifOpenAfter(Duration pause, CompletableFuture<?> request) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Threads.Timer timer = threads.schedule(pause, () -> over.complete(null));
    var _ = request.whenComplete((_, _) -> timer.cancel());
    return over;
  }

  /** Lets the client's threads and connections end as soon as no call needs them. */
  public void close() {
    exchanges.close();
    threads.close();
  }

  /** Nothing was sent, because the application gave no usable token. */
  private static final class NoTokenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoTokenException(RuntimeException cause) {
      super("the application gave no token that can be sent", cause);
    }
  }

  /**
   * Sends a batch of writes, through the {@link LocalTransport} if the node runs in this server.
   */
  public CompletableFuture<HttpResponse<byte[]>> batch(
      Route.Target target, BatchRequest batch, ReplicationLevel level, Duration timeout) {
    URI node = target.address();
    byte[] body = batch.body();
    HttpRequest.Builder request =
        only(target.name(), request(node, "batch?atomic=" + batch.isAtomic(), timeout))
            .header("Content-Type", "application/x-ndjson")
            .POST(new CountedBody(BodyPublishers.ofByteArray(body)));
    askFor(level, batch::timeLeft, request);
    batch.headers().forEach(request::header);
    // LocalTransport has no atomic batches.
    return authorised(
        request,
        ready ->
            !batch.isAtomic() && local.serves(node)
                ? within(timeout, local.send(node, ready, body))
                    .thenCompose(
                        answer ->
                            answer
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(() -> within(timeout, send(ready))))
                : within(timeout, send(ready)));
  }

  /** Lets only this node or origin take the request; any node if the name is empty. */
  private static HttpRequest.Builder only(String target, HttpRequest.Builder request) {
    return target.isEmpty() ? request : request.header(Route.TARGET, target);
  }

  /** Adds the headers that make the node wait for its peers, if the level needs any. */
  private static void askFor(
      ReplicationLevel level, Supplier<Duration> left, HttpRequest.Builder request) {
    if (Levels.needsPeers(level)) {
      request
          .header(Levels.HEADER, level.nodes())
          .header("Prefer", Levels.preference(level, left.get()));
    }
  }

  /**
   * Reads in the session: by GET, or by POST if the body is not empty. The body is a cursor of the
   * feed or a JSON object.
   *
   * @param after what the node must have besides the session's versions. The read fails with a
   *     {@link RefusedException} if no node has that any more
   */
  public CompletableFuture<HttpResponse<byte[]>> read(
      URI node, String path, String body, Versions after, Duration forHeaders, Duration forAll) {
    HttpRequest.Builder request = request(node, path, forAll);
    if (!body.isEmpty()) {
      String mediaType = body.startsWith("{") ? "application/json" : "text/plain";
      request.header("Content-Type", mediaType).POST(BodyPublishers.ofString(body));
    }
    CompletableFuture<HttpResponse<byte[]>> read =
        authorised(
            inSession(request, after),
            ready -> forHeaders.compareTo(forAll) < 0 ? download(ready, forHeaders) : send(ready));
    return failIfLost(node, after, forAll, within(forAll, read));
  }

  /**
   * Sends a request whose headers must arrive in time. {@link HttpRequest#timeout} cannot say that,
   * because it covers the body too from JDK 26 on.
   */
  private CompletableFuture<HttpResponse<byte[]>> download(
      HttpRequest request, Duration forHeaders) {
    CompletableFuture<Void> headers = new CompletableFuture<>();
    CompletableFuture<HttpResponse<byte[]>> response =
        exchanges.send(
            request,
            _ -> {
              headers.complete(null);
              return BodySubscribers.ofByteArray();
            });
    var _ =
        ifOpenAfter(forHeaders, CompletableFuture.anyOf(headers, response))
            .thenRun(() -> response.completeExceptionally(timedOut()));
    return response;
  }

  /** As the other {@code read}, with any method and body. */
  public CompletableFuture<HttpResponse<byte[]>> read(
      URI node, Request call, Versions after, Duration timeout) {
    HttpRequest.Builder request = inSession(request(node, call, timeout), after);
    return failIfLost(node, after, timeout, within(timeout, send(request)));
  }

  /** As {@code read}, but gives a successful response's body to {@code body}. */
  public CompletableFuture<HttpResponse<byte[]>> stream(
      URI node, String path, Versions after, BodySubscriber<byte[]> body, Duration forHeaders) {
    CompletableFuture<HttpResponse<byte[]>> read =
        stream(
            inSession(HttpRequest.newBuilder(Addresses.url(node, path)), after),
            response -> response.statusCode() == 200 ? body : BodySubscribers.ofByteArray());
    return failIfLost(node, after, forHeaders, within(forHeaders, read));
  }

  /**
   * Fails a read if no node has the given versions any more, so that it does not wait for them. The
   * lost writes may be the session's instead, so the node is asked again about these alone.
   */
  private CompletableFuture<HttpResponse<byte[]>> failIfLost(
      URI node, Versions after, Duration timeout, CompletableFuture<HttpResponse<byte[]>> read) {
    if (after.isEmpty()) {
      return read;
    }
    long end = System.nanoTime() + timeout.toNanos();
    return read.thenCompose(
        response -> {
          Duration left = Duration.ofNanos(end - System.nanoTime());
          if (loss(response).isEmpty() || !left.isPositive()) {
            return read;
          }
          return within(left, send(demanding(after, request(node, "status", left))))
              .thenCompose(
                  status ->
                      loss(status)
                          .map(CompletableFuture::<HttpResponse<byte[]>>failedFuture)
                          .orElse(read));
        });
  }

  /** The refusal of a request that demands writes which no node has any more. */
  private Optional<RefusedException> loss(HttpResponse<byte[]> response) {
    return refusal(response)
        .filter(refusal -> refusal.type().equals(BEHIND) && refusal.detail().startsWith(LOST));
  }

  /** Appends entries with identities at whichever node responds, even one behind this session. */
  public CompletableFuture<HttpResponse<byte[]>> identified(
      URI node, Request call, ReplicationLevel level, Duration timeout) {
    HttpRequest.Builder request = request(node, call, timeout);
    askFor(level, () -> timeout, request);
    return within(timeout, send(request));
  }

  /**
   * Writes to a node that has what this application has seen.
   *
   * @param headers those by which the node recognizes a retry
   */
  public CompletableFuture<HttpResponse<byte[]>> call(
      Route.Target target,
      Request call,
      Map<String, String> headers,
      ReplicationLevel level,
      Duration timeout) {
    HttpRequest.Builder request =
        request(target.address(), call, timeout).header(Route.TARGET, target.name());
    headers.forEach(request::header);
    askFor(level, () -> timeout, request);
    return within(timeout, send(inSession(request, Versions.NONE)));
  }

  /** Sends a request that is safe to repeat to one node, even if that is behind this session. */
  public CompletableFuture<HttpResponse<byte[]>> direct(
      Route.Target target, Request call, Duration timeout) {
    return within(timeout, send(only(target.name(), request(target.address(), call, timeout))));
  }

  /** As the other {@code direct}, for a write that waits for the node's peers. */
  public CompletableFuture<HttpResponse<byte[]>> direct(
      Route.Target target, Request call, ReplicationLevel level, Duration timeout) {
    HttpRequest.Builder request = only(target.name(), request(target.address(), call, timeout));
    askFor(level, () -> timeout, request);
    return within(timeout, send(request));
  }

  private HttpRequest.Builder inSession(HttpRequest.Builder request, Versions after) {
    return demanding(session.demanded().merge(after), request);
  }

  private static HttpRequest.Builder demanding(Versions versions, HttpRequest.Builder request) {
    return versions.isEmpty() ? request : request.header(Versions.HEADER, versions.header());
  }

  /**
   * Fails a request, and so aborts it, unless its whole response arrives in time. Java's own
   * timeout may end with the headers.
   */
  <T> CompletableFuture<T> within(Duration timeout, CompletableFuture<T> request) {
    var _ = ifOpenAfter(timeout, request).thenRun(() -> request.completeExceptionally(timedOut()));
    return request;
  }

  private static HttpTimeoutException timedOut() {
    return new HttpTimeoutException("request timed out");
  }

  /** Asks a node for its status, even if the node is behind this session. */
  CompletableFuture<HttpResponse<byte[]>> status(URI node, String target, Duration timeout) {
    return within(timeout, send(only(target, request(node, "status", timeout))));
  }

  /** Records an answer's cursor and time. Call this before the application gets the answer. */
  public void recordCursor(HttpResponse<byte[]> answer) {
    clocks.record(answer);
    session.record(Versions.of(answer.headers()), Route.servedBy(answer).orElse(""));
  }

  /** Whether requests in the session demand these versions anyway. */
  public boolean hasSeen(Versions versions) {
    return versions.isEmpty() || session.demanded().covers(versions);
  }

  /** A cursor for another process, which covers the session and the given versions. */
  public String cursor(Versions given) {
    return session.ranked(given).cursor();
  }

  /** Gives the lines of a stream to {@code lines}; ends when the stream does. */
  public CompletableFuture<HttpResponse<byte[]>> events(
      URI node, String path, Flow.Subscriber<String> lines) {
    return stream(
        HttpRequest.newBuilder(Addresses.url(node, path)),
        answer ->
            answer.statusCode() == 200
                ? BodySubscribers.mapping(
                    BodySubscribers.fromLineSubscriber(lines), end -> new byte[0])
                : BodySubscribers.ofByteArray());
  }

  /** Until a node responds again, demands only those of its writes that these others have. */
  public void limitSession(String node, List<Route> others) {
    session.limit(
        node, others.stream().map(Route::versions).reduce(Versions.NONE, Versions::merge));
  }

  /** Resets the session cursor, because no reachable node has caught up with it. */
  public void resetSession() {
    session.forget();
  }

  private HttpRequest.Builder request(URI node, Request call, Duration timeout) {
    return request(node, call.path(), timeout)
        .header("Content-Type", call.mediaType())
        .method(
            call.method(),
            call.method().equals("GET") ? call.body() : new CountedBody(call.body()));
  }

  private HttpRequest.Builder request(URI node, String path, Duration timeout) {
    return HttpRequest.newBuilder(Addresses.url(node, path)).timeout(timeout);
  }

  private CompletableFuture<HttpResponse<byte[]>> send(HttpRequest.Builder request) {
    return authorised(request, this::send);
  }

  private CompletableFuture<HttpResponse<byte[]>> send(HttpRequest request) {
    return exchanges.send(request, BodyHandlers.ofByteArray());
  }

  private CompletableFuture<HttpResponse<byte[]>> stream(
      HttpRequest.Builder request, BodyHandler<byte[]> handler) {
    return authorised(request, ready -> exchanges.stream(ready, handler));
  }

  private CompletableFuture<HttpResponse<byte[]>> authorised(
      HttpRequest.Builder request,
      Function<HttpRequest, CompletableFuture<HttpResponse<byte[]>>> sender) {
    HttpRequest ready;
    try {
      ready = request.header("Authorization", authorization.get()).build();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(new NoTokenException(e));
    }
    return sender.apply(ready);
  }

  /** The body of an answer that is JSON. */
  public static String json(HttpResponse<byte[]> answer) {
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  /** The body of an answer that is a JSON object. */
  public static JsonObject object(HttpResponse<byte[]> answer) {
    return Json.members(json(answer));
  }

  /** Whether a request that failed cannot have reached the node, or was refused there. */
  public static boolean neverArrived(Throwable failure) {
    Throwable cause = cause(failure);
    return cause instanceof ConnectException
        || cause instanceof HttpConnectTimeoutException
        || cause instanceof SSLHandshakeException
        || cause instanceof NoTokenException
        || cause instanceof RefusedException;
  }

  public static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Parley's refusal of a call; empty if the call succeeded or the answer is not from Parley. */
  public Optional<RefusedException> refusal(HttpResponse<byte[]> answer) {
    boolean isProblem =
        answer.headers().firstValue("Content-Type").filter(t -> t.startsWith(PROBLEM)).isPresent();
    if (!isProblem) {
      return LongUrls.explain(answer.statusCode(), answer.uri())
          .or(() -> refusedPath(answer))
          .map(why -> new RefusedException(answer.statusCode(), "about:blank", why));
    }
    try {
      // Gateways send problem documents too, and cannot know what a node has done.
      return Optional.of(refusal(answer.statusCode(), json(answer), answer))
          .filter(
              refusal ->
                  refusal.type().startsWith(PARLEY_PROBLEM) || isStoppedBeforeParley(answer));
    } catch (RuntimeException malformed) {
      return Optional.empty();
    }
  }

  /** Explains the refusal of an encoded name by a server or proxy, which no retry changes. */
  private static Optional<String> refusedPath(HttpResponse<byte[]> answer) {
    String path = answer.uri().getRawPath();
    return answer.statusCode() == 400 && path.contains("%")
        ? Optional.of(
            "A server or proxy has refused the path %s. Let it pass percent-encoded names on"
                .formatted(path))
        : Optional.empty();
  }

  /** Returns the exception for an unsuccessful response, whether it is Parley's or a proxy's. */
  public Exception failure(HttpResponse<byte[]> response) {
    return refusal(response)
        .map(Exception.class::cast)
        .orElseGet(
            () ->
                new IOException(
                    response.uri()
                        + " responded "
                        + response.statusCode()
                        + (response.statusCode() == 200 ? " without Parley's result" : "")));
  }

  /** Whether a node has refused a request that was meant for another. */
  public boolean isWrongNode(HttpResponse<byte[]> response) {
    return refusal(response).filter(refusal -> refusal.type().equals(WRONG_NODE)).isPresent();
  }

  public RefusedException refusal(int status, String problem, HttpResponse<byte[]> response) {
    return failures.refusal(
        status,
        Json.members(problem),
        Addresses.node(response.uri()),
        Route.servedBy(response).map(Route::nodeOf).orElse(""));
  }

  /**
   * Whether a response without Parley's problem document proves that the request did not reach
   * Parley.
   */
  public static boolean isStoppedBeforeParley(HttpResponse<byte[]> answer) {
    // While a server starts it answers 404 or 403. A proxy may send any 5xx, or a
    // timeout, after it has passed the request on.
    return answer.statusCode() / 100 == 4 && answer.statusCode() != TIMEOUT;
  }

  /** Whether the write may have taken effect despite the refusal. */
  public static boolean isDoubtful(RefusedException refusal) {
    return refusal.type().equals(UNCONFIRMED) || refusal.status() == INTERNAL;
  }

  /** Whether a single line may have caused the refusal of the whole batch. */
  public static boolean mayBeDueToOneLine(RefusedException refusal) {
    return List.of(400, 413, 415).contains(refusal.status());
  }

  /** Whether a retry may succeed, later or at another node. */
  public static boolean isTemporary(RefusedException refusal) {
    return refusal.status() == OVERLOADED
        || refusal.status() == TOO_MANY
        || refusal.status() == INTERNAL;
  }
}
