package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.it.support.JsonText;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback that keeps registers, and takes every append. */
final class MockParley implements AutoCloseable {
  /** The lines of all batches, or the CloudEvents. */
  final List<JsonObject> appended = new CopyOnWriteArrayList<>();

  private final Map<String, byte[]> registers = new ConcurrentHashMap<>();
  private final HttpServer server;

  /** The status with which it refuses appends; or 0. */
  volatile int refusal;

  MockParley() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] body = exchange.getRequestBody().readAllBytes();
      exchange.getResponseHeaders().set("Parley-Served-By", "n1");
      if (exchange.getRequestMethod().equals("GET")) {
        byte[] value = registers.get(path);
        exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
        exchange.sendResponseHeaders(value == null ? 404 : 200, 0);
        exchange.getResponseBody().write(value == null ? new byte[0] : value);
        return;
      }
      if (exchange.getRequestMethod().equals("PUT")) {
        registers.put(path, body);
      } else if (refusal != 0) {
        exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
        exchange.sendResponseHeaders(refusal, 0);
        exchange.getResponseBody().write("{}".getBytes(UTF_8));
        return;
      } else {
        JsonObject batch = JsonText.object("{\"all\":" + new String(body, UTF_8) + "}");
        appended.addAll(batch.getJsonArray("all").getValuesAs(JsonObject.class));
      }
      exchange.sendResponseHeaders(204, -1);
    }
  }

  /** Writes the settings of a copy of the topic {@code in}, and a view beside them. */
  Path settingsIn(Path folder) throws IOException {
    Files.writeString(
        folder.resolve("view.json"),
        """
        {"streams": "any", "time": "/t", "period": "month", "values": {"n": {"sum": "/n"}}}
        """);
    String text =
        """
        bootstrap.servers=unused:1
        application.id=app
        parley.url=http://127.0.0.1:%s
        parley.topics=in
        parley.stream=usage
        """;
    return Files.writeString(
        folder.resolve("settings"), text.formatted(server.getAddress().getPort()));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
