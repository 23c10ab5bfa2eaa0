package io.parley.gossip;

import io.parley.replica.CellKinds;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.CounterExpiry;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A {@link RetentionWorld} whose nodes also write and delete rules that expire idle counters. */
@NullMarked
final class IdleCounterWorld extends RetentionWorld {
  static final List<String> IDLE_REACHED =
      List.of(
          "counter expired",
          "counter of several origins expired",
          "counter changed while it expired",
          "expiry rule deleted",
          "counted past a reset");

  /** The first matches all counters of the workload, and the others take one away from it. */
  private static final List<String> PREFIXES = List.of("name", "name", "name0", "name1");

  IdleCounterWorld(long seed) {
    super(seed);
  }

  @Override
  SimulatedWorld.Outcome run() {
    world.after(1, this::write);
    return super.run();
  }

  private void write() {
    SimulatedNode node = any(world.nodes());
    if (world.network().healed()) {
      return;
    }
    if (node.up()) {
      node.ask(
          (batch, history, staged) -> {
            try {
              writeRule(batch);
            } finally {
              RetentionWorkload.record(batch, history, staged);
            }
          });
    }
    world.after(random.nextInt(1_500_000), this::write);
  }

  private void writeRule(WriteBatch batch) {
    String prefix = any(PREFIXES);
    long idle = any(List.of(1L, 50_000L, 500_000L, 2_000_000L, ExpectedExpiries.FOR_EVER));
    String json = random.nextInt(6) == 0 ? null : new CounterExpiry(prefix, idle).json();
    String name = CounterExpiry.definitionName(prefix);
    batch.write(stamp -> CellKinds.definitions().cell(stamp, CounterExpiry.KIND, name, json));
    world.count(json == null ? "expiry rule deleted" : "expiry rule written");
  }
}
