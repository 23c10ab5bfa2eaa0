package io.parley.gossip;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.peer.Peers;
import io.parley.replica.Replica;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Handles nodes that join, leave, are registered or are removed. It updates {@link Peers}, and
 * discards what such a node had reported, because its database may have changed. It also lists the
 * peers for the status.
 */
final class Roster {
  private final Replica replica;
  private final ClusterView cluster;
  private final Peers peers;
  private final Acknowledgements acks;
  private final Map<String, Incompatible> incompatible = new TreeMap<>();

  Roster(Replica replica, ClusterView cluster, Acknowledgements acks) {

    this.replica = replica;

    this.cluster = cluster;
    this.peers = cluster.peers;

    this.acks = acks;
  }

  void up(String node, String address, long round) {
    if (!isSelf(node)) {
      cluster.faults.restarted(node);
      cluster.reset(node);
      forgetReports(node);
      incompatible.remove(node);
      peers.up(Origin.requireNodeId(node), address, round);
    }
  }

  /**
   * The node is no member, so nothing is asked of it, and joining does not wait for it. But it
   * takes writes that will arrive after the upgrade, so nothing becomes stable without it.
   */
  void incompatible(String node, String address, int protocol, long round) {
    if (!isSelf(Origin.requireNodeId(node))) {
      down(node, round);
      peers.expect(node, address);
      incompatible.put(node, new Incompatible(node, protocol));
    }
  }

  List<Incompatible> incompatible() {
    return incompatible.values().stream().filter(one -> !peers.isRemoved(one.node())).toList();
  }

  void down(String node, long round) {
    incompatible.remove(node);
    peers.down(node, round);
    cluster.reset(node);
    forgetReports(node);
  }

  void remember(String node) {
    checkPeer(node);
    peers.remember(node);
  }

  void register(String node, long round) {
    checkPeer(node);
    peers.register(node, round);
    forgetReports(node);
  }

  void remove(String node, long round) {
    checkPeer(node);
    peers.remove(node, round);
    forgetReports(node);
  }

  void checkPeer(String node) {
    if (isSelf(Origin.requireNodeId(node))) {
      throw new InvalidInputException(
          "peer: got this node's own id " + node + ", want another node's");
    }
  }

  private void forgetReports(String node) {
    acks.reset(node);
    cluster.changed(node);
  }

  private boolean isSelf(String node) {
    return node.equals(replica.state().current().node());
  }

  /** All peers by node id, with their clocks. */
  List<Peer> all(GossipSettings settings, long round) {
    return peers.all(settings, round).stream()
        .map(peer -> peer.with(cluster.clocks.of(peer.node(), cluster.faults.ahead(peer.node()))))
        .toList();
  }
}
