package io.parley.local;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockReading;
import io.parley.gossip.Message;
import io.parley.head.HeadsState;
import io.parley.replica.LogIndex;
import io.parley.replica.Store;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in one process that gossip with each other. A message arrives in the next {@link #round} or
 * {@link #settle}, or never if its sender cannot reach its receiver then.
 *
 * <p>The same calls with the same seed give the same run.
 */
public final class LocalNetwork {
  /** The default time between two rounds. */
  private static final long ROUND_MICROS = 500_000;

  /** Enough rounds for a new node to accept writes. It waits a second to learn that it is alone. */
  private static final int JOINING_ROUNDS = 10;

  /** Far more rounds than any timeout of the protocol takes. */
  private static final int MAX_SETTLING_ROUNDS = 1000;

  private record Sent(String from, String to, Message message) {}

  private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
  private final Queue<Sent> sent = new ArrayDeque<>();
  private final Set<String> away = new TreeSet<>();

  /** The side of each node that the current split names. All other nodes are on side -1. */
  private final Map<String, Integer> sides = new HashMap<>();

  private final Random random;
  private final long start;
  private long elapsed;

  /**
   * @param start the time at which it begins, microseconds since the epoch
   */
  public LocalNetwork(long start, long seed) {
    this.start = start;
    this.random = new Random(seed);
  }

  /** A new node with an empty store in memory. */
  public LocalNode join(String id) {
    return join(id, new MemoryStore());
  }

  /**
   * Adds a node, which accepts writes when this returns.
   *
   * @param id see {@link Origin#requireNodeId}; an existing node with this id is replaced, as in a
   *     restart
   * @param store the node's store; must not be shared. Unless it is a {@link MemoryStore},
   *     retention needs {@link #join(String, Store, LogIndex)}
   */
  public LocalNode join(String id, Store store) {
    return join(id, store, store instanceof MemoryStore memory ? memory.index() : null);
  }

  /**
   * As {@link #join(String, Store)}.
   *
   * @param index of the store's log; without one, the node runs no cleaner
   */
  public LocalNode join(String id, Store store, @Nullable LogIndex index) {
    nodes.remove(Origin.requireNodeId(id));
    LocalNode joining = new LocalNode(id, store, index, this, new Random(random.nextLong()));
    for (LocalNode other : nodes.values()) {
      other.meets(id);
      joining.meets(other.id());
    }
    nodes.put(id, joining);
    for (int i = 0; i < JOINING_ROUNDS && !joining.isWritable(); i++) {
      round();
    }
    return joining;
  }

  /** From now on nothing reaches this node, and nothing that it sends arrives. */
  public void cutOff(String id) {
    away.add(id);
  }

  /** Ends {@link #cutOff}. */
  public void reconnect(String id) {
    away.remove(id);
  }

  /**
   * Lets nodes reach only those of their own side. Nodes that are not named form one more side, so
   * an empty list connects all. It replaces any earlier split, and the nodes notice it at once.
   */
  public void split(List<Set<String>> groups) {
    sides.clear();
    for (int i = 0; i < groups.size(); i++) {
      for (String id : groups.get(i)) {
        sides.put(id, i);
      }
    }
    for (LocalNode node : nodes.values()) {
      for (String other : nodes.keySet()) {
        if (!sameSide(node.id(), other)) {
          node.loses(other);
        } else if (!other.equals(node.id())) {
          node.meets(other);
        }
      }
    }
  }

  /** Whether messages between these nodes arrive. */
  public boolean connected(String one, String other) {
    return !away.contains(one) && !away.contains(other) && sameSide(one, other);
  }

  private boolean sameSide(String one, String other) {
    return sides.getOrDefault(one, -1).equals(sides.getOrDefault(other, -1));
  }

  /**
   * Delivers messages and gossips until connected nodes have the same writes. Time passes only if
   * the protocol waits for it.
   *
   * @throws IllegalStateException if they do not converge
   */
  public void settle() {
    deliver();
    if (!settled()) {
      nodes.values().forEach(LocalNode::gossipNow);
      deliver();
    }
    for (int rounds = 0; !settled(); rounds++) {
      if (rounds == MAX_SETTLING_ROUNDS) {
        throw new IllegalStateException("The nodes still differ after " + rounds + " rounds");
      }
      round();
    }
  }

  private boolean settled() {
    for (LocalNode one : nodes.values()) {
      for (LocalNode other : nodes.values()) {
        if (connected(one.id(), other.id())
            && !one.state().version().covers(other.state().version())) {
          return false;
        }
      }
    }
    return true;
  }

  /** The time on all nodes, in microseconds since the epoch. */
  public long time() {
    return start + elapsed;
  }

  /** Lets time pass without gossip, up to this {@link #time}. An earlier one changes nothing. */
  public void advanceTo(long time) {
    elapsed = Math.max(elapsed, time - start);
  }

  /**
   * Half a second passes, every node gossips and runs a step of its cleaner, and all resulting
   * messages arrive.
   */
  public void round() {
    elapsed += ROUND_MICROS;
    nodes.values().forEach(LocalNode::gossip);
    nodes.values().forEach(LocalNode::clean);
    deliver();
  }

  /** As {@link #settle}, and finishes the retention, erasure and expiry that are due. */
  public void clean() {
    List<VersionVector> before;
    do {
      settle();
      before = versions();
      // Cleaning needs to know which writes are stable. The poll fetches the peers' reports, and
      // the round after it evaluates them. A cleaner's own writes may make more work due, so all
      // this repeats until nobody writes.
      nodes.values().forEach(LocalNode::pollPeers);
      deliver();
      nodes.values().forEach(LocalNode::gossipNow);
      deliver();
      for (LocalNode node : nodes.values()) {
        boolean more = true;
        while (more) {
          more = node.clean();
          deliver();
        }
      }
    } while (!versions().equals(before));
  }

  private List<VersionVector> versions() {
    return nodes.values().stream().map(node -> node.state().version()).toList();
  }

  /**
   * Lets the nodes that {@linkplain LocalNode#signWith have keys} sign and exchange heads, until
   * none changes. No time passes.
   */
  public void sign() {
    List<HeadsState> before;
    do {
      before = heads();
      nodes.values().forEach(LocalNode::sign);
      deliver();
    } while (!heads().equals(before));
  }

  private List<HeadsState> heads() {
    return nodes.values().stream().map(LocalNode::heads).toList();
  }

  private void deliver() {
    for (Sent next = sent.poll(); next != null; next = sent.poll()) {
      LocalNode to = nodes.get(next.to());
      if (to != null && connected(next.from(), next.to())) {
        to.receive(next.message());
        to.runHeadTasks();
      }
    }
  }

  void send(String from, String to, Message message) {
    sent.add(new Sent(from, to, message));
  }

  void sendToAll(String from, Message message) {
    nodes.keySet().stream().filter(to -> !to.equals(from)).forEach(to -> send(from, to, message));
  }

  ClockReading clock() {
    return new ClockReading(start + elapsed, elapsed);
  }
}
