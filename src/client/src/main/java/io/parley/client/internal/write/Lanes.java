package io.parley.client.internal.write;

import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.http.Threads;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Lane}s of one replication level: one for each given address, then one for each other
 * node that is discovered. A write goes to the first lane that is up. If none is, the write is
 * <b>parked</b> here until a node recovers or the write times out. Thread-safe.
 */
public final class Lanes {
  private final Calls calls;
  private final ReplicationLevel level;
  private final List<Lane> lanes = new CopyOnWriteArrayList<>();

  /** Writes that wait for any node to come up. */
  private final Queue<Line> parked = new ConcurrentLinkedQueue<>();

  private boolean closed;

  private Lanes(Calls calls, ReplicationLevel level) {
    this.calls = calls;
    this.level = level;
  }

  /** Lanes to the nodes at these addresses, and to their peers. */
  public static Lanes from(List<URI> addresses, Calls calls, ReplicationLevel level) {
    Lanes lanes = new Lanes(calls, level);
    addresses.forEach(address -> lanes.add("", List.of(address), lanes::discover));
    return lanes;
  }

  /** One lane to one node; see {@link Route#Route}. */
  public static Lanes only(String node, List<URI> addresses, Calls calls, ReplicationLevel level) {
    Lanes lanes = new Lanes(calls, level);
    lanes.add(node, addresses, () -> {});
    return lanes;
  }

  private void add(String node, List<URI> addresses, Runnable onProbed) {
    Route route = new Route(calls, node, addresses, onProbed);
    lanes.add(new Lane(route, calls, this));
  }

  private void discover() {
    calls.directory().members().forEach(this::addIfNew);
    unpark();
  }

  private synchronized void addIfNew(String node, URI address) {
    // A lane that has not found its node yet can be compared only by its address.
    boolean known =
        lanes.stream()
            .map(Lane::route)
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

  /** All lanes, the nearest first. */
  public List<Lane> all() {
    return List.copyOf(lanes);
  }

  /** The lanes that are up, or all if none is. */
  public List<Lane> choice() {
    List<Lane> up = lanes.stream().filter(Lane::isUp).toList();
    return up.isEmpty() ? all() : up;
  }

  /** Gives a write to the first lane that is up, or parks it. */
  public void dispatch(Line line) {
    if (line.isDone() || offer(line)) {
      return;
    }
    // Drop timed-out writes from the head, because they still hold their bytes.
    for (Line head = parked.peek(); head != null && head.isDone(); head = parked.peek()) {
      parked.remove(head);
    }
    parked.add(line);
    // A lane may have recovered since the offer, and found nothing parked.
    unpark();
  }

  private boolean offer(Line line) {
    for (Lane lane : lanes) {
      if (lane.offer(line)) {
        return true;
      }
    }
    return false;
  }

  /** Dispatches the parked writes, as long as any lane is up. */
  void unpark() {
    while (!parked.isEmpty() && lanes.stream().anyMatch(Lane::isUp)) {
      Line line = parked.poll();
      if (line != null && !line.isDone() && !offer(line)) {
        parked.add(line);
      }
    }
  }

  /** Stops probing the nodes. */
  public synchronized void close() {
    closed = true;
    lanes.forEach(Lane::close);
  }

  /** The failure of a call that none of these nodes has taken. */
  public static UnavailableException unavailable(
      String what, List<Lane> tried, @Nullable Throwable last) {
    String nodes =
        tried.stream().map(lane -> lane.route().description()).collect(Collectors.joining(", "));
    return new UnavailableException(
        what
            + "; tried "
            + nodes
            + (last == null ? "" : "; last error: " + Calls.cause(last))
            + HostServer.bootHint(),
        last);
  }
}
