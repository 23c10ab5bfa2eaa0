package io.parley.gossip;

import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.ElementCell;
import io.parley.replica.NamedCell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Which values the members of sets and the entries of maps must have. A value stays unless a write
 * has seen it. The model takes that from the versions that the writer's node had, or from what its
 * caller named, and never from a cell.
 */
@NullMarked
final class ExpectedElements {
  private final SimulatedWorld world;

  /** The writes that replace only what their caller has read. */
  private final Map<Cell, List<ElementCell>> naming = new HashMap<>();

  ExpectedElements(SimulatedWorld world) {
    this.world = world;
  }

  /**
   * @param read null if the write replaces all that its node has
   */
  void staged(ElementCell write, @Nullable List<ElementCell> read) {
    // The version of an abandoned write is issued again.
    naming.compute(write, (same, abandoned) -> read);
  }

  private boolean replaces(History.Write write, ElementCell value) {
    ElementCell cell = (ElementCell) write.cell();
    if (!cell.live() && cell.expires() > 0) {
      // An expiry must take no other value than its own, and the model drops that one anyway.
      return false;
    }
    List<ElementCell> read = naming.get(cell);
    return read == null ? write.saw(value) : read.contains(value);
  }

  /** In the end, all values that expire have done so, and no tombstone is left. */
  void check(SimulatedNode node) {
    world.history().writes(ElementCell.class, node.vector()).stream()
        .collect(Collectors.groupingBy(write -> keyOf(write.cell())))
        .forEach((key, writes) -> check(node, key, writes));
  }

  private static CellKey keyOf(Cell cell) {
    return new CellKey(((ElementCell) cell).kind(), ((ElementCell) cell).name());
  }

  private void check(SimulatedNode node, CellKey key, List<History.Write> writes) {
    Set<NamedCell> want =
        writes.stream()
            .map(write -> (ElementCell) write.cell())
            .filter(value -> value.live() && value.expires() == 0)
            .filter(value -> writes.stream().noneMatch(write -> replaces(write, value)))
            .collect(Collectors.toSet());
    Set<NamedCell> got = Set.copyOf(node.store().named(key.kind(), key.name()));
    Violation.unless(
        got.equals(want), "I3 %s has %s, want %s after %s", node.id(), got, want, writes);
    if (want.size() > 1) {
      world.count("rivals kept");
    }
    if (want.stream().map(Cell::origin).distinct().count() < want.size()) {
      world.count("rivals of one origin kept");
    }
    if (want.stream()
        .anyMatch(value -> writes.stream().anyMatch(one -> isConcurrentRemoval(one, value)))) {
      world.count("survived a removal");
    }
  }

  private boolean isConcurrentRemoval(History.Write write, Cell value) {
    return !((ElementCell) write.cell()).live()
        && !write.saw(value)
        && !world.history().write(value.origin(), value.version()).saw(write.cell());
  }
}
