package io.parley.embedded;

import static io.parley.it.support.Eventually.eventually;

import io.parley.client.Parley;
import io.parley.it.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Three embedded nodes in the test's JVM, which gossip over loopback. */
final class EmbeddedCluster implements AutoCloseable {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  private final Path folder;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, ParleyNode> nodes = new ConcurrentHashMap<>();

  EmbeddedCluster(Path folder) {
    this.folder = folder;
    IDS.forEach(id -> ports.put(id, Ports.reserved()));
    IDS.forEach(this::start);
    awaitEqual();
  }

  void start(String id) {
    nodes.put(
        id,
        ParleyNode.builder(folder.resolve(id))
            .temporary()
            .set("parley.node-id", id)
            .set("parley.hazelcast.port", ports.get(id).toString())
            .set(
                "parley.hazelcast.members",
                ports.values().stream()
                    .map(port -> "127.0.0.1:" + port)
                    .collect(Collectors.joining(",")))
            .set("parley.cluster.secret", "the-secret-of-one-cluster-in-a-test")
            .set("parley.gossip.interval", "100ms")
            .set("parley.archive.url", archive().toString())
            .set("parley.db.sync", "false")
            .start());
  }

  private Path archive() {
    try {
      return Files.createDirectories(folder.resolve("archive"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ParleyNode node(String id) {
    return nodes.get(id);
  }

  Parley client(String id) {
    return node(id).client();
  }

  /** Cuts every node off, and waits until each has noticed. */
  void split() {
    for (String id : IDS) {
      node(id)
          .peers()
          .splitFrom(IDS.stream().filter(other -> !other.equals(id)).collect(Collectors.toSet()));
    }
    awaitPeers(peer -> peer.state() == Peers.State.UNREACHABLE);
  }

  void heal() {
    IDS.forEach(id -> node(id).peers().splitFrom(Set.of()));
    awaitEqual();
  }

  void awaitEqual() {
    awaitPeers(Peers.Peer::inSync);
    eventually(
        "equal replicas",
        () -> IDS.stream().map(id -> client(id).replica().stateDigest()).distinct().count(),
        digests -> digests == 1);
  }

  private void awaitPeers(Predicate<Peers.Peer> wanted) {
    for (String id : IDS) {
      eventually(
          "the peers of " + id,
          () -> node(id).peers().list(),
          peers -> peers.size() == IDS.size() - 1 && peers.stream().allMatch(wanted));
    }
  }

  @Override
  public void close() {
    nodes.values().forEach(ParleyNode::close);
  }
}
