package io.parley.gossip;

import io.parley.replica.CellKey;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.EntryRef;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Lets writes of elements wait for a majority. No two concurrent ones may be alone (I31). */
@NullMarked
final class RivalChecker {
  /** A caller gives up after this long. */
  private static final long TIMEOUT_MICROS = 3_000_000;

  private record Wait(Gossip process, History.Write write, ReplicaState state, long end) {}

  private final SimulatedWorld world;
  private final BooleanSupplier excused;
  private final List<Wait> waiting = new ArrayList<>();
  private final List<History.Write> alone = new ArrayList<>();

  /**
   * @param excused whether a disk was lost, after which two majorities may share no write
   */
  RivalChecker(SimulatedWorld world, BooleanSupplier excused) {
    this.world = world;
    this.excused = excused;
    world.levels().onConfirmed(this::confirmed);
  }

  /** Call it once the write is committed. */
  void await(SimulatedNode node, ElementCell cell) {
    History.Write write = world.history().write(cell.origin(), cell.version());
    waiting.add(new Wait(node.gossip(), write, node.state(), world.elapsed() + TIMEOUT_MICROS));
    node.gossip().acknowledgements().requestWhole();
  }

  private void confirmed(SimulatedNode node, List<Confirmed> peers) {
    waiting.removeIf(
        wait ->
            wait.end() < world.elapsed()
                || (wait.process().equals(node.gossip()) && respond(node, wait, peers)));
  }

  /** Returns whether the wait is over. */
  private boolean respond(SimulatedNode node, Wait wait, List<Confirmed> peers) {
    long nodes = 1 + peers.stream().filter(peer -> peer.hasShownRivals(wait.state())).count();
    if (2 * nodes <= world.nodes().size()) {
      return false;
    }
    ElementCell cell = (ElementCell) wait.write().cell();
    try {
      List<ElementCell> cells = node.rows().named(cell.kind(), cell.name());
      if (Elements.isAlone(new EntryRef(cell.origin(), cell.version()), cells)) {
        reportAlone(node.state(), wait.write(), cell);
      } else {
        world.count("rival reported");
      }
    } catch (StoreException e) {
      // The caller gets an error.
    }
    return true;
  }

  private void reportAlone(ReplicaState state, History.Write write, ElementCell cell) {
    world.count("alone");
    for (History.Write earlier : alone) {
      ElementCell other = (ElementCell) earlier.cell();
      Violation.unless(
          excused.getAsBoolean()
              || !(other.kind().equals(cell.kind()) && other.name().equals(cell.name()))
              || write.saw(other)
              || earlier.saw(cell)
              || isPurged(other, state),
          "I31 both %s and %s were alone",
          other,
          cell);
    }
    alone.add(write);
  }

  /** Whether a write was removed, and the node has purged that removal. No rival is left then. */
  private boolean isPurged(ElementCell write, ReplicaState state) {
    for (OriginState origin : state.origins().values()) {
      for (long version = origin.pruning().purgedVersion(); version > 0; version--) {
        if (world.history().write(origin.origin(), version).cell() instanceof ElementCell removal
            && !removal.live()
            && CellKey.of(removal).equals(CellKey.of(write))
            && removal.replaces(write)) {
          world.count("rival purged");
          return true;
        }
      }
    }
    return false;
  }
}
