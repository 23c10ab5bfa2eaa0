package io.parley.client.testing;

import io.parley.client.Connection;
import io.parley.client.Parley;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Parley nodes in memory, for unit tests. It opens no port and no file. Thread-safe.
 *
 * <pre>{@code
 * try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
 *   cluster.split();
 *   cluster.client("n1").counter("visits").add(1);
 *   cluster.client("n2").counter("visits").add(2);
 *   cluster.heal();
 *   cluster.client("n1").counter("visits").value();  // 3
 * }
 * }</pre>
 *
 * <p>When a write returns, every connected node has it. A write whose replication level cannot be
 * reached fails at once with {@link io.parley.client.NotReplicatedException}.
 *
 * @since 1.0.0
 */
public final class InMemoryCluster implements AutoCloseable {
  private static final int MAX_NODES = 32;

  private final List<String> ids;
  private final MemoryNodes nodes;
  private final HttpClient http;
  private final Map<String, Parley> clients = new HashMap<>();
  private boolean closed;

  private InMemoryCluster(List<String> ids) {
    this.ids = ids;
    this.nodes = new MemoryNodes(ids);
    this.http = nodes.http();
  }

  /** Starts 1 to 32 empty, connected nodes, named {@code n1}, {@code n2} and so on. */
  public static InMemoryCluster start(int nodes) {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException("nodes: got " + nodes + ", want 1 to " + MAX_NODES);
    }
    return new InMemoryCluster(IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList());
  }

  /** The ids of the nodes. */
  public List<String> nodes() {
    return ids;
  }

  /** The client of {@code n1}. */
  public Parley client() {
    return client(ids.get(0));
  }

  /** The client that calls only this node. It is shared, and the cluster closes it. */
  public synchronized Parley client(String node) {
    requireOpen();
    return clients.computeIfAbsent(node, id -> connection(id).connect());
  }

  /** Starts building another client for a node, such as one with a level. The caller closes it. */
  public Connection connection(String node) {
    requireOpen();
    requireNode(node);
    return Parley.at(MemoryNodes.address(node)).login("test", "test").httpClient(http);
  }

  /** Disconnects every node from all others. Clients still reach their nodes. */
  public void split() {
    nodes.split(ids.stream().map(Set::of).toList());
  }

  /** Makes two sides: these nodes, and all the rest. It replaces any earlier split. */
  public void split(String node, String... others) {
    Set<String> side = new HashSet<>(List.of(others));
    side.add(node);
    side.forEach(this::requireNode);
    if (side.size() == ids.size()) {
      throw new IllegalArgumentException(
          "split: got all of " + ids + ", want only the nodes of one side");
    }
    nodes.split(List.of(side));
  }

  /** Reconnects all nodes. They have the same state when this returns. */
  public void heal() {
    nodes.split(List.of());
  }

  /**
   * Moves the clocks of all nodes forward. When it returns, the registers, counters, entries and
   * checkpoints that are due have expired.
   */
  public void advance(Duration time) {
    if (time.isNegative() || time.compareTo(Duration.ofDays(365)) > 0) {
      throw new IllegalArgumentException("time: got " + time + ", want 0 to 365 days");
    }
    nodes.advance(time);
  }

  /**
   * Damages a partition's newest intact checkpoint, as a bad disk would. A restore then repairs it
   * from a connected node, or else takes the one before. Equal chunks are stored once, so other
   * states with the same bytes are damaged too.
   *
   * @param at the nodes; all if none is given
   * @throws IllegalStateException if a node has no intact state of the partition
   */
  public void damageCheckpoint(String group, int partition, String... at) {
    List<String> chosen = at.length == 0 ? ids : List.of(at);
    chosen.forEach(this::requireNode);
    nodes.damageCheckpoint(group, partition, chosen);
  }

  private void requireNode(String node) {
    if (!ids.contains(node)) {
      throw new IllegalArgumentException("node: got \"" + node + "\", want one of " + ids);
    }
  }

  private synchronized void requireOpen() {
    if (closed) {
      throw new IllegalStateException("The cluster is closed");
    }
  }

  /** Closes the shared clients, which ends their watches and consumers. */
  @Override
  public synchronized void close() {
    closed = true;
    // An interrupted thread does not wait for open writes, whose data ends here anyway.
    boolean interrupted = Thread.interrupted();
    Thread.currentThread().interrupt();
    clients.values().forEach(Parley::close);
    if (!interrupted) {
      Thread.interrupted();
    }
    nodes.close();
  }
}
