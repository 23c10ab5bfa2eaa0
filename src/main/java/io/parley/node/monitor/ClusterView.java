package io.parley.node.monitor;

import io.parley.replica.ReplicaState;
import java.util.List;

/**
 * The cluster at one check. Compared with any later state, every node would appear to lag.
 *
 * @param state of this node's replica
 * @param nodes this node and all known peers, by node id; empty before the first check
 */
public record ClusterView(ReplicaState state, List<NodeView> nodes) {
  /** Copies the list. */
  public ClusterView {
    nodes = List.copyOf(nodes);
  }
}
