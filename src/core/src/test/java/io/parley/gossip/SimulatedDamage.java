package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.replica.Cell;
import io.parley.replica.CheckpointCell;
import io.parley.replica.Entry;
import java.util.List;
import java.util.Random;

/** Damages rows of one node at a time, and only those that a peer can repair. */
final class SimulatedDamage {
  static final List<String> ACTS = List.of("entries damaged", "cells damaged", "commits lost");

  private final SimulatedWorld world;
  private final Random random;

  SimulatedDamage(SimulatedWorld world, long seed) {
    this.world = world;
    this.random = new Random(seed);
  }

  void strike() {
    if (world.network().healed()) {
      return;
    }
    world.after(random.nextInt(2_000_000), this::strike);
    List<SimulatedNode> nodes = world.nodes();
    SimulatedNode node =
        nodes.stream()
            .filter(one -> one.rows().isDamaged())
            .findFirst()
            .orElse(nodes.get(random.nextInt(nodes.size())));
    if (world.chaos().unreadable(node) || world.chaos().calm()) {
      return;
    }
    VersionVector elsewhere =
        nodes.stream()
            .filter(one -> one != node)
            .map(SimulatedNode::vector)
            .reduce(VersionVector.empty(), VersionVector::merge);
    List<Cell> cells =
        node.vector().asMap().keySet().stream()
            .flatMap(
                origin ->
                    node
                        .store()
                        .cells(origin, 0, elsewhere.get(origin), 100, Long.MAX_VALUE)
                        .stream())
            // The replica has these in memory.
            .filter(cell -> !(cell instanceof CheckpointCell))
            .toList();
    if (!cells.isEmpty()) {
      Cell cell = cells.get(random.nextInt(cells.size()));
      if (nodes.stream().anyMatch(one -> !world.chaos().unreadable(one) && isWithheld(cell, one))) {
        return;
      }
      world.count(cell instanceof Entry ? "entries damaged" : "cells damaged");
      node.rows().damage(cell, random.nextInt(4) == 0);
    }
  }

  /** A node that got an entry without its body has no copy to repair another's with. */
  private static boolean isWithheld(Cell cell, SimulatedNode node) {
    return node
        .store()
        .entries(cell.origin(), cell.version() - 1, cell.version(), 1, Long.MAX_VALUE)
        .stream()
        .map(Entry::absence)
        .anyMatch(absence -> absence != null && absence.time() == RetentionWorld.INVENTED);
  }
}
