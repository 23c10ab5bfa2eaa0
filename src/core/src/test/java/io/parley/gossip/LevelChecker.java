package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.replica.ReplicaState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Lets some writes wait for all nodes. A node may count only once its disk has held the write
 * (I14).
 */
final class LevelChecker {
  private final SimulatedWorld world;

  /** All that each node has ever committed. A disk may be lost after its confirmation. */
  private final Map<String, VersionVector> stored = new HashMap<>();

  private final Map<String, ReplicaState> waiting = new HashMap<>();

  private BiConsumer<SimulatedNode, List<Confirmed>> listener = (node, peers) -> {};

  LevelChecker(SimulatedWorld world) {
    this.world = world;
  }

  void onConfirmed(BiConsumer<SimulatedNode, List<Confirmed>> newListener) {
    listener = newListener;
  }

  void started(SimulatedNode node) {
    waiting.remove(node.id());
    committed(node);
    node.gossip().acknowledgements().listen(peers -> check(node, peers));
  }

  void committed(SimulatedNode node) {
    claimed(node, node.vector());
  }

  /** A level relies on what members say about their own disks, even if they lie. */
  void claimed(SimulatedNode node, VersionVector versions) {
    stored.merge(node.id(), versions, VersionVector::merge);
  }

  void written(SimulatedNode node) {
    ReplicaState state = node.state();
    if (state.version(state.current()) % 8 == 1) {
      waiting.put(node.id(), state);
      node.gossip().acknowledgements().request();
    }
  }

  private void check(SimulatedNode node, List<Confirmed> peers) {
    listener.accept(node, peers);
    ReplicaState state = waiting.get(node.id());
    for (Confirmed peer : peers) {
      if (state != null && !peer.node().equals(TakenOverNode.ID) && peer.holds(state)) {
        world.count("confirmed");
        VersionVector had = stored.get(peer.node());
        Violation.unless(
            had.covers(state.version()),
            "I14 %s counts %s for %s, it had %s",
            node.id(),
            peer.node(),
            state.version(),
            had);
      }
    }
  }
}
