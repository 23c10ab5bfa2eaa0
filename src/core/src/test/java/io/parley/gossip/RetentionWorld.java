package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.Absence;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.retention.Cleaner;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link SimulatedWorld} whose nodes erase, expire, cut, reset and purge as soon as they may (I19
 * to I21). It adds two faults: a node that all remove and that returns, and pages without bodies.
 */
class RetentionWorld extends StreamWorld {
  /** The time in the absence of a body that the network has withheld. */
  static final long INVENTED = 1;

  static final List<String> RETENTION_REACHED =
      List.of(
          "body ERASED",
          "body EXPIRED",
          "body fetched",
          "cut",
          "jump",
          "expired for a jump",
          "purged",
          "reconciled away",
          "held by PEER",
          "held by GROUP",
          "held by STREAM",
          "counted past a reset",
          "register expired");

  private static final Cleaner.Options AT_ONCE =
      new Cleaner.Options(Duration.ZERO, Duration.ZERO, () -> 1);

  private final Map<Gossip, Cleaner> cleaners = new HashMap<>();
  private final Map<Gossip, MemoryStore> stores = new HashMap<>();
  private final RetentionChecker checker = (RetentionChecker) world.checker();
  private final RetentionWorkload workload = new RetentionWorkload(world, checker, hasPatterns());
  private final boolean withholds = random.nextInt(4) == 0;

  RetentionWorld(long seed) {
    super(seed);
  }

  /** The constructor calls it. */
  boolean hasPatterns() {
    return false;
  }

  @Override
  SimulatedWorld.Outcome run() {
    world.after(1, this::write);
    if (random.nextInt(3) == 0) {
      // It must come before the quiet phase, which is early in a small scenario.
      int millis = Math.min(4_000, world.scenario().millis());
      world.after(500L * millis + random.nextInt(1_000 * millis), this::exile);
    }
    return world.run();
  }

  private void write() {
    SimulatedNode node = any(world.nodes());
    if (!world.network().healed()) {
      if (node.up()) {
        node.ask(workload.request(node));
      }
      world.after(random.nextInt(200_000), this::write);
    }
  }

  /** Lasts until something else mends the links and registers the node. */
  private void exile() {
    SimulatedNode exiled = any(world.nodes());
    for (SimulatedNode other : world.nodes()) {
      if (other != exiled && other.up() && !world.chaos().calm()) {
        world.network().cut(other.id(), exiled.id());
        world.network().cut(exiled.id(), other.id());
        other.gossip().remove(exiled.id());
      }
    }
    world.membership().linksChanged();
  }

  Message withhold(Message message) {
    if (!withholds
        || world.network().healed()
        || !(message instanceof PageMessage page)
        || random.nextInt(4) > 0) {
      return message;
    }
    Absence invented = new Absence(any(List.of(Absence.Cause.values())), INVENTED, null);
    List<Delta> deltas =
        page.deltas().stream()
            .map(
                delta ->
                    new Delta(
                        delta.origin(),
                        delta.from(),
                        delta.to(),
                        delta.cells().stream()
                            .map(
                                cell ->
                                    cell instanceof Entry entry ? entry.without(invented) : cell)
                            .toList(),
                        delta.head(),
                        delta.start(),
                        delta.purged()))
            .toList();
    return new PageMessage(
        page.sender(), page.have(), page.basis(), deltas, page.more(), page.end());
  }

  @Override
  void expire(SimulatedNode node) {

    if (node.gossip().peers().stream().anyMatch(peer -> peer.state() == Peer.State.REMOVED)) {
      checker.peerRemoved();
    }
    // A failover replaces the store of a running node.
    if (!node.store().equals(stores.put(node.gossip(), node.store()))) {
      cleaners.put(
          node.gossip(),
          new Cleaner(
              node.replica(),
              node.gossip(),
              node.store().index(),
              key -> Optional.empty(),
              AT_ONCE));
    }
    Cleaner cleaner = cleaners.get(node.gossip());
    node.maintain(
        (batch, history, staged) -> {
          long before = batch.version(batch.current());
          if (cleaner.step(batch, batch.now())) {
            expire(node);
          }
          checker.expiries.staged(node, batch, before);
          RetentionWorkload.record(batch, history, staged);
          cleaner.status().holds().forEach(hold -> world.count("held by " + hold.kind()));
        });
  }

  @Override
  void onlyLeft(VersionVector left) {
    checker.diskLost();
  }

  /** Without faults, all work must end. */
  void settle() {
    SimulatedNode first = world.nodes().get(0);
    first.ask(workload.release());
    Violation.unless(
        world.within(2 * MAX_ROUNDS, node -> world.equal() && checker.unfinished(node).isEmpty()),
        "the cleaners do not finish: equal %s, %s",
        world.equal(),
        world.nodes().stream().map(checker::unfinished).toList());
  }

  @Override
  void finish() {
    world.nodes().forEach(checker::finish);
  }
}
