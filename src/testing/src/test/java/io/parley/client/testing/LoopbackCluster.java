package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Two nodes in memory behind a real port, for programs that bring their own HTTP client. */
@NullMarked
public final class LoopbackCluster implements AutoCloseable {
  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));
  private final Map<String, Queue<HttpHandler>> scripted = new ConcurrentHashMap<>();
  private final HttpServer server;
  private volatile HttpHandler unscripted = this::serve;

  /** Serves one request at a time. */
  public LoopbackCluster() throws IOException {
    this(Runnable::run);
  }

  public LoopbackCluster(Executor threads) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  public String url(String node) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + node;
  }

  public void advance(Duration time) {
    nodes.advance(time);
  }

  public void split() {
    nodes.split(List.of(Set.of("n1")));
  }

  public void heal() {
    nodes.split(List.of());
  }

  /**
   * Replaces the next responses for a path below the API. A handler that sends none breaks the
   * connection.
   */
  public void next(String path, HttpHandler... handlers) {
    scripted.put(path, new ConcurrentLinkedQueue<>(List.of(handlers)));
  }

  /** Replaces all other responses. */
  public void otherwise(HttpHandler handler) {
    unscripted = handler;
  }

  /** Responds with JSON, which is given with single quotes. */
  public static HttpHandler json(int status, String body) {
    return exchange -> {
      if (body.contains("urn:parley:problem:")) {
        exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
      }
      send(exchange, status, body.replace('\'', '"').getBytes(UTF_8));
    };
  }

  public static HttpHandler problem(int status, String type, String detail) {
    return json(status, "{'type':'urn:parley:problem:%s','detail':'%s'}".formatted(type, detail));
  }

  public static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.getRequestBody().readAllBytes();
    // Saves the 40 ms of a delayed acknowledgement.
    exchange.getResponseHeaders().add("Connection", "close");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  /** Commits the lines of a batch at n1. They are given with single quotes. */
  public void batch(String lines) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(MemoryNodes.address("n1") + "/parley/api/v1/batch?atomic=true"))
            .header("Content-Type", "application/x-ndjson")
            .POST(BodyPublishers.noBody())
            .build();
    Reply reply = nodes.serve(new Call(request, lines.replace('\'', '"').getBytes(UTF_8)));
    assertEquals(200, reply.statusCode(), () -> new String(reply.body(), UTF_8));
  }

  /** Serves a request as usual. */
  public void serve(HttpExchange exchange) throws IOException {
    Reply reply = call(exchange);
    for (String name :
        List.of("Content-Type", "Parley-Key", "ETag", "Parley-Timestamp", "Parley-Expires")) {
      reply
          .headers()
          .firstValue(name)
          .ifPresent(one -> exchange.getResponseHeaders().set(name, one));
    }
    send(exchange, reply.statusCode(), reply.body());
  }

  /** Serves a request, but loses the response. */
  public void swallow(HttpExchange exchange) throws IOException {
    call(exchange);
  }

  private Reply call(HttpExchange exchange) throws IOException {
    String[] parts = exchange.getRequestURI().toString().split("/", 3);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(MemoryNodes.address(parts[1]) + "/" + parts[2]))
            .method(exchange.getRequestMethod(), BodyPublishers.noBody());
    for (String name : List.of("Content-Type", "Parley-Nodes", "Idempotency-Key", "Parley-Lane")) {
      Optional.ofNullable(exchange.getRequestHeaders().getFirst(name))
          .ifPresent(value -> request.header(name, value));
    }
    return nodes.serve(new Call(request.build(), exchange.getRequestBody().readAllBytes()));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath().replaceFirst(".*/api/v1", "");
      HttpHandler script = scripted.getOrDefault(path, new ArrayDeque<>()).poll();
      if (script == null) {
        unscripted.handle(exchange);
      } else {
        script.handle(exchange);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    nodes.close();
  }
}
