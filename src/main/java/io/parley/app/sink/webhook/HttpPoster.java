package io.parley.app.sink.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.outbound.HttpCalls;
import io.parley.outbound.HttpProxy;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadFactory;

/** Posts webhooks over HTTP. */
public final class HttpPoster implements Poster, Closeable {
  private final HttpCalls calls;

  public HttpPoster(ThreadFactory threads, HttpProxy proxy) {
    this.calls = new HttpCalls(threads, null, proxy);
  }

  @Override
  public Response post(
      URI url, Map<String, String> headers, byte[] body, Duration timeout, int maxBytes)
      throws IOException {
    HttpCalls.Response response = calls.post(url, headers, body, timeout, maxBytes);
    return new Response(
        response.status(),
        response.header("Retry-After").orElse(null),
        response.header("Date").orElse(null),
        new String(response.body(), UTF_8));
  }

  /** Also aborts the requests that are under way. */
  @Override
  public void close() throws IOException {
    calls.close();
  }
}
