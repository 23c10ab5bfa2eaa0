package io.parley.it.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Serves the page's sources, with API responses that no healthy node would give. */
@NullMarked
final class StubNode implements AutoCloseable {
  private static final Map<String, String> TYPES =
      Map.of("css", "text/css", "html", "text/html", "js", "text/javascript");

  /**
   * By the last segment of the path. Problems, which begin with a type, and other requests get 503.
   */
  final Map<String, String> responses = new ConcurrentHashMap<>();

  /** A request whose address contains one of these gets 410. */
  final Set<String> gone = ConcurrentHashMap.newKeySet();

  /** A response that is given once. */
  private record Reply(int status, String body) {}

  /** By method, path and query, in the order of their use. They go before {@link #responses}. */
  private final Map<String, Queue<Reply>> replies = new ConcurrentHashMap<>();

  /** The method, path and query of each request to the API. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final HttpServer server;

  private final Path sources;

  StubNode() throws IOException {
    this(Path.of("src/war/src/main/webapp"));
  }

  /** Serves the page in this folder. */
  StubNode(Path sources) throws IOException {
    this(sources, 0);
  }

  StubNode(Path sources, int port) throws IOException {
    this.sources = sources;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/", this::serve);
    reset();
    server.start();
  }

  /** Leaves only an empty document, into which tests import the page's modules. */
  void reset() {
    responses.clear();
    gone.clear();
    replies.clear();
    requests.clear();
    responses.put("blank.html", "<!DOCTYPE html>");
  }

  void replyOnce(String request, int status, String body) {
    replies
        .computeIfAbsent(request, first -> new ConcurrentLinkedQueue<>())
        .add(new Reply(status, body));
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    Path file = sources.resolve(path.substring(1)).normalize();
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    if (path.startsWith("/api/")) {
      requests.add(request);
    }
    Reply reply = Optional.ofNullable(replies.get(request)).map(Queue::poll).orElse(null);
    if (reply != null) {
      send(exchange, reply);
      return;
    }
    String text =
        file.startsWith(sources) && Files.isRegularFile(file)
            ? Files.readString(file)
            : responses.get(file.getFileName().toString());
    boolean isGone = gone.stream().anyMatch(exchange.getRequestURI().toString()::contains);
    send(
        exchange,
        new Reply(
            isGone ? 410 : text == null || text.startsWith("{\"type\"") ? 503 : 200,
            text == null ? "{\"detail\":\"Not signed yet; retry later\"}" : text));
  }

  private static void send(HttpExchange exchange, Reply reply) throws IOException {
    String path = exchange.getRequestURI().getPath();
    byte[] body = reply.body().getBytes(UTF_8);
    try (exchange) {
      exchange
          .getResponseHeaders()
          .set("Content-Type", TYPES.getOrDefault(path.replaceAll(".*\\.", ""), "text/plain"));
      exchange.sendResponseHeaders(reply.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
