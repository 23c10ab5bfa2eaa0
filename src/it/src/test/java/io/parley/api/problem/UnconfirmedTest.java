package io.parley.api.problem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.released.ReleasedClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What real clients do when the first attempt of a write gets one of Parley's problems. */
class UnconfirmedTest {
  private static final String WRITTEN =
      """
    {"items":[{"status":201,"body":{"origin":"n1~0000000000000001","sequence":0,\
    "timestamp":"2026-01-01T00:00:00.000000Z","name":"c","value":"1"}}]}""";

  /** The key and body of each attempt. */
  private final List<String> attempts = new CopyOnWriteArrayList<>();

  private HttpServer server;

  private URI failOnce(ProblemKind kind) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> respond(exchange, Problem.of(kind, "why")));
    server.start();
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void respond(HttpExchange exchange, Problem problem) throws IOException {
    boolean write = exchange.getRequestMethod().equals("POST");
    if (write) {
      attempts.add(
          exchange.getRequestHeaders().getFirst("Idempotency-Key")
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    }
    boolean fails = write && attempts.size() == 1;
    byte[] body =
        fails ? problem.body("/") : (write ? WRITTEN : "{\"ready\":true}").getBytes(UTF_8);
    exchange
        .getResponseHeaders()
        .set("Content-Type", fails ? Problem.MEDIA_TYPE : "application/json");
    if (fails && problem.retryAfter()) {
      exchange.getResponseHeaders().set("Retry-After", Problem.RETRY_AFTER);
    }
    exchange.sendResponseHeaders(fails ? problem.status() : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({"UNCONFIRMED, 1", "REPLICATION, 2"})
  void apacheHttpClientRepeatsOnlyWhatWasNotWritten(ProblemKind kind, int sent) throws IOException {
    try (CloseableHttpClient client = HttpClients.createDefault()) {
      client.execute(new HttpPost(failOnce(kind)), response -> response.getCode());
    }
    assertEquals(sent, attempts.size());
  }

  @Test
  void theReleasedClientReportsAnUnconfirmedIncrement() throws Exception {
    try (ReleasedClient client = new ReleasedClient(failOnce(ProblemKind.UNCONFIRMED), "a", "b")) {
      RuntimeException e = assertThrows(RuntimeException.class, () -> client.increment("c"));
      assertEquals("UnconfirmedException", e.getClass().getSimpleName());
    }
    assertEquals(1, attempts.size());
  }

  @Test
  void theReleasedClientRepeatsARefusedIncrement() throws Exception {
    try (ReleasedClient client = new ReleasedClient(failOnce(ProblemKind.REPLICATION), "a", "b")) {
      client.increment("c");
    }
    assertEquals(2, attempts.size());
  }

  @Test
  void theReleasedClientRepeatsAnUnconfirmedAppendWithItsKey() throws Exception {
    try (ReleasedClient client = new ReleasedClient(failOnce(ProblemKind.UNCONFIRMED), "a", "b")) {
      client.append("once");
    }
    assertEquals(List.of(attempts.get(0), attempts.get(0)), attempts);
  }
}
