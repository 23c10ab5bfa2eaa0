package io.parley.app.sink.webhook;

import io.parley.outbound.HttpCalls.Response;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** Sends one request. Thread-safe. */
public interface Poster {
  /** How much of a response's body is read, unless the caller asks for more. */
  int RESPONSE_BYTES = 8192;

  /**
   * Posts a body, and follows no redirect.
   *
   * @param timeout for the whole exchange
   * @param maxBytes at least so many bytes of the response's body are read, if it has them
   */
  Response post(URI url, Map<String, String> headers, byte[] body, Duration timeout, int maxBytes)
      throws IOException;
}
