package io.parley.api.body;

import io.parley.api.http.ContentCodings;
import io.parley.api.http.Framing;
import io.parley.api.http.Payara;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.server.IdleConnections;
import io.parley.api.server.Scheduler;
import io.parley.api.server.StreamEnds;
import io.parley.limit.FairShares;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;

/**
 * Buffers bodies that are still arriving when their call begins. This needs no server thread, so a
 * slow client blocks nobody. Buffer memory is bounded. Thread-safe.
 */
@ApplicationScoped
public class BodyBuffers {
  /** An eighth of the heap. The parsed bodies take the same amount again. */
  private static final int HEAP_DIVISOR = 8;

  /** How many of Payara's 200 threads may wait for bodies. */
  private static final int SENDER_THREADS = 180;

  /**
   * Under load, Payara sometimes answers a redispatched call with an empty 200. So on Payara the
   * request thread reads the body, and slow clients hold some of the 200 threads.
   */
  private static final boolean CAN_REDISPATCH = !Payara.IS_SERVER;

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;

  @Inject private Scheduler scheduler;

  @Inject private StreamEnds ends;

  private final FairShares pieces =
      new FairShares(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR / BufferedBody.PIECE);

  private final Set<BufferedBody> receiving = ConcurrentHashMap.newKeySet();

  private final FairShares senders = new FairShares(SENDER_THREADS);

  @PostConstruct
  void start() {
    scheduler.sweep(this::dropSilentClients);
  }

  private void dropSilentClients() {
    receiving.stream().filter(BufferedBody::isSilent).forEach(one -> ends.execute(one::giveUp));
  }

  /**
   * A buffer for a body that is still arriving. Empty if the call can read its body directly, has
   * none, or streams a state.
   */
  public Optional<BufferedBody> of(HttpServletRequest request) throws IOException {
    if (!CAN_REDISPATCH || !node.started()) {
      return Optional.empty();
    }
    long length = request.getContentLengthLong();
    if (!Framing.hasBody(request)
        || (!isStreamed(request) && length > 0 && request.getInputStream().available() >= length)) {
      arrived(request);
      return Optional.empty();
    }
    IdleConnections.forbid(request);
    if (isStreamed(request)) {
      return Optional.empty();
    }
    String caller = RequestContext.of(request).caller().name();
    return Optional.of(
        new BufferedBody(
            request.getInputStream(),
            max(request),
            pieces,
            receiving,
            caller,
            System::nanoTime,
            () -> arrived(request)));
  }

  /**
   * Gives the connection its long idle timeout back once the body is complete, but only for a
   * caller who has logged in. While a body arrives, the short read timeout applies.
   */
  private static void arrived(HttpServletRequest request) {
    if (RequestContext.of(request).isLoggedIn()) {
      IdleConnections.allow(request);
    }
  }

  /**
   * Reserves a slot if the request thread has to wait for its body. Returns a problem if the caller
   * can get no slot.
   */
  public Optional<Problem> crowd(HttpServletRequest request) throws IOException {
    if (CAN_REDISPATCH || !Framing.hasBody(request) || isStreamed(request) || !node.started()) {
      return Optional.empty();
    }
    long length = request.getContentLengthLong();
    if (length > 0 && request.getInputStream().available() >= length) {
      return Optional.empty();
    }
    String caller = RequestContext.of(request).caller().name();
    FairShares.Lease thread = senders.lease(caller);
    if (thread.tryGrow(1)) {
      RequestContext.of(request).onBodyRead(thread::release);
      return Optional.empty();
    }
    String detail =
        "Too many request bodies of user %s are still arriving. Send the body at once, or try again later.";
    return Optional.of(
        Problem.of(ProblemKind.TOO_MANY_REQUESTS, detail.formatted(caller))
            .with(HttpHeaders.RETRY_AFTER, "1"));
  }

  /**
   * Counts the bytes of a body that the request thread reads into memory, until the request ends.
   */
  public IntConsumer blocking(RequestContext context) {
    if (context.route().is(Route.Trait.STREAMED_BODY)) {
      return bytes -> {};
    }
    BlockingBody body = new BlockingBody(context.caller().name(), pieces);
    context.onEnd(body::release);
    return body::arrived;
  }

  /** Has a compressed body decompressed when it is read. The result counts as a body too. */
  public void decompress(HttpServletRequest request, RequestContext context) {
    if (context.route().is(Route.Trait.GZIP_BODY)
        && request.getHeader(ContentCodings.HEADER) != null
        && ContentCodings.isGzip(Collections.list(request.getHeaders(ContentCodings.HEADER)))) {
      IntConsumer memory = blocking(context);
      RequestBody.decodeWith(
          request, (bytes, limit, setting) -> GzipBody.decompress(bytes, limit, setting, memory));
    }
  }

  /** The error for a body that does not fit in the buffers. */
  static ReplicationException full() {
    return new ReplicationException(
        "Requests in progress fill this user's share of the heap. Try again in a moment.");
  }

  private int max(HttpServletRequest request) {
    if (RequestContext.of(request).route().is(Route.Trait.SITE)) {
      return LimitSettings.maxSiteBodyBytes(settings.get());
    }
    return Math.max(
        settings.get().get(LimitSettings.MAX_VALUE),
        settings.get().get(LimitSettings.MAX_LINES_BYTES));
  }

  /** Refuses a body before reading it if its declared length is too large for any call. */
  public Optional<Problem> problem(HttpServletRequest request) {
    long length = request.getContentLengthLong();
    return !node.started() || isStreamed(request) || length <= max(request)
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.TOO_LARGE,
                "body: got %d bytes, want at most %d (%s)"
                    .formatted(length, max(request), LimitSettings.MAX_LINES_BYTES.name())));
  }

  /**
   * Whether this server reads the rest of a refused call's body in the thread of the call, unless
   * the response closes the connection.
   */
  public boolean holdThreads(HttpServletRequest request) {
    return !CAN_REDISPATCH && Framing.hasBody(request);
  }

  /** Discards the rest of an answered call's body without blocking a thread. */
  public void passOver(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!CAN_REDISPATCH || request.isAsyncStarted() || !Framing.hasBody(request)) {
      return;
    }
    ServletInputStream in = request.getInputStream();
    if (in.isFinished()) {
      return;
    }
    // Send the whole response first: the client may wait for it, or be cut off later.
    response.getOutputStream().close();
    RequestBody.passOver(in);
    if (!in.isFinished()) {
      IdleConnections.forbid(request);
      AsyncContext rest = request.startAsync();
      // There is no timeout, because UnwantedBody cuts off a slow client.
      rest.setTimeout(0);
      in.setReadListener(new UnwantedBody(in, rest));
    }
  }

  private static boolean isStreamed(HttpServletRequest request) {
    return RequestContext.of(request).route().is(Route.Trait.STREAMED_BODY);
  }
}
