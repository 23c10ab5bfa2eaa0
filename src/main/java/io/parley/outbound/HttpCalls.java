package io.parley.outbound;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.util.TimeValue;
import org.jspecify.annotations.Nullable;

/**
 * Posts over kept connections, and follows no redirect. Java 17's own client cannot be closed, and
 * {@code HttpURLConnection} cannot abort a response that trickles in.
 */
public final class HttpCalls implements Closeable {
  private static final int MAX_LINE_CHARS = 16_384;
  private static final int MAX_HEADERS = 200;

  /** More than there can be senders, so that none waits for another's connection. */
  private static final int MAX_CONNECTIONS = 256;

  private final CloseableHttpClient client;
  private final ScheduledThreadPoolExecutor timeouts;

  /**
   * A response.
   *
   * @param body its beginning
   * @param whole whether that is all of it
   */
  public record Response(
      int status, Function<String, Optional<String>> headers, byte[] body, boolean whole) {
    public Optional<String> header(String name) {
      return headers.apply(name);
    }
  }

  /**
   * @param tls null for Java's own trust
   * @param proxy null for that of Java's system properties
   */
  public HttpCalls(ThreadFactory threads, @Nullable SSLContext tls, @Nullable URI proxy) {
    Http1Config limits =
        Http1Config.custom()
            .setMaxLineLength(MAX_LINE_CHARS)
            .setMaxHeaderCount(MAX_HEADERS)
            .build();
    this.client =
        HttpClients.custom()
            .useSystemProperties()
            .setConnectionManager(
                PoolingHttpClientConnectionManagerBuilder.create()
                    .useSystemProperties()
                    .setTlsSocketStrategy(tls == null ? null : new DefaultClientTlsStrategy(tls))
                    .setConnectionFactory(
                        ManagedHttpClientConnectionFactory.builder().http1Config(limits).build())
                    .setDefaultConnectionConfig(
                        ConnectionConfig.custom()
                            .setValidateAfterInactivity(TimeValue.ofMilliseconds(500))
                            // So that a changed DNS record takes effect.
                            .setTimeToLive(TimeValue.ofMinutes(5))
                            .build())
                    .setMaxConnTotal(MAX_CONNECTIONS)
                    .setMaxConnPerRoute(MAX_CONNECTIONS)
                    .build())
            .setProxy(proxy == null ? null : HttpHost.create(proxy))
            .setUserAgent("Parley")
            .disableRedirectHandling()
            .disableAutomaticRetries()
            .disableCookieManagement()
            .disableContentCompression()
            .disableAuthCaching()
            .build();
    this.timeouts = new ScheduledThreadPoolExecutor(1, threads);
    timeouts.setRemoveOnCancelPolicy(true);
  }

  /**
   * Posts a body.
   *
   * @param timeout for the whole exchange
   * @param maxBytes of the response's body are read
   */
  public Response post(
      URI url, Map<String, String> headers, byte[] body, Duration timeout, int maxBytes)
      throws IOException {
    HttpPost request = new HttpPost(url);
    headers.forEach(request::setHeader);
    request.setEntity(new ByteArrayEntity(body, null));
    Future<?> abort = timeouts.schedule(request::cancel, timeout.toNanos(), TimeUnit.NANOSECONDS);
    try {
      ClassicHttpResponse response = client.executeOpen(null, request, null);
      return read(response, maxBytes);
    } catch (IOException | IllegalStateException e) {
      if (request.isCancelled()) {
        throw new IOException("no response within " + timeout.toMillis() + " ms", e);
      }
      throw e;
    } finally {
      abort.cancel(false);
      // A body that was read to its end has returned its connection. Any other is not awaited.
      request.cancel();
    }
  }

  private static Response read(ClassicHttpResponse response, int maxBytes) {
    HttpEntity entity = response.getEntity();
    byte[] body = new byte[0];
    boolean whole;
    try {
      body = entity == null ? body : entity.getContent().readNBytes(maxBytes);
      whole = body.length < maxBytes;
    } catch (IOException e) {
      // The status may be all that the caller needs.
      whole = false;
    }
    return new Response(
        response.getCode(),
        name -> Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue),
        body,
        whole);
  }

  /** Also aborts the requests that are under way. */
  @Override
  public void close() throws IOException {
    timeouts.shutdownNow().forEach(Runnable::run);
    client.close();
  }
}
