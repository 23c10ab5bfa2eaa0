package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@link SampleLog}s in a folder as a node does, with one log on each page of the list.
 */
@NullMarked
public final class MockNode implements AutoCloseable {
  static final String LIST = "/parley/api/v1/tlog";

  final Queue<String> requests = new ConcurrentLinkedQueue<>();
  volatile Path folder;
  volatile @Nullable String authorization;
  volatile boolean gzip;
  volatile int missingTile = 404;

  private final Map<String, Queue<HttpHandler>> scripted = new ConcurrentHashMap<>();
  private final HttpServer server;

  public MockNode(Path folder) throws IOException {
    this(folder, HttpServer.create());
  }

  MockNode(Path folder, HttpServer server) throws IOException {
    this.folder = folder;
    this.server = server;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  public String url() {
    return (server instanceof HttpsServer ? "https" : "http")
        + "://127.0.0.1:"
        + server.getAddress().getPort();
  }

  /** Replaces the next responses for a path below the list. */
  void next(String path, HttpHandler... handlers) {
    scripted.put(LIST + path, new ConcurrentLinkedQueue<>(List.of(handlers)));
  }

  static HttpHandler response(int status, String body, String... header) {
    return exchange -> {
      if (header.length > 0) {
        exchange.getResponseHeaders().add(header[0], header[1]);
      }
      send(exchange, status, body.getBytes(UTF_8));
    };
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      requests.add(path);
      HttpHandler script = scripted.getOrDefault(path, new ArrayDeque<>()).poll();
      Path file = folder.resolve(path.replace(LIST, "").replaceFirst("^/+", ""));
      if (script != null) {
        script.handle(exchange);
      } else if (!Objects.equals(
          authorization, exchange.getRequestHeaders().getFirst("Authorization"))) {
        response(401, "{\"detail\":\"Log in\"}", "WWW-Authenticate", "Basic realm=\"parley\"")
            .handle(exchange);
      } else if (path.equals(LIST)) {
        response(200, page(exchange.getRequestURI().getQuery())).handle(exchange);
      } else if (!Files.isRegularFile(file)) {
        response(path.contains("/tile/") ? missingTile : 404, "<html>").handle(exchange);
      } else if (gzip) {
        exchange.getResponseHeaders().add("Content-Encoding", "gzip");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = new GZIPOutputStream(exchange.getResponseBody())) {
          Files.copy(file, out);
        }
      } else {
        send(exchange, 200, Files.readAllBytes(file));
      }
    }
  }

  private String page(@Nullable String query) throws IOException {
    String after = query == null ? "" : query.substring("after=".length());
    try (Stream<Path> logs = Files.list(folder)) {
      return logs.map(log -> log.getFileName().toString())
          .filter(origin -> origin.compareTo(after) > 0)
          .sorted()
          .findFirst()
          .map(
              origin ->
                  "{\"items\":[{\"origin\":\"%s\",\"unsigned\":2}],\"next\":\"%s\"}"
                      .formatted(origin, origin))
          .orElse("{\"items\":[],\"next\":null}");
    }
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
