package io.parley.outbound;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.RouteInfo;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for a node's outgoing requests, with pooled connections and one deadline for each
 * whole exchange. It follows no redirect. It uses Apache HttpClient, which lets it choose the
 * addresses, and read a response that comes before the request's end.
 */
public final class HttpCalls implements Closeable {
  private static final int MAX_LINE_CHARS = 16_384;
  private static final int MAX_HEADERS = 200;

  /** More than there can be senders, so that none waits for another's connection. */
  private static final int MAX_CONNECTIONS = 256;

  private static final long MIN_CONNECT_MILLIS = 1000;
  private static final long MAX_CONNECT_MILLIS = 10_000;

  private final HttpProxy proxy;
  private final Addresses addresses;
  private final CloseableHttpClient client;
  private final ScheduledThreadPoolExecutor timeouts;

  /**
   * A response.
   *
   * @param body the body, up to the caller's limit
   * @param whole whether the body is known to be complete
   */
  public record Response(
      int status, Function<String, Optional<String>> headers, byte[] body, boolean whole) {
    public Optional<String> header(String name) {
      return headers.apply(name);
    }

    public String text() {
      return new String(body, StandardCharsets.UTF_8);
    }
  }

  /**
   * @param tls null for Java's own trust
   */
  public HttpCalls(ThreadFactory threads, @Nullable SSLContext tls, HttpProxy proxy) {
    this(threads, tls, proxy, SystemDefaultDnsResolver.INSTANCE);
  }

  HttpCalls(
      ThreadFactory threads, @Nullable SSLContext tls, HttpProxy proxy, DnsResolver resolver) {
    this.proxy = proxy;
    this.addresses = new Addresses(resolver);
    URI proxyUrl = proxy.url();
    Http1Config limits =
        Http1Config.custom()
            .setMaxLineLength(MAX_LINE_CHARS)
            .setMaxHeaderCount(MAX_HEADERS)
            .build();
    this.client =
        HttpClients.custom()
            .useSystemProperties()
            .setConnectionManager(
                new PoolBuilder()
                    .useSystemProperties()
                    .setTlsSocketStrategy(tls == null ? null : new DefaultClientTlsStrategy(tls))
                    .setDnsResolver(addresses)
                    .setConnectionFactory(
                        ManagedHttpClientConnectionFactory.builder()
                            .http1Config(limits)
                            .responseOutOfOrderStrategy(
                                (request, connection, in, sent, next) ->
                                    Upload.hasEarlyResponse(request, connection, sent))
                            .build())
                    .setDefaultConnectionConfig(
                        ConnectionConfig.custom()
                            .setValidateAfterInactivity(TimeValue.ofMilliseconds(500))
                            // So that a changed DNS record takes effect.
                            .setTimeToLive(TimeValue.ofMinutes(5))
                            .build())
                    .setMaxConnTotal(MAX_CONNECTIONS)
                    .setMaxConnPerRoute(MAX_CONNECTIONS)
                    .build())
            .setProxy(proxyUrl == null ? null : HttpHost.create(proxyUrl))
            // The client itself records the route only once it has connected.
            .addExecInterceptorFirst(
                "route",
                (request, scope, chain) -> {
                  scope.clientContext.setRoute(scope.route);
                  return chain.proceed(request, scope);
                })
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
   * Posts a body. A proxy's refusal to connect is an exception, and not a response.
   *
   * @param timeout for the whole exchange
   * @param maxBytes how much of the response's body is read
   */
  public Response post(
      URI url, Map<String, String> headers, byte[] body, Duration timeout, int maxBytes)
      throws IOException {
    Call call =
        new Call(true, url, headers, timeout, maxBytes, System.nanoTime() + timeout.toNanos());
    Upload upload = new Upload(body);
    try {
      return exchange(call, upload, false);
    } catch (IOException e) {
      if (!upload.brokeOff() || call.nanosLeft() <= 0 || timeouts.isShutdown()) {
        throw e;
      }
      // The server may have refused the body early. Send it again, and watch for that response.
      return exchange(call, new Upload(body), true);
    }
  }

  /** As {@link #post}, except that a proxy's refusal to connect is returned as the response. */
  public Response get(URI url, Map<String, String> headers, Duration timeout, int maxBytes)
      throws IOException {
    Call call =
        new Call(false, url, headers, timeout, maxBytes, System.nanoTime() + timeout.toNanos());
    return exchange(call, new Upload(new byte[0]), false);
  }

  private record Call(
      boolean isPost,
      URI url,
      Map<String, String> headers,
      Duration timeout,
      int maxBytes,
      long deadline) {
    long nanosLeft() {
      return deadline - System.nanoTime();
    }
  }

  /**
   * Sends the request once, and reads the response before the deadline.
   *
   * @param cautious whether to watch for a response while the body is sent; see {@link Upload}
   */
  private Response exchange(Call call, Upload upload, boolean cautious) throws IOException {
    HttpClientContext context = context(call.timeout());
    HttpUriRequestBase request = new HttpUriRequestBase(call.isPost() ? "POST" : "GET", call.url());
    call.headers().forEach(request::setHeader);
    if (call.isPost()) {
      upload.attach(request, cautious);
    }
    context.setAttribute(PoolBuilder.REQUEST, request);
    Future<?> abort = timeouts.schedule(request::cancel, call.nanosLeft(), TimeUnit.NANOSECONDS);
    try {
      ClassicHttpResponse response = client.executeOpen(null, request, context);
      if (call.isPost()) {
        requireFromServer(response.getCode(), upload, context);
      }
      return read(response, call.maxBytes());
    } catch (IOException | IllegalStateException e) {
      RouteInfo route = context.getHttpRoute();
      // Nothing was sent, so the first hop (the proxy or the server) may be unreachable at this
      // address. The next call begins with another.
      if (route != null && !upload.hasBegun()) {
        addresses.failed(route.getHopTarget(0).getHostName());
      }
      if (request.isCancelled()) {
        throw new IOException("no response within " + call.timeout().toMillis() + " ms", e);
      }
      throw e;
    } finally {
      abort.cancel(false);
      // A fully read response has returned its connection to the pool. This closes any other.
      request.cancel();
    }
  }

  @SuppressWarnings("deprecation") // The newer connect timeout cannot be set for each call.
  private HttpClientContext context(Duration timeout) throws IOException {
    // Each connection attempt gets a third of the time, so that an address which does not answer
    // leaves time for the host's next one.
    long millis =
        Math.max(MIN_CONNECT_MILLIS, Math.min(MAX_CONNECT_MILLIS, timeout.toMillis() / 3));
    HttpClientContext context = HttpClientContext.create();
    context.setRequestConfig(
        RequestConfig.custom()
            .setProtocolUpgradeEnabled(false)
            .setConnectTimeout(Timeout.ofMilliseconds(millis))
            .build());
    try {
      proxy
          .login()
          .get()
          .ifPresent(
              login ->
                  context.setCredentialsProvider(
                      (scope, same) -> forProxy(login, scope, context.getHttpRoute())));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
    return context;
  }

  /** A server that asks for a login must not get the proxy's. */
  private static @Nullable Credentials forProxy(
      String login, AuthScope scope, @Nullable RouteInfo route) {
    HttpHost host = route == null ? null : route.getProxyHost();
    if (host == null
        || !host.getHostName().equalsIgnoreCase(scope.getHost())
        || (host.getPort() >= 0 && host.getPort() != scope.getPort())) {
      return null;
    }
    int colon = login.indexOf(':');
    return new UsernamePasswordCredentials(
        login.substring(0, colon), login.substring(colon + 1).toCharArray());
  }

  /**
   * Throws unless the status is the server's answer to the whole request, or its early refusal. A
   * response that arrives in a tunnel before the body has begun is the proxy's answer to CONNECT.
   */
  private void requireFromServer(int status, Upload upload, HttpClientContext context)
      throws IOException {
    if (status == 407) {
      throw new IOException(
          "the proxy wants a login, or has refused it (status 407). See " + proxy.loginSetting());
    }
    RouteInfo route = context.getHttpRoute();
    if (route != null && route.isTunnelled() && !upload.hasBegun()) {
      throw new IOException("the proxy has refused to connect (status " + status + ")");
    }
    if (status / 100 == 2 && upload.brokeOff()) {
      throw new IOException("the server has responded before it had the whole request");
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
    // Each pending timeout cancels its request, so running them now aborts all requests.
    timeouts.shutdownNow().forEach(Runnable::run);
    client.close();
  }
}
