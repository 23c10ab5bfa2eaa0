package io.parley.client;

import java.util.List;

/**
 * A write is stored, but did not reach its {@link ReplicationLevel} in time. It keeps replicating,
 * so do not write it again.
 *
 * @since 1.0.0
 */
public final class NotReplicatedException extends ParleyException {
  private static final long serialVersionUID = 1;

  private final String nodes;

  /** Takes the ids of the nodes that have the write. */
  public NotReplicatedException(List<String> nodes) {
    super(
        "the write is stored at "
            + String.join(", ", nodes)
            + ", but did not reach its level in time. It keeps replicating, so do not repeat it yourself. Check that the other nodes are up",
        null);
    this.nodes = String.join(", ", nodes);
  }

  /** The ids of the nodes that are known to have the write. */
  public List<String> nodes() {
    return nodes.isEmpty() ? List.of() : List.of(nodes.split(",\\s*"));
  }
}
