package io.parley.it.openapi;

import static io.parley.cli.support.UserFiles.unzipped;

import io.parley.api.http.ContentCodings;
import java.io.ByteArrayInputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.commons.io.function.Uncheck;

/**
 * A request and its response.
 *
 * @param body absent if the test reads the body as a stream
 */
record Exchange(HttpRequest request, int status, HttpHeaders headers, Optional<byte[]> body) {
  static Exchange of(HttpResponse<?> response) {
    Optional<byte[]> body = Optional.empty();
    if (response.body() instanceof byte[] bytes) {
      boolean gzip = ContentCodings.isGzip(response.headers().allValues(ContentCodings.HEADER));
      body =
          Optional.of(
              gzip
                  ? Uncheck.get(() -> unzipped(new ByteArrayInputStream(bytes)).readAllBytes())
                  : bytes);
    } else if (response.body() instanceof String text) {
      body = Optional.of(text.getBytes(StandardCharsets.UTF_8));
    }
    return new Exchange(response.request(), response.statusCode(), response.headers(), body);
  }

  String contentType() {
    return headers.firstValue("Content-Type").orElse("none");
  }

  boolean hasBody() {
    return body.filter(bytes -> bytes.length > 0).isPresent();
  }

  /**
   * Whether the server refused the request by itself, for example because the WAR is not deployed.
   * Parley's first filter sets the header on every response.
   */
  boolean isServersErrorPage() {
    return status >= 400
        && headers.firstValue("Cross-Origin-Resource-Policy").isEmpty()
        && !contentType().startsWith("application/problem+json");
  }

  @Override
  public String toString() {
    String start =
        body.map(bytes -> new String(bytes, 0, Math.min(bytes.length, 400), StandardCharsets.UTF_8))
            .orElse("");
    return "%s %.200s -> %d %s".formatted(request.method(), request.uri(), status, start);
  }
}
