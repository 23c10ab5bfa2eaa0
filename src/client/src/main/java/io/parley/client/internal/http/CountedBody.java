package io.parley.client.internal.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The body of a write, which counts how often the HTTP client begins to send it. Thread-safe.
 *
 * <p>With {@code jdk.httpclient.enableAllMethodRetry}, the JDK silently repeats a request whose
 * connection has closed without a response, and reports only the second attempt. If that one cannot
 * connect or is refused, the write would pass as not taken, and go to another node although the
 * first attempt may have taken effect. So {@link #send} reports the lost response instead, as the
 * JDK does by default. The repeat itself is harmless, because each write has an identity, or else a
 * target that recognizes it.
 */
final class CountedBody implements BodyPublisher {
  private final BodyPublisher body;
  private final AtomicInteger attempts = new AtomicInteger();

  CountedBody(BodyPublisher body) {
    this.body = body;
  }

  @Override
  public long contentLength() {
    long length = body.contentLength();
    // The JDK does not subscribe to an empty body, but asks for its length in each attempt.
    if (length == 0) {
      attempts.incrementAndGet();
    }
    return length;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
    if (body.contentLength() != 0) {
      attempts.incrementAndGet();
    }
    body.subscribe(subscriber);
  }

  /** As {@link HttpClient#send}, but never hides an attempt of a request with such a body. */
  static <T> HttpResponse<T> send(HttpClient http, HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    if (!(request.bodyPublisher().orElse(null) instanceof CountedBody counted)) {
      return http.send(request, handler);
    }
    HttpResponse<T> response;
    try {
      response = http.send(request, handler);
    } catch (IOException e) {
      if (counted.attempts.get() > 0 && Calls.neverArrived(e)) {
        throw new IOException("the connection failed after the request was sent", e);
      }
      throw e;
    }
    if (counted.attempts.get() > responses(response)) {
      throw new IOException("a response was lost, and the HTTP client has repeated the request");
    }
    return response;
  }

  /** Counts redirects and a proxy's demand for credentials too, whose attempts have no effect. */
  private static int responses(HttpResponse<?> last) {
    return 1 + last.previousResponse().map(CountedBody::responses).orElse(0);
  }
}
