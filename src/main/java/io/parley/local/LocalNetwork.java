package io.parley.local;

import io.parley.crdt.Origin;
import io.parley.gossip.ClockReading;
import io.parley.gossip.Message;
import io.parley.replica.Store;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Nodes in one process that gossip with each other. A message arrives in the next {@link #round},
 * or never if its sender or its receiver is cut off then.
 *
 * <p>The same calls with the same seed give the same run.
 */
public final class LocalNetwork {
  /** The default time between two rounds. */
  private static final long ROUND_MICROS = 500_000;

  /** A node that starts waits for a second to learn that it is alone. */
  private static final int JOINING_ROUNDS = 10;

  private record Sent(String from, String to, Message message) {}

  private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
  private final Queue<Sent> sent = new ArrayDeque<>();
  private final Set<String> away = new TreeSet<>();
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
   * @param store the node's store; must not be shared
   */
  public LocalNode join(String id, Store store) {
    nodes.remove(Origin.requireNodeId(id));
    LocalNode joining = new LocalNode(id, store, this, new Random(random.nextLong()));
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

  /** Half a second passes, every node gossips, and all resulting messages arrive. */
  public void round() {
    elapsed += ROUND_MICROS;
    nodes.values().forEach(LocalNode::gossip);
    for (Sent next = sent.poll(); next != null; next = sent.poll()) {
      LocalNode to = nodes.get(next.to());
      if (to != null && !away.contains(next.from()) && !away.contains(next.to())) {
        to.receive(next.message());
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
