package io.parley.node.monitor;

import io.parley.replica.ReplicaState;
import java.util.List;

/**
 * The cluster at one check of the {@link NodeMonitor}. It includes this node's state at that check,
 * because every node would appear to lag if it were compared with a later state.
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
