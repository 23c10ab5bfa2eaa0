package io.parley.gossip;

import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.local.MemoryStore;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Restamping;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A node that the test drives by hand. Its messages wait in the outbox until the test delivers or
 * drops them.
 */
final class Server implements Transport {
  record Sent(String to, Message message) {}

  final String id;
  final MemoryStore store;
  final Replica replica;
  final Gossip gossip;
  final Committer committer;
  final List<Sent> outbox = new ArrayList<>();
  final List<String> ignored = new ArrayList<>();

  int protocol = Protocol.VERSION;

  /** The peers that speak another protocol. */
  private final Set<String> incompatible = new TreeSet<>();

  /** The elapsed time and this node's wall clock offset, in microseconds. */
  long elapsed;

  long skew;

  Server(String id, MemoryStore store, long seed) {
    this.id = id;
    this.store = store;
    replica = Replica.open(id, store, seed, Replicas.MAX_AHEAD, new SplittableRandom(1));
    gossip = new Gossip(replica, this, new Random(seed), GossipSettings.DEFAULT);
    committer = new Committer(replica, gossip);
  }

  /** Servers n0, n1 … that know each other and take writes. */
  static List<Server> group(int size) {
    List<Server> group = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      group.add(new Server("n" + i, new MemoryStore(), i + 1));
    }
    connect(group);
    join(group);
    return group;
  }

  static void connect(List<Server> group) {
    for (Server one : group) {
      group.forEach(one::meets);
    }
  }

  void meets(Server other) {
    if (other.protocol == protocol) {
      incompatible.remove(other.id);
      gossip.peerUp(other.id, "");
    } else {
      incompatible.add(other.id);
      gossip.peerIncompatible(other.id, "", other.protocol);
    }
  }

  /** Runs lossless rounds until all nodes accept writes. */
  static void join(List<Server> group) {
    for (int i = 0; i < 5 && !group.stream().allMatch(s -> s.gossip.writable()); i++) {
      round(group);
    }
  }

  /** Runs a lossless round on each node, late enough that no message counts as in flight. */
  static void round(List<Server> group) {
    group.forEach(server -> server.elapsed += LossRecovery.LOST_MICROS);
    group.forEach(Server::round);
    settle(group);
  }

  /** Delivers all messages within {@code group} and drops the rest. */
  static void settle(List<Server> group) {
    Map<String, Server> byId = new TreeMap<>();
    group.forEach(server -> byId.put(server.id, server));
    for (boolean busy = true; busy; ) {
      busy = false;
      for (Server from : group) {
        for (Sent sent : from.take()) {
          if (byId.containsKey(sent.to())) {
            byId.get(sent.to()).receive(sent.message());
            busy = true;
          }
        }
      }
    }
  }

  @Override
  public void ignore(String node) {
    ignored.add(node);
  }

  /** Simulates one timer tick. */
  void round() {
    gossip.round(clocks());
  }

  /** Begins restamping. {@code told} gets the peers that have not answered. */
  Restamping beginRestamping(List<Set<String>> told) {
    committer.refresh();
    return gossip.beginRestamping(clocks(), told::add);
  }

  /** Finishes restamping. */
  void restamp() {
    committer.refresh();
    committer.restamp(gossip.restamping(clocks()));
    gossip.endRestamping();
  }

  private ClockReading clocks() {
    return new ClockReading(Replicas.NOW + elapsed + skew, elapsed);
  }

  /** Empties the outbox and returns its messages. */
  List<Sent> take() {
    List<Sent> taken = List.copyOf(outbox);
    outbox.clear();
    return taken;
  }

  /** Returns the outbox messages of one kind. */
  <M extends Message> List<M> take(Class<M> kind) {
    return take().stream().map(Sent::message).filter(kind::isInstance).map(kind::cast).toList();
  }

  void receive(Message... messages) {
    turn(
        batch -> {
          for (Message message : messages) {
            gossip.receive(message, batch);
          }
        });
  }

  void append() {
    turn(batch -> batch.append("text/plain", new byte[] {1}));
  }

  /** Runs one turn of the writer. The test must handle store failures. */
  void turn(Consumer<WriteBatch> work) {
    turn(committer.begin(clocks()), work);
  }

  /** Runs a turn whose timestamps lead this node's time by {@code ahead}. */
  void turn(Consumer<WriteBatch> work, long ahead) {
    turn(replica.begin(committer.begin(clocks()).now() + ahead), work);
  }

  private void turn(WriteBatch batch, Consumer<WriteBatch> work) {
    try {
      work.accept(batch);
    } catch (StoreException e) {
      committer.abandon();
      throw e;
    }
    committer.commit(batch);
  }

  long version() {
    return replica.state().version(replica.state().current());
  }

  /** Returns this node's view of a peer. */
  Peer peer(Server other) {
    return gossip.peers().stream().filter(p -> p.node().equals(other.id)).findFirst().orElseThrow();
  }

  long refused(io.parley.replica.Refusal reason) {
    return gossip.statistics().refused().getOrDefault(reason, 0L);
  }

  @Override
  public void send(String node, Message message) {
    if (!incompatible.contains(node)) {
      outbox.add(new Sent(node, message));
    }
  }

  @Override
  public void broadcast(PushMessage message) {
    gossip.peers().forEach(peer -> send(peer.node(), message));
  }
}
