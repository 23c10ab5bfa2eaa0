package io.parley.gossip;

import io.parley.replica.CellKinds;
import io.parley.replica.CounterCell;
import io.parley.replica.EntryRef;
import io.parley.replica.NamedCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.CounterExpiry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Which counters a cleaner may reset, and in the end must have reset. {@link ExpectedValues} checks
 * what remains of them.
 */
@NullMarked
record ExpectedExpiries(SimulatedWorld world) {
  /** An idle time that no run reaches, whatever its clocks do. */
  static final long FOR_EVER = 100L * 365 * 86_400 * 1_000_000;

  private static long idle(SimulatedNode node, String counter) {
    return node.store().all(CellKinds.definitions().kind()).stream()
        .flatMap(cell -> Stream.ofNullable(CellKinds.definitions().read(cell)))
        .flatMap(definition -> CounterExpiry.of(definition).stream())
        .filter(rule -> counter.startsWith(rule.prefix()))
        .max(Comparator.comparing(CounterExpiry::prefix))
        .map(CounterExpiry::idle)
        .orElse(FOR_EVER);
  }

  /** Checks the resets that a cleaner has staged after a version of its node. */
  void staged(SimulatedNode node, WriteBatch batch, long after) {
    batch.written().stream()
        .flatMap(delta -> delta.cells().stream())
        .filter(cell -> cell instanceof CounterCell && cell.version() > after)
        .map(cell -> ((CounterCell) cell).name())
        .distinct()
        .forEach(name -> expired(node, batch, after, name));
  }

  private void expired(SimulatedNode node, WriteBatch batch, long after, String name) {
    List<CounterCell> cells = batch.named(CounterCell.KIND, name);
    Violation.unless(
        cells.stream().noneMatch(CounterCell::live), "%s expires a part of %s", node.id(), cells);
    List<CounterCell> resets =
        cells.stream()
            .filter(cell -> cell.origin().equals(batch.current()) && cell.version() > after)
            .toList();
    long idle = idle(node, name);
    for (CounterCell reset : resets) {
      Violation.unless(
          batch.now() - reset.seen() >= idle,
          "%s expires %s, which has not been idle for %d",
          node.id(),
          reset,
          idle);
    }
    world.count(resets.size() > 1 ? "counter of several origins expired" : "counter expired");
    boolean concurrent =
        world.nodes().stream()
            .flatMap(other -> other.store().named(CounterCell.KIND, name).stream())
            .filter(CounterCell::live)
            .map(share -> new EntryRef(share.origin(), share.version()))
            .anyMatch(share -> !share.isCoveredBy(batch.result().version()));
    if (concurrent) {
      world.count("counter changed while it expired");
    }
  }

  /** A share that is still to expire. */
  Optional<String> unfinished(SimulatedNode node, List<NamedCell> cells) {
    return cells.stream()
        .filter(cell -> cell instanceof CounterCell && cell.live())
        .filter(share -> idle(node, share.name()) < FOR_EVER)
        .findFirst()
        .map(share -> share + " has not expired");
  }
}
