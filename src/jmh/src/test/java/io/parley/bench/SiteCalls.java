package io.parley.bench;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.apache.hc.client5.http.async.methods.SimpleHttpRequest;
import org.apache.hc.client5.http.async.methods.SimpleHttpResponse;
import org.apache.hc.client5.http.async.methods.SimpleRequestBuilder;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolConcurrencyPolicy;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;

/**
 * The connections of many sites to one node, on one thread. On two processors, the JDK's client
 * would start a thread for each response.
 */
final class SiteCalls implements AutoCloseable {
  private static final ContentType TYPE = ContentType.create(Wire.MEDIA_TYPE);
  private static final Timeout TIMEOUT = Timeout.ofSeconds(60);

  private final String url;
  private final CloseableHttpAsyncClient client;

  SiteCalls(int port, int connections) {
    url = ServerNode.url(port) + "/api/v1/link/";
    client =
        HttpAsyncClients.custom()
            .setConnectionManager(
                PoolingAsyncClientConnectionManagerBuilder.create()
                    .setPoolConcurrencyPolicy(PoolConcurrencyPolicy.LAX)
                    .setMaxConnPerRoute(connections)
                    .setDefaultConnectionConfig(
                        ConnectionConfig.custom()
                            .setConnectTimeout(TIMEOUT)
                            .setSocketTimeout(TIMEOUT)
                            .build())
                    .build())
            .setIOReactorConfig(IOReactorConfig.custom().setIoThreadCount(1).build())
            .disableAutomaticRetries()
            .disableRedirectHandling()
            .disableCookieManagement()
            .disableContentCompression()
            .disableConnectionState()
            .build();
    client.start();
  }

  <M> CompletableFuture<M> post(String route, Secret secret, MessageLite body, Parser<M> parser) {
    SimpleHttpRequest request =
        SimpleRequestBuilder.post(URI.create(url + route))
            .setHeader("Authorization", Secret.SCHEME + " " + secret.text())
            .setBody(Wire.encode(body), TYPE)
            .build();
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    var _ =
        client.execute(
            request,
            new FutureCallback<SimpleHttpResponse>() {
              @Override
              public void completed(SimpleHttpResponse response) {
                if (response.getCode() == 200) {
                  byte[] bytes = response.getBodyBytes();
                  result.complete(bytes == null ? new byte[0] : bytes);
                } else {
                  failed(
                      new IOException(
                          "%s: %d %s"
                              .formatted(route, response.getCode(), response.getBodyText())));
                }
              }

              @Override
              public void failed(Exception failure) {
                result.completeExceptionally(failure);
              }

              @Override
              public void cancelled() {
                result.cancel(false);
              }
            });
    return result.thenApply(bytes -> Wire.decode(parser, bytes, Wire.MAX_BYTES));
  }

  /** Cuts all connections. */
  @Override
  public void close() {
    client.close(CloseMode.IMMEDIATE);
  }
}
