package io.parley.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The API over HTTP/2 in clear. {@link InstallIT} speaks it with TLS. */
class ApiHttp2IT extends ApiTest {
  private final HttpClient client = HttpClient.newHttpClient();

  @BeforeEach
  void theConnectionIsUpgraded() {
    assertEquals(200, send("GET", "/replica", HttpRequest.BodyPublishers.noBody()).statusCode());
  }

  private CompletableFuture<HttpResponse<String>> start(
      String method, String path, HttpRequest.BodyPublisher body) {
    return client
        .sendAsync(
            HttpRequest.newBuilder(api.uri(path))
                .timeout(Eventually.DEADLINE)
                .header(Admin.HEADER, Admin.authorization())
                .header("Content-Type", "text/plain")
                .method(method, body)
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .thenApply(
            response -> {
              assertEquals(HttpClient.Version.HTTP_2, response.version());
              return response;
            });
  }

  private HttpResponse<String> send(String method, String path, HttpRequest.BodyPublisher body) {
    return start(method, path, body).join();
  }

  @Test
  void oneConnectionCarriesManyWritesAtOnce() {
    long before = entries();
    IntStream.range(0, 32)
        .mapToObj(
            i -> start("POST", "/log/entries", HttpRequest.BodyPublishers.ofString("entry " + i)))
        .toList()
        .forEach(call -> assertEquals(201, call.join().statusCode(), call.join().body()));
    assertEquals(before + 32, entries());
  }

  @Test
  void aBodyWithoutALengthIsReadWholeAndARefusalLeavesTheConnectionUsable() {
    String path = "/registers/streamed-" + RUN;
    String value = "x".repeat(200_000);
    assertEquals(
        200,
        send(
                "PUT",
                path,
                HttpRequest.BodyPublishers.ofInputStream(
                    () -> new ByteArrayInputStream(bytes(value))))
            .statusCode());
    assertEquals(404, send("GET", path + "-not", HttpRequest.BodyPublishers.noBody()).statusCode());
    assertEquals(value, send("GET", path, HttpRequest.BodyPublishers.noBody()).body());
  }
}
