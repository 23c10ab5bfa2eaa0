package io.parley.gossip;

import io.parley.crdt.Origin;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Names nodes whose messages the sender refuses, because they were removed. It tells such a node of
 * its own removal, and a node that joins of the removals before its time.
 *
 * @param nodes at most {@link #MAX_NODES} ids
 * @since 2.0.0
 */
@NullMarked
public record RemovalMessage(Origin sender, List<String> nodes) implements Message {
  /** The most ids in a message. */
  public static final int MAX_NODES = 128;

  /** Refuses nulls, invalid ids, and too many. */
  public RemovalMessage {
    Objects.requireNonNull(sender, "sender");
    if (nodes.size() > MAX_NODES) {
      throw new IllegalArgumentException(
          "nodes: got " + nodes.size() + ", want at most " + MAX_NODES);
    }
    nodes = nodes.stream().map(Origin::requireNodeId).toList();
  }

  @Override
  public long weight() {
    // An id is ASCII, and has a tag and a length.
    return nodes.stream().mapToLong(node -> node.length() + 2).sum();
  }
}
