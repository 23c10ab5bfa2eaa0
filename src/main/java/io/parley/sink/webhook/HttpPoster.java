package io.parley.sink.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.outbound.HttpCalls;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadFactory;

/** Posts webhooks over HTTP. */
public final class HttpPoster implements Poster, Closeable {
  private static final int MAX_BODY_BYTES = 8192;

  private final HttpCalls calls;

  public HttpPoster(ThreadFactory threads) {
    this.calls = new HttpCalls(threads, null, null);
  }

  @Override
  public Response post(URI url, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    HttpCalls.Response response = calls.post(url, headers, body, timeout, MAX_BODY_BYTES);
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
