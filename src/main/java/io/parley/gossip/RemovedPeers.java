package io.parley.gossip;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The ids of nodes that an administrator removed: refused until they are registered again. When the
 * set is full, the oldest id is forgotten. A member of the transport would be back at once, so it
 * is forgotten only if all the others are members too.
 */
final class RemovedPeers {
  /** Enough to remember a full set of peers that were all replaced. */
  static final int MAX_REMOVED = 1024;

  private final Set<String> nodes = new LinkedHashSet<>();

  void add(String node, Set<String> members) {
    if (!nodes.contains(node) && nodes.size() >= MAX_REMOVED) {
      nodes.remove(
          nodes.stream()
              .filter(one -> !members.contains(one))
              .findFirst()
              .orElse(nodes.iterator().next()));
    }
    nodes.add(node);
  }

  void remove(String node) {
    nodes.remove(node);
  }

  boolean contains(String node) {
    return nodes.contains(node);
  }

  void forEach(Consumer<String> action) {
    nodes.forEach(action);
  }
}
