package io.parley.client;

/**
 * The least value that a subtraction may leave in a counter, and the one node that checks it.
 *
 * <p>The floor holds if every subtraction from the counter names the same node, because that node
 * then knows them all. So the write never fails over: while the node is away, it fails with an
 * {@link UnavailableException}, or with an {@link UnconfirmedException} if the node may have taken
 * it.
 *
 * @param node the node's id, such as {@code n1}
 * @see Counter#trySubtract
 * @since 1.2.0
 */
public record Floor(long atLeast, String node) {
  /** Refuses an empty node. */
  public Floor {
    if (node.isBlank()) {
      throw new IllegalArgumentException("node: got none, want the id of the node that checks it");
    }
  }
}
