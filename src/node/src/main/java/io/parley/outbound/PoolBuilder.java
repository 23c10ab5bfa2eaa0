package io.parley.outbound;

import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SchemePortResolver;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.io.HttpClientConnectionOperator;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.concurrent.CancellableDependency;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.protocol.HttpContext;

/**
 * Builds a pool that stops connecting once a request is cancelled. The library would go on with a
 * name's other addresses, outlast the timeout, and leave the socket open.
 */
final class PoolBuilder extends PoolingHttpClientConnectionManagerBuilder {
  /** The attribute of a context that holds its request. */
  static final String REQUEST = "parley.request";

  @Override
  protected HttpClientConnectionOperator createConnectionOperator(
      SchemePortResolver ports, DnsResolver resolver, TlsSocketStrategy tls) {
    return new DefaultHttpClientConnectionOperator(
        ports, resolver, scheme -> URIScheme.HTTPS.same(scheme) ? tls : null) {
      @Override
      protected void onBeforeSocketConnect(HttpContext context, HttpHost host) {
        if (context.getAttribute(REQUEST) instanceof CancellableDependency request
            && request.isCancelled()) {
          throw new IllegalStateException("The request was cancelled");
        }
      }
    };
  }
}
