package io.parley.client.internal.write;

import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Directory;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.http.Threads;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  /** How long a write waits for the only node that may take it, if that is away and others not. */
  private static final Duration BLIP = Duration.ofMillis(500);

  private final Calls calls;
  private final ReplicationLevel level;
  private final List<Endpoint> endpoints = new CopyOnWriteArrayList<>();

  /** Writes that wait for any node to come up. */
  private final Queue<Line> parked = new ConcurrentLinkedQueue<>();

  /** Whether it has only the one node that may take its writes. */
  private final boolean forOneNode;

  /** Where to look for a healthy node when one fails; null if its writes outwait any failure. */
  private final @Nullable Endpoints cluster;

  /** These endpoints and the client's others, which share the news of a silent node. */
  private final List<Endpoints> family;

  private boolean closed;

  /**
   * @param parent the endpoints from which these are derived, if any
   */
  private Endpoints(
      Calls calls, ReplicationLevel level, boolean forOneNode, @Nullable Endpoints parent) {
    this.calls = calls;
    this.level = level;
    this.forOneNode = forOneNode;
    this.cluster = !forOneNode ? this : parent == null ? null : parent.cluster;
    this.family = parent == null ? new CopyOnWriteArrayList<>() : parent.family;
    family.add(this);
  }

  /** Endpoints to the nodes at these addresses, and to their peers. */
  public static Endpoints from(List<URI> addresses, Calls calls, ReplicationLevel level) {
    return new Endpoints(calls, level, false, null).toAll(addresses);
  }

  /** As {@link #from}, for another level of the same client. */
  public Endpoints withLevel(List<URI> addresses, ReplicationLevel other) {
    return new Endpoints(calls, other, false, this).toAll(addresses);
  }

  /** One endpoint to one node; see {@link Route#Route}. Its writes wait until their timeout. */
  public static Endpoints only(
      String node, List<URI> addresses, Calls calls, ReplicationLevel level) {
    return new Endpoints(calls, level, true, null).toOne(node, addresses);
  }

  /**
   * As {@link #only}, but its writes end early if that node fails while one of these is healthy.
   */
  public Endpoints at(String node, List<URI> addresses) {
    return new Endpoints(calls, level, true, this).toOne(node, addresses);
  }

  private Endpoints toAll(List<URI> addresses) {
    addresses.forEach(address -> add("", List.of(address), this::discover));
    return this;
  }

  private Endpoints toOne(String node, List<URI> addresses) {
    add(node, addresses, () -> {});
    return this;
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

  /** The id of the one node for which these endpoints are, if they are for one. */
  public Optional<String> onlyNode() {
    return forOneNode ? Optional.of(endpoints.getFirst().route().node()) : Optional.empty();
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

  /** The endpoints to the cluster's other nodes, the preferred first. */
  List<Endpoint> besides(Endpoint failing) {
    Endpoints all = cluster;
    if (all == null) {
      return List.of();
    }
    // Another level's endpoints may have learnt of further nodes.
    all.discover();
    return all.preferred().stream().filter(other -> !other.isAt(failing)).toList();
  }

  /** Marks a node as down at all levels, so that no further call has to find that out. */
  void markSilent(Endpoint silent) {
    family.stream()
        .flatMap(relatives -> relatives.endpoints.stream())
        .filter(endpoint -> endpoint.isAt(silent))
        .forEach(Endpoint::failedToAnswer);
  }

  boolean isForOneNode() {
    return forOneNode;
  }

  boolean hasParkedForOneNode() {
    return forOneNode && parked.stream().anyMatch(line -> !line.isDone());
  }

  /** Ends the parked writes that no other node may take. */
  void giveUpParkedForOneNode() {
    if (forOneNode) {
      // Only who removes a write from the queue may decide about it.
      List<Line> ended =
          parked.stream().filter(line -> line.hasWaited(BLIP)).toList().stream()
              .filter(parked::remove)
              .toList();
      Batch.of(ended).giveUp(calls);
    }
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
    if (forOneNode) {
      endpoints.forEach(Endpoint::wake);
    }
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
