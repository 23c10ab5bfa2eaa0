package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.direct.DirectBackend;
import io.parley.client.internal.direct.DirectNode;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.write.Endpoints;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Parley} client. Not thread-safe.
 *
 * @since 1.0.0
 */
public final class Connection {
  private static final Duration CONNECT = Duration.ofSeconds(2);

  /** How many bytes of writes may wait in one client. Further writes fail at once. */
  private static final int CAPACITY = 64 << 20;

  private final List<URI> nodes = new ArrayList<>();
  private @Nullable Supplier<String> authorization;
  private @Nullable SSLContext tls;
  private @Nullable HttpClient http;
  private Duration timeout = Duration.ofSeconds(30);
  private ReplicationLevel level = ReplicationLevel.ONE;

  Connection(URI nearest, List<URI> others) {
    nodes.add(nearest);
    nodes.addAll(others);
    for (URI node : nodes) {
      if (node.getHost() == null || !List.of("http", "https").contains(node.getScheme())) {
        throw new IllegalArgumentException(
            "node: got " + node + ", want an address such as https://n1:8443");
      }
    }
  }

  /** Logs in as a user that all these nodes know. */
  public Connection login(String user, String password) {
    byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    String basic = "Basic " + Base64.getEncoder().encodeToString(both);
    authorization = () -> basic;
    return this;
  }

  /** Logs in with a token. Each request calls the supplier, so it can renew the token. */
  public Connection token(Supplier<String> token) {
    authorization = () -> "Bearer " + token.get();
    return this;
  }

  /** Sets the TLS context to use instead of the JVM's default. */
  public Connection tls(SSLContext context) {
    tls = context;
    return this;
  }

  /**
   * Sends all requests through this HTTP client, such as one with a proxy. It should use HTTP/1.1.
   * {@link #tls} then has no effect.
   */
  public Connection httpClient(HttpClient client) {
    http = client;
    return this;
  }

  /**
   * Sets the timeout of each call, 1 ms to 1 h. The default is 30 s. {@link Parley#withTimeout}
   * gives some calls another.
   */
  public Connection timeout(Duration max) {
    timeout = Arguments.timeout(max);
    return this;
  }

  /** Sets how many nodes must have each write before it is acknowledged. The default is one. */
  public Connection level(ReplicationLevel level) {
    this.level = level;
    return this;
  }

  /**
   * Creates the client. It contacts no node before the first call.
   *
   * @throws IllegalStateException if neither a login nor a token was set
   */
  public Parley connect() {
    if (authorization == null) {
      throw new IllegalStateException(
          "login: got none, want a user's name and password, or a token");
    }
    HttpClient.Builder client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
    if (tls != null) {
      client.sslContext(tls);
    }
    DirectNode direct =
        http instanceof DirectNode.Source embedded ? embedded.node(new ClientFailures()) : null;
    Calls calls =
        new Calls(
            threads -> http != null ? http : client.executor(threads).build(),
            authorization,
            new ClientFailures(),
            direct == null ? Threads::daemon : direct.clientThreads());
    return new Parley(
        new Nodes(
            nodes,
            Endpoints.from(nodes, calls, level),
            calls,
            timeout,
            CAPACITY,
            routes ->
                direct == null ? routes : new DirectBackend(direct, nodes.getFirst(), routes)));
  }
}
