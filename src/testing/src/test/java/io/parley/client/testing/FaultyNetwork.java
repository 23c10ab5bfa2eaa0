package io.parley.client.testing;

import io.parley.api.route.ParleyHeader;
import io.parley.client.Parley;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/**
 * Nodes in memory, behind a network that a test controls. Like a server, it fails a request with a
 * header that its route does not accept.
 */
@NullMarked
final class FaultyNetwork extends InterceptingClient {
  /** Takes a request to its node, and returns the response. */
  interface Delivery {
    HttpResponse<?> run() throws IOException, InterruptedException;
  }

  /** What the network does with a request. It may deliver it late, or never. */
  interface Fault {
    HttpResponse<?> apply(HttpRequest request, Delivery delivery)
        throws IOException, InterruptedException;
  }

  static final Fault NONE = (_, delivery) -> delivery.run();

  final MemoryNodes nodes;
  private final Queue<HttpRequest> requests = new ConcurrentLinkedQueue<>();
  private final Queue<Parley> clients = new ConcurrentLinkedQueue<>();
  private volatile Fault fault = NONE;

  FaultyNetwork(String... ids) {
    this(new MemoryNodes(List.of(ids)));
  }

  private FaultyNetwork(MemoryNodes nodes) {
    super(nodes);
    this.nodes = nodes;
  }

  /** A client of these nodes, whose timeout outlasts a test. The network closes it. */
  Parley connect(String first, String... others) {
    URI[] addresses = List.of(others).stream().map(MemoryNodes::address).toArray(URI[]::new);
    Parley client =
        Parley.at(MemoryNodes.address(first), addresses)
            .login("test", "test")
            .timeout(Eventually.DEADLINE)
            .httpClient(this)
            .connect();
    clients.add(client);
    return client;
  }

  void set(Fault next) {
    fault = next;
  }

  static boolean isBatch(HttpRequest request) {
    return request.uri().getPath().endsWith("/batch");
  }

  /** All requests so far. */
  List<HttpRequest> requests() {
    return List.copyOf(requests);
  }

  /** The values of a header in all requests so far. */
  List<String> sent(String header) {
    return requests.stream().flatMap(one -> one.headers().allValues(header).stream()).toList();
  }

  @Override
  @SuppressWarnings("unchecked") // A fault returns the response of this delivery.
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
      throws IOException, InterruptedException {
    Set<ParleyHeader> accepted =
        io.parley.api.route.Routes.of(request.method(), "/parley", request.uri().getRawPath())
            .headers();
    request.headers().map().keySet().forEach(name -> ParleyHeader.require(name, accepted));
    requests.add(request);
    return (HttpResponse<T>) fault.apply(request, () -> http.send(request, handler));
  }

  @Override
  public void close() {
    clients.forEach(Parley::close);
    nodes.close();
  }
}
