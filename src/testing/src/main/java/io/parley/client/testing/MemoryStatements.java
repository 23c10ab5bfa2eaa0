package io.parley.client.testing;

import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import java.util.Collection;
import java.util.List;

/**
 * Lets the nodes close periods and seal statements, without real time. For one thread at a time.
 */
final class MemoryStatements {
  /** Far more rounds than the timeouts of a closing take. */
  private static final int MAX_ROUNDS = 1000;

  private final LocalNetwork network;
  private final Collection<MemoryNode> nodes;

  MemoryStatements(LocalNetwork network, Collection<MemoryNode> nodes) {
    this.network = network;
    this.nodes = nodes;
  }

  /** Does all the work that is due, and returns whether any view has periods. */
  boolean settle() {
    if (nodes.stream().noneMatch(MemoryNode::hasPeriods)) {
      return false;
    }
    List<VersionVector> before;
    do {
      before = versions();
      // One node after another, so that connected ones make no rivals.
      nodes.forEach(this::finish);
    } while (!versions().equals(before));
    return true;
  }

  /** Gossips until a node has no closing under way. The clock moves only to reach a timeout. */
  void finish(MemoryNode node) {
    int rounds = 0;
    do {
      List<VersionVector> before = versions();
      // It also exchanges the reports that tell which writes are stable.
      network.clean();
      node.advanceStatements();
      if (node.statements().isClosing() && versions().equals(before)) {
        if (++rounds > MAX_ROUNDS) {
          throw new IllegalStateException(
              "A closing has not ended after " + MAX_ROUNDS + " rounds");
        }
        network.round();
      }
    } while (node.statements().isClosing());
  }

  private List<VersionVector> versions() {
    return nodes.stream().map(node -> node.state().version()).toList();
  }
}
