package io.parley.it.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Receives webhooks on loopback, with a path for each test. Thread-safe. */
@NullMarked
public final class Receiver {
  /**
   * What was received.
   *
   * @param headers by lower-case name
   * @param status what the receiver responded with
   */
  public record Request(Map<String, String> headers, String body, int status) {}

  /** One test's path. It responds with 204 at first. */
  public static final class Hook {
    private final String url;
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private volatile int status = 204;

    private Hook(String url) {
      this.url = url;
    }

    public String url() {
      return url;
    }

    public void respondWith(int status) {
      this.status = status;
    }

    /** All requests so far in the order of their arrival, whatever the response was. */
    public List<Request> requests() {
      return List.copyOf(requests);
    }

    /** The requests that got a status of 2xx. */
    public List<Request> accepted() {
      return requests.stream().filter(request -> request.status() / 100 == 2).toList();
    }
  }

  private final int port;
  private final Map<String, Hook> hooks = new ConcurrentHashMap<>();
  private @Nullable HttpServer server;

  Receiver(int port) {
    this.port = port;
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  Hook hook() {
    String path = "/" + UUID.randomUUID();
    Hook hook = new Hook(url() + path);
    hooks.put(path, hook);
    return hook;
  }

  /** Listens, unless it does already. */
  public synchronized void start() {
    if (server == null) {
      try {
        server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      server.createContext("/", this::receive);
      server.start();
    }
  }

  /** Closes the port and every connection at once. The hooks keep their requests. */
  public synchronized void kill() {
    if (server != null) {
      server.stop(0);
      server = null;
    }
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      Hook hook = hooks.get(exchange.getRequestURI().getPath());
      int status = hook == null ? 404 : hook.status;
      if (hook != null) {
        Map<String, String> headers = new HashMap<>();
        exchange
            .getRequestHeaders()
            .forEach((name, all) -> headers.put(name.toLowerCase(Locale.ROOT), all.get(0)));
        hook.requests.add(new Request(Map.copyOf(headers), body, status));
      }
      exchange.sendResponseHeaders(status, -1);
    }
  }
}
