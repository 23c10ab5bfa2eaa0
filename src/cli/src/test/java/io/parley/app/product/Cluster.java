package io.parley.app.product;

import io.parley.app.site.Secret;
import io.parley.archive.MemoryObjects;
import io.parley.archive.ObjectStore;
import io.parley.export.MemoryBackup;
import io.parley.gossip.Message;
import io.parley.replica.Changes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Headquarters or a shop: its nodes, the network between them, and its archive. */
final class Cluster {
  private record Sent(String from, String to, Message message) {}

  /** The databases of all nodes, and the archive. */
  record Backup(Map<String, Disk> disks, Map<String, ObjectStore.Stored> objects) {}

  final String name;
  final int size;
  final Clock clock;
  final Random random;
  final MemoryObjects archive = new MemoryObjects();
  final Map<String, String> settings = new HashMap<>();
  DataSource warehouse;

  /** A shop's way to headquarters, and its token. */
  io.parley.app.site.service.link.Transport line;

  Secret token;

  /** Is told of each commit at any node. */
  Consumer<Changes> observer = changes -> {};

  /** Signing takes most of the time, and only links and archives need it. */
  boolean signs = true;

  private final Map<String, Server> nodes = new TreeMap<>();
  private final Map<String, MemoryBackup> backups = new HashMap<>();
  private final Queue<Sent> sent = new ArrayDeque<>();

  /** The node that reaches no other; null if all are connected. */
  private String isolated;

  Cluster(String name, int size, Clock clock, long seed) {
    this.name = name;
    this.size = size;
    this.clock = clock;
    this.random = new Random(seed);
    settings.put("parley.archive.url", "s3://memory");
  }

  void start() {
    for (int i = 1; i <= size; i++) {
      boot("n" + i, Disk.empty());
    }
    join();
  }

  List<Server> nodes() {
    return List.copyOf(nodes.values());
  }

  Server first() {
    return node("n1");
  }

  Server node(String id) {
    return nodes.get(id);
  }

  private void boot(String id, Disk disk) {
    sent.removeIf(one -> one.to().equals(id) || one.from().equals(id));
    Server started = new Server(id, disk, this);
    nodes.put(id, started);
    for (Server other : nodes.values()) {
      if (!other.id.equals(id)) {
        other.gossip.peerDown(id);
        // A server stores its peers.
        started.gossip.register(other.id);
      }
    }
    isolate(isolated);
  }

  void restart(Server node) {
    restart(node.id, node.disk);
  }

  void restart(String id, Disk disk) {
    if (!disk.equals(nodes.get(id).disk)) {
      backups.remove(id);
    }
    boot(id, disk);
    join();
  }

  /** A node in a split may need longer, and takes no writes until then. */
  private void join() {
    for (int i = 0; i < 6 && !nodes().stream().allMatch(one -> one.gossip.writable()); i++) {
      clock.pass(Duration.ofMillis(500));
      gossip();
    }
  }

  Backup backup() {
    Map<String, Disk> disks = new TreeMap<>();
    nodes.forEach((id, node) -> disks.put(id, node.disk.copy()));
    return new Backup(disks, new TreeMap<>(archive.contents()));
  }

  /** Adds to all continuous backups, and returns whether they now have everything. */
  boolean addIncrements() {
    return nodes().stream()
        .allMatch(one -> one.backUp(backups.computeIfAbsent(one.id, id -> new MemoryBackup())));
  }

  Backup continuousBackup() {
    Map<String, Disk> disks = new TreeMap<>();
    nodes.forEach((id, node) -> disks.put(id, node.restored(backups.get(id))));
    return new Backup(disks, new TreeMap<>(archive.contents()));
  }

  void restore(Backup backup) {
    List.copyOf(archive.contents().keySet()).forEach(archive::remove);
    backup.objects().forEach((key, object) -> archive.set(key, object.bytes()));
    nodes.clear();
    backups.clear();
    isolated = null;
    // A restore takes time, so it is later than every write in its backup.
    clock.pass(Duration.ofMillis(1));
    backup.disks().forEach((id, disk) -> boot(id, disk.restored(clock.now())));
    join();
  }

  /** Cuts one node off from the others, or connects all if it is null. */
  void isolate(String id) {
    isolated = id;
    for (Server node : nodes.values()) {
      for (String other : nodes.keySet()) {
        if (!areConnected(node.id, other)) {
          node.gossip.peerDown(other);
        } else if (!other.equals(node.id)) {
          node.gossip.peerUp(other, "local");
        }
      }
    }
  }

  boolean isSplit() {
    return isolated != null;
  }

  private boolean areConnected(String one, String other) {
    return one.equals(isolated) == other.equals(isolated);
  }

  void send(String from, String to, Message message) {
    sent.add(new Sent(from, to, message));
  }

  private void deliver() {
    while (!sent.isEmpty()) {
      Sent next = sent.remove();
      Server to = nodes.get(next.to());
      if (areConnected(next.from(), next.to())) {
        to.attempt(() -> to.receive(next.message()));
      }
    }
  }

  void gossip() {
    nodes().forEach(one -> one.attempt(() -> one.gossip.round(clock.reading())));
    deliver();
  }

  /** Every node gossips, signs and does its background work. */
  void tick() {
    gossip();
    if (signs) {
      nodes().forEach(one -> one.attempt(one::sign));
      deliver();
    }
    nodes().forEach(Server::work);
    deliver();
  }
}
