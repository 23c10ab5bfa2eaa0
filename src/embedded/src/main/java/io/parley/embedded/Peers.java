package io.parley.embedded;

import java.util.List;
import java.util.Set;

/**
 * The other nodes of a cluster, as one node knows them. Thread-safe.
 *
 * @since 2.0.0
 */
public interface Peers {
  /**
   * Another node.
   *
   * @param inSync whether it is reachable, and has exactly the writes that this node has
   * @param behind how many of this node's writes it lacked at its last report
   * @param ahead how many of its writes this node lacks
   */
  record Peer(String id, State state, boolean inSync, long behind, long ahead) {}

  enum State {
    LIVE,
    UNREACHABLE,
    REMOVED
  }

  List<Peer> list();

  /** Expects a node, or takes a removed one back. A node that joins is added by itself. */
  void add(String id);

  /**
   * Stops waiting for a node that is gone for good. Do that at every other node too.
   *
   * @throws io.parley.client.ConfirmationRequiredException if its writes could be lost
   */
  void remove(String id);

  /** The same peers, whose removal needs no further confirmation. */
  Peers confirmed();

  /**
   * Ignores the messages of these peers for ten minutes, to try out a split. The next call replaces
   * the set, so an empty one ends the split.
   */
  void splitFrom(Set<String> ids);
}
