package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Simulates three nodes whose messages take up to minutes, and whose work takes time. A link keeps
 * its messages in order, as a connection does. The node n2 returns after the others have written.
 */
final class DelayedWorld {
  static final long SECOND = 1_000_000;
  static final long ROUND = SECOND / 2;
  static final long PAGE_BYTES = 512 * 1024;

  /** How long a message takes, in microseconds. */
  interface Delay {
    /** The delay of a message that is sent this many microseconds after n2 returned. */
    long of(String from, String to, long sent);
  }

  private record Event(long time, long number, Runnable action) {}

  final List<DelayedNode> nodes = new ArrayList<>();
  Delay delay = (from, to, sent) -> 1_000;

  /** Whether a message to a node is lost. */
  BiPredicate<String, Message> lost = (to, message) -> false;

  BiPredicate<String, Message> doubled = (to, message) -> false;

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
  private final Map<List<String>, Long> lastArrivals = new HashMap<>();
  private long now;
  private long numbers;
  private long returned;
  private long writtenBytes;

  DelayedWorld() {
    for (int i = 0; i < 3; i++) {
      nodes.add(new DelayedNode(this, "n" + i));
    }
    start(nodes.get(0), new MemoryStore());
    start(nodes.get(1), new MemoryStore());
    run(3 * SECOND);
  }

  /** Starts a node's process, or kills it and starts it again. */
  void start(DelayedNode node, MemoryStore store) {
    node.start(store, ++numbers);
    for (DelayedNode other : nodes) {
      if (other != node && other.isUp()) {
        node.meets(other);
        other.meets(node);
      }
    }
  }

  /** Starts n2 without data. */
  void comeBack() {
    returned = now;
    start(late(), new MemoryStore());
  }

  DelayedNode late() {
    return nodes.get(2);
  }

  List<DelayedNode> healthy() {
    return nodes.subList(0, 2);
  }

  /**
   * Lets n0 and n1 write about this many pages.
   *
   * @param replaces whether each commit replaces a cell, so that no page can be committed alone
   * @param origins how many incarnations the writes are spread over
   */
  void backlog(int pages, boolean replaces, int origins) {
    int commits = 10 * pages;
    for (int i = 0; i < commits; i++) {
      int incarnations = (i + 1) * origins / commits - i * origins / commits;
      for (int k = 0; k < incarnations; k++) {
        long incarnation = 1_000 + numbers++;
        nodes
            .get(i % 2)
            .write(
                batch -> {
                  batch.startIncarnation(incarnation);
                  write(batch, 1, false);
                });
      }
      nodes.get(i % 2).write(batch -> write(batch, 50_000, replaces));
      run(10_000);
    }
    run(2 * SECOND);
  }

  /** Lets a node write while the condition holds: each round at first, and then less often. */
  void keepWriting(DelayedNode node, BooleanSupplier condition) {
    if (condition.getAsBoolean()) {
      node.write(batch -> write(batch, 100, true));
      after(Math.max(ROUND, sinceReturn() / 40), () -> keepWriting(node, condition));
    }
  }

  private void write(WriteBatch batch, int bytes, boolean replaces) {
    writtenBytes += batch.append("text/plain", new byte[bytes]).weight();
    if (replaces) {
      batch.increment("count", 1);
    }
  }

  /** The weight of all entries so far. */
  long writtenBytes() {
    return writtenBytes;
  }

  /** All that has been committed anywhere. */
  VersionVector written() {
    return nodes.stream()
        .filter(DelayedNode::isUp)
        .map(DelayedNode::versions)
        .reduce(VersionVector.EMPTY, VersionVector::merge);
  }

  void send(String from, String to, Message message) {
    DelayedNode receiver = nodes.get(Integer.parseInt(to.substring(1)));
    if (!lost.test(to, message)) {
      long arrival =
          lastArrivals.merge(List.of(from, to), now + delay.of(from, to, sinceReturn()), Math::max);
      for (int copies = doubled.test(to, message) ? 2 : 1; copies > 0; copies--) {
        after(arrival - now, () -> receiver.arrived(message));
      }
    }
  }

  void after(long micros, Runnable action) {
    events.add(new Event(now + micros, numbers++, action));
  }

  void run(long micros) {
    long end = now + micros;
    while (!events.isEmpty() && events.element().time() <= end) {
      Event event = events.remove();
      now = event.time();
      event.action().run();
    }
    now = end;
  }

  /** Runs until the condition holds, and returns whether it did in time. */
  boolean within(long micros, BooleanSupplier condition) {
    for (long end = now + micros; now < end && !condition.getAsBoolean(); ) {
      run(SECOND / 20);
    }
    return condition.getAsBoolean();
  }

  long now() {
    return now;
  }

  long sinceReturn() {
    return now - returned;
  }
}
