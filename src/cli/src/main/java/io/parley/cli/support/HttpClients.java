package io.parley.cli.support;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** Starts and stops the JDK's HTTP client without the delays that a short command would notice. */
public final class HttpClients {
  /** Weak, because tests run many commands in one process. */
  private static final Set<HttpClient> CLIENTS =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The client follows no redirect, so it never uses the context if the node's URL is http. */
  private static final class NoTls extends SSLContext {
    NoTls() {
      super(null, null, "none");
    }
  }

  private HttpClients() {}

  /** Returns a client that is only for requests to this node. */
  public static HttpClient create(URI node, ConnectionOptions options) {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if ("http".equalsIgnoreCase(node.getScheme())) {
      // Otherwise the client loads every cipher and every trusted certificate.
      builder.sslContext(new NoTls()).sslParameters(new SSLParameters());
    }
    options.tls().ifPresent(builder::sslContext);
    HttpClient client = builder.build();
    CLIENTS.add(client);
    return client;
  }

  /**
   * Stops the clients. An exiting JVM waits 300 ms for a thread in native code, such as a client's
   * selector.
   */
  public static void stopAll() {
    CLIENTS.forEach(HttpClient::shutdownNow);
  }
}
