package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.internal.peer.Faults;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.ForkComparison;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import io.parley.retention.internal.StatementHolds;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the cleaner of a single node applies a hard limit of one entry for all streams. */
@NullMarked
class InheritedExpiryTest {
  private final Server node = Server.group(1).get(0);
  private final Cleaner cleaner = cleaner(node.replica, node.gossip);

  private Cleaner cleaner(Replica replica, Gossip gossip) {
    return new Cleaner(
        replica, gossip, node.store.index(), key -> Optional.empty(), Cleaner.Options.DEFAULT);
  }

  private void limit(String name, int entries) {
    node.turn(
        new StreamPolicy(name, RetentionLimits.NONE, new RetentionLimits(0, entries, 0), true)
            ::write);
  }

  private void appendTwo(List<String> streams) {
    EntryAttributes keyed = new EntryAttributes("ann", null, null);
    for (int i = 0; i < 2; i++) {
      node.turn(
          batch ->
              streams.forEach(one -> batch.append(new NewEntry(one, "a/b", new byte[1], keyed))));
    }
  }

  private List<String> expiredAfterAStep() {
    node.elapsed += 1_000_000;
    node.turn(batch -> cleaner.step(batch, batch.now()));
    return expired();
  }

  private List<String> expired() {
    return node.store.all(ExpiryCell.KIND).stream().map(ExpiryCell::name).sorted().toList();
  }

  /** The store as a restart finds it if the only row of a stream's limits has another name. */
  private Store misnamed() {
    Damage damage = Damage.cell(node.replica.state().current(), 2);
    return (Store)
        Proxy.newProxyInstance(
            Store.class.getClassLoader(),
            new Class<?>[] {Store.class},
            (proxy, method, args) -> {
              if (args == null || !RetentionCell.KIND.equals(args[0])) {
                return method.invoke(node.store, args);
              } else if (method.getName().equals("all")) {
                throw new DamagedException(damage);
              }
              return List.of();
            });
  }

  @BeforeEach
  void limitAll() {
    limit("**", 1);
  }

  @Test
  void aResolutionHoldsUpOnlyInheritedLimits() {
    limit("own", 1);
    appendTwo(List.of("own", "heir"));
    Faults faults = node.gossip.cluster().faults;
    faults.resolving(
        new ForkResolution(
            node.replica.state().current(),
            "n1",
            ForkResolution.Phase.FETCHING,
            ForkComparison.Bounds.NONE,
            0,
            0,
            0,
            0,
            0));
    assertEquals(List.of("own"), expiredAfterAStep());
    faults.resolving(null);
    assertEquals(List.of("heir", "own"), expiredAfterAStep());
  }

  @Test
  void aNodeThatDoesNotKnowTheHoldsAppliesNoHardLimit() {
    appendTwo(List.of("billed"));
    cleaner.holdFor(StatementHolds.noneWhile(() -> false));
    assertEquals(List.of(), expiredAfterAStep());
    cleaner.holdFor(StatementHolds.NONE);
    assertEquals(List.of("billed"), expiredAfterAStep());
  }

  @Test
  void knownDamageHoldsUpInheritedLimits() {
    appendTwo(List.of("heir"));
    node.gossip.cluster().cellDamage = () -> true;
    assertEquals(List.of(), expiredAfterAStep());
    node.gossip.cluster().cellDamage = () -> false;
    assertEquals(List.of("heir"), expiredAfterAStep());
  }

  @Test
  void aMisnamedRowDoesNotLetThePatternApply() {
    limit("own", 9);
    appendTwo(List.of("own"));
    Replica replica =
        Replica.open(node.id, misnamed(), 2, Replicas.MAX_AHEAD, new SplittableRandom(2));
    Gossip gossip = new Gossip(replica, node, new Random(2), GossipSettings.DEFAULT);
    Committer committer = new Committer(replica, gossip);
    Cleaner restarted = cleaner(replica, gossip);
    for (long second = 1; second <= 60; second++) {
      ClockReading now = new ClockReading(Replicas.NOW + second * 1_000_000, second * 1_000_000);
      gossip.round(now);
      WriteBatch batch = committer.begin(now);
      restarted.step(batch, batch.now());
      committer.commit(batch);
    }
    assertTrue(gossip.writable() && gossip.retention().isCaughtUp());
    assertEquals(List.of(), expired());
  }

  @Test
  void damagedLimitsDoNotBlockAnErasure() {
    appendTwo(List.of("own"));
    node.turn(
        batch ->
            assertEquals(2, Erasures.key(batch, misnamed(), "ann", null, "asked", null).entries()));
    assertEquals(1, node.store.all(ErasureCell.KIND).size());
  }

  @Test
  void manyStreamsArePlannedInSeveralSteps() {
    appendTwo(IntStream.range(0, 600).mapToObj(i -> "s" + i).toList());
    assertEquals(256, expiredAfterAStep().size());
    assertEquals(512, expiredAfterAStep().size());
    assertEquals(600, expiredAfterAStep().size());
  }
}
