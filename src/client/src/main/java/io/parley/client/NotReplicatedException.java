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

  /** What the node has responded to the write; empty if that is unknown. */
  private final String response;

  /** Takes the ids of the nodes that have the write. */
  public NotReplicatedException(List<String> nodes) {
    this(String.join(", ", nodes), "");
  }

  private NotReplicatedException(String nodes, String response) {
    super(
        "the write is stored at "
            + nodes
            + ", but did not reach its level in time. It keeps replicating, so do not repeat it yourself. Check that the other nodes are up",
        null);
    this.nodes = nodes;
    this.response = response;
  }

  /** The same exception for one write of the request. */
  NotReplicatedException withResponse(String body) {
    return new NotReplicatedException(nodes, body);
  }

  String response() {
    return response;
  }

  /** The ids of the nodes that are known to have the write. */
  public List<String> nodes() {
    return nodes.isEmpty() ? List.of() : List.of(nodes.split(",\\s*"));
  }
}
