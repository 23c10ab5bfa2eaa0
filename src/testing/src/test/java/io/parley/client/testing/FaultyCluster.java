package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.client.Connection;
import io.parley.client.Parley;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Three nodes in memory, whose clients' requests pass through faults that a test makes. */
@NullMarked
final class FaultyCluster implements AutoCloseable {
  static final List<String> NODES = List.of("n1", "n2", "n3");

  /** Sees each request before its node does. It throws to break the connection. */
  interface Faults {
    void before(Sent request) throws IOException, InterruptedException;
  }

  /** A request on its way. */
  final class Sent {
    private final HttpRequest request;
    private @Nullable String body;

    private Sent(HttpRequest request) {
      this.request = request;
    }

    /** Once this is read, the client assumes that the request may have arrived. */
    String body() {
      if (body == null) {
        body = read(request);
      }
      return body;
    }

    private HttpRequest copy() {
      return HttpRequest.newBuilder(request, (_, _) -> true)
          .method(request.method(), BodyPublishers.ofString(body()))
          .build();
    }

    String node() {
      return request.uri().getHost().replace(".invalid", "");
    }

    boolean isWrite() {
      return request.uri().getPath().endsWith("/batch");
    }

    /** Whether it writes a value of this key or this member. */
    boolean writes(String key) {
      return body()
          .lines()
          .anyMatch(line -> line.matches("\\{\"op\":\"(add|putEntry)\".*:\"" + key + "\".*"));
    }

    /** Lets the node serve it, without a response to the client. */
    void deliver() throws IOException, InterruptedException {
      http.send(copy(), BodyHandlers.discarding());
    }
  }

  private final MemoryNodes nodes = new MemoryNodes(NODES);
  private final HttpClient http = nodes.http();

  /** Starts building a client of all nodes, with this one first. */
  Connection connection(String first, Faults faults) {
    Stream<String> others = NODES.stream().filter(node -> !node.equals(first));
    return Parley.at(
            MemoryNodes.address(first), others.map(MemoryNodes::address).toArray(URI[]::new))
        .login("test", "test")
        .httpClient(new Link(faults));
  }

  /** A client of only this node, without faults. */
  Parley direct(String node) {
    return Parley.at(MemoryNodes.address(node)).login("test", "test").httpClient(http).connect();
  }

  /** Cuts each of these nodes off from all others, in place of any earlier split. */
  void isolate(String... some) {
    nodes.split(Stream.of(some).distinct().map(Set::of).toList());
  }

  void heal() {
    isolate();
  }

  void advance(Duration time) {
    nodes.advance(time);
  }

  @Override
  public void close() {
    nodes.close();
  }

  private static String read(HttpRequest request) {
    StringBuilder text = new StringBuilder();
    CompletableFuture<Void> complete = new CompletableFuture<>();
    request
        .bodyPublisher()
        .orElseGet(BodyPublishers::noBody)
        .subscribe(
            new Flow.Subscriber<ByteBuffer>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
              }

              @Override
              public void onNext(ByteBuffer bytes) {
                text.append(UTF_8.decode(bytes));
              }

              @Override
              public void onError(Throwable failure) {
                complete.completeExceptionally(failure);
              }

              @Override
              public void onComplete() {
                complete.complete(null);
              }
            });
    complete.join();
    return text.toString();
  }

  private final class Link extends InterceptingClient {
    private final Faults faults;

    Link(Faults faults) {
      super(nodes);
      this.faults = faults;
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
        throws IOException, InterruptedException {
      Sent sent = new Sent(request);
      faults.before(sent);
      return http.send(sent.copy(), handler);
    }
  }
}
