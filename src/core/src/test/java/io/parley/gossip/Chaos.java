package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Injects the faults that the scenario allows, and repairs them later. */
final class Chaos {
  private static final int MILLIS = 1_000;

  private enum StoreFault {
    REFUSES,
    COMMITS_AND_FAILS,
    DOWN
  }

  private record Copy(MemoryStore store, ReplicaState holds, VersionVector lacks) {}

  private final SimulatedWorld world;
  private final Random random;
  private final Map<String, StoreFault> faults = new HashMap<>();
  private final Map<String, Copy> copies = new HashMap<>();

  /** The origins of the older disks that were put back. */
  private final Set<Origin> setBack = new HashSet<>();

  private SimulatedNode restored;
  private boolean over;

  Chaos(SimulatedWorld world) {
    this.world = world;
    this.random = world.random();
  }

  long someSkew() {
    int max = world.scenario().skewMillis();
    return max == 0 ? 0 : (random.nextInt(2 * max) - max) * (long) MILLIS;
  }

  void stop() {
    over = true;
  }

  void strike() {
    if (over) {
      return;
    }
    world.after(random.nextInt(600 * MILLIS), this::strike);
    SimulatedNode node = world.nodes().get(random.nextInt(world.nodes().size()));
    if (calm()) {
      return;
    }
    Scenario scenario = world.scenario();
    switch (random.nextInt(8)) {
      case 0 -> when(scenario.partitions(), this::partition);
      case 1 -> when((scenario.crashes() || !node.isUpgraded()) && node.up(), () -> died(node));
      case 2 -> when(scenario.storeFailures() && node.up(), () -> failStore(node));
      case 3 -> when(scenario.lostDisks(), () -> loseDisk(node));
      case 4 -> when(scenario.clockJumps(), () -> jumpClock(node));
      case 5 -> when(scenario.clocksFarOff(), () -> putClockFarOff(node));

      case 6 -> when(scenario.administration() && node.up(), () -> administrate(node));
      default -> when(node.durable() != null && !node.rows().isDamaged(), () -> copyDisk(node));
    }
  }

  private static void when(boolean may, Runnable strike) {
    if (may) {
      strike.run();
    }
  }

  private void jumpClock(SimulatedNode node) {
    world.count("clock jumps");
    node.skew(someSkew() * (random.nextInt(3) - 1));
  }

  private void putClockFarOff(SimulatedNode node) {
    world.count("clocks far off");
    long micros = (70 + random.nextInt(20_000)) * 1_000L * MILLIS;
    node.skew(random.nextBoolean() ? micros : -micros);
    if (random.nextBoolean()) {
      later(3_000, () -> node.skew(0));
    }
  }

  private void copyDisk(SimulatedNode node) {
    copies.put(node.id(), new Copy(node.store().copy(), node.durable(), node.lacks()));
    if (world.scenario().lostDisks() && random.nextBoolean()) {
      later(1_000, () -> failOver(node));
    } else if (world.scenario().lostDisks() && !world.hasStreams()) {
      later(2_000, () -> loseDisk(node, copies.get(node.id()), false));
    }
  }

  /** Whether faults pause, as they do in worlds with streams until an older disk has joined. */
  boolean calm() {
    return restored != null;
  }

  /**
   * Called before each turn's writes. A node with an older disk may issue versions again only if no
   * disk has them. The history refuses any other version that is issued twice, which is a fork.
   *
   * @param origin under which the turn writes
   */
  void takesWrites(SimulatedNode node, Origin origin) {
    if (node == restored) {
      restored = null;
    }
    Origin stored = node.state().current();
    if (setBack.contains(stored) && !origin.equals(stored)) {
      world.count("an older disk left its origin");
    }
    if (setBack.contains(origin) && world.history().size(origin) > node.vector().get(origin)) {
      world.count("an older disk continued its origin");
      long left = world.nodes().stream().mapToLong(any -> any.vector().get(origin)).max().orElse(0);
      world.forget(origin, left);
    }
  }

  private void later(int millis, Runnable action) {
    world.after(
        random.nextInt(millis * MILLIS),
        () -> {
          if (!over) {
            action.run();
          }
        });
  }

  // ---- the network ----

  private void partition() {
    world.count("partitions");
    boolean oneWay = random.nextInt(3) == 0;
    List<SimulatedNode> some = new ArrayList<>(world.nodes());
    some.removeIf(node -> random.nextBoolean());
    for (SimulatedNode a : some) {
      for (SimulatedNode b : world.nodes()) {
        if (!some.contains(b)) {
          world.network().cut(a.id(), b.id());
          if (!oneWay) {
            world.network().cut(b.id(), a.id());
          }
        }
      }
    }
    mendLater();
  }

  private void mendLater() {
    world.membership().linksChanged();
    later(
        6_000,
        () -> {
          world.network().mend(id -> true);
          world.membership().linksChanged();
        });
  }

  /** Lets a node start before most of its peers can be reached. */
  private void cutOff(SimulatedNode node) {
    for (SimulatedNode other : world.nodes()) {
      if (other != node && random.nextInt(4) > 0) {
        world.network().cut(node.id(), other.id());
        world.network().cut(other.id(), node.id());
      }
    }
    mendLater();
  }

  // ---- processes ----

  void died(SimulatedNode node) {
    world.count("deaths");
    node.die();
    world.membership().died(node);
    later(
        2_500,
        () -> {
          if (!node.up()) {
            mend(node);
            world.start(node);
          }
        });
  }

  void beforeCommit(SimulatedNode node) {
    if (over || calm()) {
      return;
    }
    if (world.scenario().crashes() && random.nextInt(150) == 0) {
      throw new ProcessDied(node);
    }
    StoreFault fault = faults.get(node.id());
    if (fault == StoreFault.REFUSES || fault == StoreFault.DOWN) {
      throw new StoreException("the store refuses", null);
    }
  }

  void afterCommit(SimulatedNode node) {
    if (over || calm()) {
      return;
    }
    if (world.scenario().crashes() && random.nextInt(150) == 0) {
      throw new ProcessDied(node);
    }
    if (faults.get(node.id()) == StoreFault.COMMITS_AND_FAILS && random.nextBoolean()) {
      throw new StoreException("the store has committed and says that it has not", null);
    }
    if (world.scenario().crashes() && random.nextInt(150) == 0) {
      node.dieAfterSends(1 + random.nextInt(4));
    }
  }

  // ---- stores ----

  private void failStore(SimulatedNode node) {
    world.count("store failures");
    StoreFault fault = StoreFault.values()[random.nextInt(StoreFault.values().length)];
    faults.put(node.id(), fault);
    node.store().failReads(fault == StoreFault.DOWN);
    later(2_000, () -> mend(node));
  }

  boolean unreadable(SimulatedNode node) {
    return faults.get(node.id()) == StoreFault.DOWN;
  }

  /** Repairs the faults that affect only this node. */
  void mend(SimulatedNode node) {
    faults.remove(node.id());
    node.store().failReads(false);
    node.dieAfterSends(0);
    if (node.up()) {
      node.gossip().change(world.scenario().settings());
      for (SimulatedNode other : world.nodes()) {
        if (other != node) {
          node.gossip().register(other.id());
        }
      }
    }
  }

  private void failOver(SimulatedNode node) {
    Copy standby = copies.get(node.id());
    if (!calm() && standby != null && isAhead(node, standby)) {
      loseDisk(node, standby, true);
    }
  }

  private void loseDisk(SimulatedNode node) {
    loseDisk(node, random.nextBoolean() ? copies.get(node.id()) : null, false);
  }

  private void loseDisk(SimulatedNode node, Copy copy, boolean keepsRunning) {
    // It may hold the only copy of a damaged row.
    if (world.nodes().stream().anyMatch(one -> one.rows().isDamaged())) {
      return;
    }
    VersionVector left = copy == null ? VersionVector.empty() : copy.holds().version();
    for (SimulatedNode other : world.nodes()) {
      if (other != node) {
        left = left.merge(other.vector());
      }
    }
    if (!losable(node, copy, left)) {
      return;
    }
    VersionVector remains = left;
    if (copy != null && !keepsRunning) {
      setBack.add(copy.holds().current());
    }
    // No node can know of versions that only a copy has, so restoring that copy would fork.
    for (Origin origin : setBack) {
      copies.values().removeIf(one -> one.holds().version(origin) > remains.get(origin));
    }
    if (keepsRunning) {
      loseCommits(node, copy, left);
      return;
    }
    node.die();
    world.membership().died(node);
    world.lose(envelope -> speaksOfWhatIsLost(envelope, !setBack.isEmpty(), remains));
    world.onlyLeft(left);
    if (copy == null) {
      world.count("disks lost");
      node.disk(new MemoryStore(), null, VersionVector.empty());
      later(2_000, () -> startAgain(node));
    } else {
      world.count("disks set back");
      node.disk(copy.store().copy(), copy.holds(), copy.lacks());
      if (world.hasStreams()) {
        restored = node;
        world.nodes().forEach(this::mend);
        world.network().mend(id -> true);
        world.membership().linksChanged();
      } else if (random.nextBoolean()) {
        cutOff(node);
      }
      later(2_000, () -> startAgain(node));
    }
  }

  private static boolean isAhead(SimulatedNode node, Copy copy) {
    return node.up()
        && node.vector().covers(copy.holds().version())
        && !copy.holds().version().covers(node.state().version());
  }

  /** The database fails over to a lagging standby while the node runs. */
  private void loseCommits(SimulatedNode node, Copy copy, VersionVector left) {
    world.count("commits lost");
    world.lose(envelope -> speaksOfWhatIsLost(envelope, true, left));
    world.onlyLeft(left);
    faults.remove(node.id());
    node.disk(copy.store().copy(), copy.holds(), copy.lacks());
    node.noticeLostCommits();
  }

  private void startAgain(SimulatedNode node) {
    if (!node.up()) {
      mend(node);
      world.start(node);
    }
  }

  /**
   * Returns whether the disk may be lost. It must not hold the only pages of an unfinished
   * exchange, or a register could vanish.
   */
  private boolean losable(SimulatedNode node, Copy copy, VersionVector left) {
    for (SimulatedNode other : world.nodes()) {
      if (other != node && !left.covers(other.lacks())) {
        return false;
      }
    }
    return copy == null || left.covers(copy.lacks());
  }

  /**
   * Matches messages in flight that a node may apply only in part, because of their size or a fast
   * clock. The rest would be lost, along with the cells it replaced.
   */
  private static boolean speaksOfWhatIsLost(
      Envelope envelope, boolean setBack, VersionVector left) {
    boolean whole =
        envelope.message() instanceof PushMessage push
            ? push.delta().head() != null && push.delta().to() - push.delta().from() == 1
            : !(envelope.message() instanceof PageMessage);
    return !left.covers(envelope.lacks())
        || ((!whole || setBack) && !left.covers(envelope.vector()));
  }

  // ---- administrators ----

  private void administrate(SimulatedNode node) {
    world.count("administration");
    if (random.nextBoolean()) {
      GossipSettings s = world.scenario().settings();
      node.gossip()
          .change(new GossipSettings(s.fanout(), s.staleRounds(), true, s.maxMessageBytes()));
    } else {
      SimulatedNode other = world.nodes().get(random.nextInt(world.nodes().size()));
      if (other != node) {
        node.gossip().remove(other.id());
      }
    }
    later(3_000, () -> mend(node));
  }
}
