package io.parley.gossip.internal.peer;

import io.parley.gossip.internal.Admission;
import io.parley.gossip.internal.receive.Returns;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The ids of nodes that an administrator removed: refused until they are registered again. When the
 * set is full, the oldest id is forgotten. A node that is still connected (a member of the
 * transport) would become a peer again as soon as its id was forgotten. So the oldest id of a
 * non-member goes first.
 *
 * <p>It also has the state of {@link Returns}: whom this node screens, and who refuses it.
 */
public final class RemovedPeers {
  /** Enough to remember a full set of peers that were all replaced. */
  static final int MAX_REMOVED = 1024;

  private final Set<String> nodes = new LinkedHashSet<>();
  private final Set<String> screened = new LinkedHashSet<>();
  private final Set<String> refusing = new HashSet<>();
  private final Map<String, Long> unsent = new HashMap<>();

  void add(String node, Set<String> members) {
    if (!nodes.contains(node) && nodes.size() >= MAX_REMOVED) {
      nodes.remove(
          nodes.stream()
              .filter(one -> !members.contains(one))
              .findFirst()
              .orElse(nodes.iterator().next()));
    }
    nodes.add(node);
    screened.remove(node);
  }

  void remove(String node) {
    nodes.remove(node);
    screened.remove(node);
  }

  boolean contains(String node) {
    return nodes.contains(node);
  }

  void forEach(Consumer<String> action) {
    nodes.forEach(action);
  }

  /** The last of the removed and the screened ids. */
  public List<String> latest(int max) {
    return Stream.concat(nodes.stream(), screened.stream())
        .skip(Math.max(0, nodes.size() + screened.size() - max))
        .toList();
  }

  /**
   * Screens a node unless it is removed, and returns whether it does.
   *
   * @param hasPlace whether the limit on places already bounds such nodes (I8)
   */
  boolean screen(String node, boolean hasPlace) {
    return !nodes.contains(node)
        && (hasPlace || screened.size() < MAX_REMOVED)
        && screened.add(node);
  }

  /** Ends a node's screening, and returns whether there was one. */
  boolean pass(String node) {
    return screened.remove(node);
  }

  public boolean isScreened(String node) {
    return screened.contains(node);
  }

  public Set<String> screened() {
    return new TreeSet<>(screened);
  }

  public void unsent(String node, long writes) {
    unsent.put(node, writes);
  }

  public void refusedBy(String node) {
    refusing.add(node);
  }

  /** Returns whether the peer had refused this node. */
  public boolean readmittedBy(String node) {
    return refusing.remove(node);
  }

  public boolean isRefusedBy(String node) {
    return refusing.contains(node);
  }

  boolean isRefusedByAny() {
    return !refusing.isEmpty();
  }

  /** Forgets what a node has said, because its connection has ended. */
  public void forgetReports(String node) {
    refusing.remove(node);
    unsent.remove(node);
  }

  Admission admission(String node) {
    return new Admission(isScreened(node), unsent.getOrDefault(node, 0L), isRefusedBy(node));
  }
}
