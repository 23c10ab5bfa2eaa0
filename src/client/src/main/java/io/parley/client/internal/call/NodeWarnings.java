package io.parley.client.internal.call;

import io.parley.client.Parley;
import java.net.http.HttpResponse;
import java.time.Duration;

/**
 * Logs the warnings that a node adds to the responses to writes. A warning that repeats is logged
 * once a minute, because an application may revoke thousands of tokens in a row. Thread-safe.
 */
final class NodeWarnings {
  private static final System.Logger LOG = System.getLogger(Parley.class.getName());
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private String last = "";
  private long loggedAt;

  /** Logs the warning in a response's header, if it has one, and returns the response. */
  HttpResponse<byte[]> logged(HttpResponse<byte[]> response) {
    response.headers().firstValue("Parley-Warning").ifPresent(this::log);
    return response;
  }

  private synchronized void log(String warning) {
    long now = System.nanoTime();
    if (!warning.equals(last) || now - loggedAt >= INTERVAL.toNanos()) {
      last = warning;
      loggedAt = now;
      LOG.log(System.Logger.Level.WARNING, warning);
    }
  }
}
