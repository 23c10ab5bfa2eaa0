package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.Admin;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Checks the API over one HTTP/2 connection. */
public record Http2Calls(HttpClient client, String server, String authorization) {
  private static final int AT_ONCE = 32;

  public void check() {
    // In clear, the first request upgrades the connection.
    assertEquals(
        200, start("GET", "/replica", HttpRequest.BodyPublishers.noBody()).join().statusCode());
    eventually("it takes writes", () -> append().join().statusCode(), status -> status == 201);
    manyWritesRunAtOnce();
    aBodyWithoutALengthIsReadWhole();
  }

  private void manyWritesRunAtOnce() {
    Set<String> places = new HashSet<>();
    for (var call : Stream.generate(this::append).limit(AT_ONCE).toList()) {
      assertEquals(201, call.join().statusCode(), call.join().body());
      places.add(call.join().headers().firstValue("Location").orElseThrow());
    }
    assertEquals(AT_ONCE, places.size());
  }

  private void aBodyWithoutALengthIsReadWhole() {
    String value = server.repeat(5000);
    var body =
        HttpRequest.BodyPublishers.ofInputStream(
            () -> new ByteArrayInputStream(ApiTest.bytes(value)));
    assertEquals(200, start("PUT", "/registers/streamed", body).join().statusCode());
    assertEquals(
        value,
        start("GET", "/registers/streamed", HttpRequest.BodyPublishers.noBody()).join().body());
  }

  private CompletableFuture<HttpResponse<String>> append() {
    return start("POST", "/log/entries", HttpRequest.BodyPublishers.ofString("entry"));
  }

  private CompletableFuture<HttpResponse<String>> start(
      String method, String path, HttpRequest.BodyPublisher body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server + "/parley/api/v1" + path))
            .header(Admin.HEADER, authorization)
            .header("Content-Type", "text/plain")
            .method(method, body)
            .build();
    return client
        .sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .orTimeout(2, TimeUnit.MINUTES)
        .thenApply(
            response -> {
              assertEquals(HttpClient.Version.HTTP_2, response.version(), server);
              return response;
            });
  }
}
