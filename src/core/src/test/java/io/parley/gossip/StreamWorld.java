package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A {@link SimulatedWorld} with producers that retry at any node, consumers that change nodes, and
 * nodes that forget ids as soon as they may (I15). It has no lying member, which would keep
 * everything from becoming stable.
 */
class StreamWorld {
  static final List<String> REACHED =
      List.of(
          "append DUPLICATE",
          "append CONFLICT",
          "copy skipped",
          "conflict delivered",
          "behind",
          "read past lost writes",
          "id expired");

  /** With a fanout of 1, it takes many rounds until each node has heard from each. */
  static final int MAX_ROUNDS = 200;

  final SimulatedWorld world;
  final Random random;
  private final StreamProducer producer;
  private final List<StreamConsumer> consumers;
  private boolean diskLost;

  StreamWorld(long seed) {
    world = new SimulatedWorld(seed, this);
    random = world.random();
    producer = new StreamProducer(world);
    long from = world.clock() + 1_000_000;
    consumers =
        Stream.of(
                EntryFilter.ALL,
                EntryFilter.ALL.inStreams(List.of(new StreamPattern("orders.*"))),
                new EntryFilter(List.of(), "key0", 0, Long.MAX_VALUE),
                new EntryFilter(List.of(), null, from, from + 4_000_000))
            .map(filter -> new StreamConsumer(world, filter))
            .toList();
  }

  SimulatedWorld.Outcome run() {
    world.after(1, this::act);
    return world.run();
  }

  private void act() {
    SimulatedNode node = any(world.nodes());
    if (node.up() && !world.chaos().unreadable(node)) {
      if (random.nextBoolean()) {
        any(consumers).read(node, 1 + random.nextInt(20));
      } else if (!world.network().healed()) {
        node.ask(producer.request(node));
      }
    }
    world.after(random.nextInt(world.network().healed() ? 400_000 : 60_000), this::act);
  }

  /**
   * Expires with a retention of zero, so that stability alone protects the ids. That cannot cover a
   * removed peer, or a lost disk that this node has yet to hear of.
   */
  void expire(SimulatedNode node) {
    GossipStatus status = node.gossip().status();
    if (diskLost
        || world.chaos().unreadable(node)
        || status.peers().stream().anyMatch(peer -> peer.state() == Peer.State.REMOVED)) {
      return;
    }
    for (SimulatedNode other : world.nodes()) {
      Violation.unless(
          other.vector().covers(status.stable()),
          "I15 stable at %s is %s, but %s has %s",
          node.id(),
          status.stable(),
          other.id(),
          other.vector());
    }
    producer.expire(node.store().index(), status.stable());
  }

  /** Whether a seed gets a {@link Scenario#small} scenario. The constructor calls it. */
  boolean isSmall(long seed) {
    return false;
  }

  void onlyLeft(VersionVector left) {
    diskLost = true;
    consumers.forEach(consumer -> consumer.onlyLeft(left));
  }

  void reissues(Origin origin, long version) {
    consumers.forEach(consumer -> consumer.reissues(origin, version));
  }

  /** No consumer may stay blocked, and everything must become stable. */
  void finish() {
    for (StreamConsumer consumer : consumers) {
      SimulatedNode node = any(world.nodes());
      Violation.unless(
          world.within(MAX_ROUNDS, one -> one != node || consumer.drain(node)),
          "I15 %s stays behind a cursor",
          node.id());
    }
    VersionVector all = any(world.nodes()).vector();
    Violation.unless(
        world.within(MAX_ROUNDS, node -> node.gossip().status().stable().covers(all)),
        "%s does not become stable",
        all);
  }

  <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
