package io.parley.client.internal.write;

import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Directory;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.http.Threads;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Endpoint}s of one replication level: one for each given address, then one for each
 * other node that is discovered. A write goes to the first endpoint that is up. If none is, the
 * write is <b>parked</b> here until a node recovers or the write times out. Thread-safe.
 */
public final class Endpoints {
  private final Calls calls;
  private final ReplicationLevel level;
  private final List<Endpoint> endpoints = new CopyOnWriteArrayList<>();

  /** Writes that wait for any node to come up. */
  private final Queue<Line> parked = new ConcurrentLinkedQueue<>();

  private boolean closed;

  private Endpoints(Calls calls, ReplicationLevel level) {
    this.calls = calls;
    this.level = level;
  }

  /** Endpoints to the nodes at these addresses, and to their peers. */
  public static Endpoints from(List<URI> addresses, Calls calls, ReplicationLevel level) {
    Endpoints endpoints = new Endpoints(calls, level);
    addresses.forEach(address -> endpoints.add("", List.of(address), endpoints::discover));
    return endpoints;
  }

  /** One endpoint to one node; see {@link Route#Route}. */
  public static Endpoints only(
      String node, List<URI> addresses, Calls calls, ReplicationLevel level) {
    Endpoints endpoints = new Endpoints(calls, level);
    endpoints.add(node, addresses, () -> {});
    return endpoints;
  }

  private void add(String node, List<URI> addresses, Runnable onProbed) {
    Route route = new Route(calls, node, addresses, onProbed);
    endpoints.add(new Endpoint(route, calls, this));
  }

  private void discover() {
    calls.directory().members().forEach(this::addIfNew);
    unpark();
  }

  private synchronized void addIfNew(String node, URI address) {
    // An endpoint that has not found its node yet can be compared only by its address.
    boolean known =
        endpoints.stream()
            .map(Endpoint::route)
            .anyMatch(
                r -> r.node().isEmpty() ? r.address().equals(address) : r.node().equals(node));
    if (!known && !closed) {
      add(node, List.of(address), this::discover);
    }
  }

  Threads threads() {
    return calls.threads();
  }

  public ReplicationLevel level() {
    return level;
  }

  /** All endpoints, the nearest first. */
  public List<Endpoint> all() {
    return List.copyOf(endpoints);
  }

  /** All endpoints, the nearest first, but those that the client passes over last. */
  private List<Endpoint> preferred() {
    Directory directory = calls.directory();
    if (!directory.passesOverAny()) {
      return endpoints;
    }
    Map<Boolean, List<Endpoint>> last =
        endpoints.stream()
            .collect(Collectors.partitioningBy(one -> directory.passesOver(one.route())));
    return Stream.of(false, true).map(last::get).flatMap(List::stream).toList();
  }

  /** The endpoints that are up, or all if none is. */
  public List<Endpoint> choice() {
    List<Endpoint> up = preferred().stream().filter(Endpoint::isUp).toList();
    return up.isEmpty() ? all() : up;
  }

  /** Gives a write to the first endpoint that is up, or parks it. */
  public void dispatch(Line line) {
    if (line.isDone() || offer(line)) {
      return;
    }
    // Drop timed-out writes from the head, because they still hold their bytes.
    for (Line head = parked.peek(); head != null && head.isDone(); head = parked.peek()) {
      parked.remove(head);
    }
    parked.add(line);
    // An endpoint may have recovered since the offer, and found nothing parked.
    unpark();
  }

  private boolean offer(Line line) {
    for (Endpoint endpoint : preferred()) {
      if (endpoint.offer(line)) {
        return true;
      }
    }
    return false;
  }

  /** Dispatches the parked writes, as long as any endpoint is up. */
  void unpark() {
    while (!parked.isEmpty() && endpoints.stream().anyMatch(Endpoint::isUp)) {
      Line line = parked.poll();
      if (line != null && !line.isDone() && !offer(line)) {
        parked.add(line);
      }
    }
  }

  /** Stops probing the nodes. */
  public synchronized void close() {
    closed = true;
    endpoints.forEach(Endpoint::close);
  }

  /** The failure of a call that none of these nodes has taken. */
  public static UnavailableException unavailable(
      String what, List<Endpoint> tried, @Nullable Throwable last) {
    String nodes =
        tried.stream()
            .map(endpoint -> endpoint.route().description())
            .collect(Collectors.joining(", "));
    return new UnavailableException(
        what
            + "; tried "
            + nodes
            + (last == null ? "" : "; last error: " + Calls.cause(last))
            + HostServer.bootHint(),
        last);
  }
}
