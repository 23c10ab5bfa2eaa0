package io.parley.node.writer;

import io.parley.crdt.VersionVector;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Answers questions about the peers from one snapshot of the gossip status: which are reachable,
 * and which writes they all have.
 */
@NullMarked
public final class Reports {
  /** Stands for nodes that this one has never met. */
  private static final String UNKNOWN = "*";

  private final GossipStatus status;

  /**
   * The peers that count: those that are registered, have sent a message, or are members of the
   * transport now. Removed peers do not count.
   */
  private final List<Peer> peers;

  private final boolean hasUnknownNodes;

  /**
   * @param minNodes the number of nodes to assume while no peer is known
   */
  public Reports(GossipStatus status, IntSupplier minNodes) {
    this.status = status;
    this.peers =
        status.peers().stream()
            .filter(
                peer -> peer.state() != Peer.State.REMOVED && (peer.expected() || peer.member()))
            .toList();
    int known = status.peers().size();
    // There are nodes that this one has never met if it knows no peer although the cluster should
    // have several nodes, or if a peer reports more peers than this node knows.
    this.hasUnknownNodes =
        known == 0
            ? minNodes.getAsInt() > 1
            : peers.stream()
                .flatMap(peer -> peer.report().stream())
                .anyMatch(report -> report.peers() > known);
  }

  /**
   * Whether versions are unreliable now. During a fork, a version may name two writes. During an
   * import, writes may be missing below a version.
   */
  public boolean isUnsettled() {
    return !status.forks().isEmpty() || status.importing();
  }

  public boolean isWritable() {
    return status.writable() && !isUnsettled();
  }

  /** Whether every node has a write, and this one has all that they wrote before they had it. */
  public boolean isStable(Stamp write) {
    return write.version() <= stable().get(write.origin());
  }

  /** The writes that are {@link #isStable stable}. */
  public VersionVector stable() {
    return hasUnknownNodes || isUnsettled() ? VersionVector.EMPTY : status.stable();
  }

  public boolean hasLivePeer() {
    return peers.stream().anyMatch(peer -> peer.state() == Peer.State.LIVE);
  }

  /** Whether a peer that is no embedded node is reachable, and so could do a server's work. */
  public boolean hasLiveServer() {
    return peers.stream().anyMatch(Reports::isLiveServer);
  }

  private static boolean isLiveServer(Peer peer) {
    return peer.state() == Peer.State.LIVE && peer.report().filter(NodeReport::embedded).isEmpty();
  }

  public List<String> unreachable() {
    List<String> names = names(peer -> peer.state() != Peer.State.LIVE);
    return names.isEmpty() && hasUnknownNodes ? List.of(UNKNOWN) : names;
  }

  /** The nodes for which a write is not stable. */
  public List<String> lacking(Stamp write) {
    List<String> names =
        names(
            peer ->
                peer.state() != Peer.State.LIVE
                    || peer.known().get(write.origin()) < write.version());
    if (!names.isEmpty()) {
      return names;
    }
    // All known peers have the write. So either an unknown node lacks it, or this node lacks
    // something that a peer wrote before, and it cannot tell which peer.
    return hasUnknownNodes || peers.isEmpty() ? List.of(UNKNOWN) : names(peer -> true);
  }

  public boolean isPeer(String node) {
    return peers.stream().anyMatch(peer -> peer.node().equals(node));
  }

  /**
   * How many reachable servers have a lower id. Servers use this to take turns at work that only
   * one of them should do, such as closing a period: the node with rank 0 goes first.
   */
  public int rank(String self) {
    return names(peer -> isLiveServer(peer) && peer.node().compareTo(self) < 0).size();
  }

  private List<String> names(Predicate<Peer> test) {
    return peers.stream().filter(test).map(Peer::node).sorted().toList();
  }
}
