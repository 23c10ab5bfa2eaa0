package io.parley.client.internal.http;

import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.net.ssl.SSLSession;

/**
 * Sends batches to a node on the same application server through its EJB, without HTTP.
 * Thread-safe.
 *
 * <p>The client first asks an address over HTTP for its origin, which is the node's id and
 * incarnation. The EJB takes only batches that name its own origin. So both ways lead to the same
 * node, and a retry on either way meets the same lanes and keys.
 */
final class LocalTransport {
  private static final String NAME = "java:global/parley/LocalBatches";

  /** How often an address is checked again: Parley may be deployed after the application. */
  private static final Duration RECHECK = Duration.ofSeconds(10);

  /** The HTTP header for each part of the EJB's call and answer. */
  private static final Map<String, String> CALL_HEADERS =
      Map.of(
          "authorization",
          "Authorization",
          "lane",
          Lane.HEADER,
          "deadline",
          NodeClocks.DEADLINE,
          "time",
          NodeClocks.TIME,
          "failover",
          Attempts.FAILOVER,
          "target",
          Route.TARGET,
          "nodes",
          Levels.HEADER,
          "prefer",
          "Prefer");

  private static final Map<String, String> RESPONSE_HEADERS =
      Map.of(
          "mediaType",
          "Content-Type",
          "cursor",
          Versions.HEADER,
          "nodes",
          Levels.HEADER,
          "time",
          NodeClocks.TIME,
          "servedBy",
          Route.SERVED_BY);

  private final Executor threads;
  private final BiFunction<URI, Duration, CompletableFuture<HttpResponse<byte[]>>> status;

  /**
   * The origin at each address for which the EJB is tried. An address is removed when the EJB fails
   * or declines a batch, and is checked again later.
   */
  private final Map<URI, String> origins = new ConcurrentHashMap<>();

  private final AtomicLong nextCheck = new AtomicLong(System.nanoTime());

  /**
   * @param status asks a node for its status over HTTP
   */
  LocalTransport(
      Executor threads, BiFunction<URI, Duration, CompletableFuture<HttpResponse<byte[]>>> status) {
    this.threads = threads;
    this.status = status;
  }

  /**
   * Whether to try the EJB for this address. It never waits: an unknown address is checked in the
   * background.
   */
  boolean serves(URI node) {
    if (origins.containsKey(node)) {
      return true;
    }
    long due = nextCheck.get();
    long now = System.nanoTime();
    if (now - due >= 0 && nextCheck.compareAndSet(due, now + RECHECK.toNanos())) {
      threads.execute(() -> check(node));
    }
    return false;
  }

  private void check(URI node) {
    if (bean().isPresent()) {
      var _ =
          status
              .apply(node, RECHECK)
              .thenAccept(answer -> origins.put(node, Calls.object(answer).text("origin")));
    }
  }

  /** Looked up for each call, so that a redeployment leaves no stale reference. */
  @SuppressWarnings("BanJNDI") // The name is a constant, and local.
  private static Optional<Object> bean() {
    try {
      return Optional.of(InitialContext.doLookup(NAME));
    } catch (NamingException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /** The answer to a batch; empty if nothing was done, and it has to go over HTTP. */
  CompletableFuture<Optional<HttpResponse<byte[]>>> send(
      URI node, HttpRequest request, byte[] body) {
    Map<String, String> call = new HashMap<>();
    call.put("origin", origins.getOrDefault(node, ""));
    call.put("atomic", "false");
    call.put("body", new String(body, StandardCharsets.UTF_8));
    CALL_HEADERS.forEach(
        (part, header) ->
            request.headers().firstValue(header).ifPresent(value -> call.put(part, value)));
    return CompletableFuture.supplyAsync(
        () -> {
          Map<String, String> answer = Map.of();
          try {
            answer = bean().map(bean -> write(bean, call)).orElse(answer);
          } finally {
            if (answer.isEmpty()) {
              origins.remove(node);
            }
          }
          return answer.isEmpty()
              ? Optional.empty()
              : Optional.of(LocalResponse.of(request, answer));
        },
        threads);
  }

  /** By reflection, because the applications share no interface. */
  @SuppressWarnings("unchecked")
  private static Map<String, String> write(Object bean, Map<String, String> call) {
    try {
      return (Map<String, String>) bean.getClass().getMethod("write", Map.class).invoke(bean, call);
    } catch (NoSuchMethodException | IllegalAccessException e) {
      return Map.of();
    } catch (InvocationTargetException e) {
      throw new CompletionException(e.getCause());
    }
  }

  /** The EJB's answer in the form that the rest of the client reads. */
  private record LocalResponse(
      HttpRequest request, int statusCode, HttpHeaders headers, byte[] body)
      implements HttpResponse<byte[]> {
    static LocalResponse of(HttpRequest request, Map<String, String> answer) {
      Function<String, String> part = name -> Objects.requireNonNull(answer.get(name), name);
      Map<String, List<String>> headers = new HashMap<>();
      RESPONSE_HEADERS.forEach(
          (name, header) -> headers.put(header, Stream.ofNullable(answer.get(name)).toList()));
      return new LocalResponse(
          request,
          Integer.parseInt(part.apply("status")),
          HttpHeaders.of(headers, (name, value) -> true),
          part.apply("body").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<HttpResponse<byte[]>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public HttpClient.Version version() {
      return HttpClient.Version.HTTP_1_1;
    }
  }
}
