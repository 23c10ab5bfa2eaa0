package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Limits;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.lane.LaneWrite;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The status of gossip at one moment. Immutable; any thread may read it.
 *
 * @param writable whether this node takes writes, which it does once it has joined
 * @param incompatible the nodes that speak another protocol
 * @param forks by the peer with which they were found, or that reported them
 * @param contradicted origins on which more live nodes contradict this node than agree with it,
 *     unless they all belong to one other node
 * @param clock how this node's clock compares with the others'
 * @param stable what every peer has, as of reports that this node has caught up with. Empty while a
 *     peer is not a member, because it may have lost its database
 * @param importing whether a file is partly imported
 * @param paused whether this node's rounds and pushes are off
 * @param awaitsPeers whether work that nobody has asked for should put off its writes. The node has
 *     started before a peer, and a write would begin a new incarnation
 */
public record GossipStatus(
    boolean writable,
    GossipStatistics statistics,
    List<Peer> peers,
    List<Incompatible> incompatible,
    Map<String, List<Fork>> forks,
    Set<Origin> contradicted,
    ClockStatus clock,
    VersionVector stable,
    boolean importing,
    boolean paused,
    boolean awaitsPeers) {
  /** The status of a node that awaits no peers. */
  public GossipStatus(
      boolean writable,
      GossipStatistics statistics,
      List<Peer> peers,
      List<Incompatible> incompatible,
      Map<String, List<Fork>> forks,
      Set<Origin> contradicted,
      ClockStatus clock,
      VersionVector stable,
      boolean importing,
      boolean paused) {
    this(
        writable,
        statistics,
        peers,
        incompatible,
        forks,
        contradicted,
        clock,
        stable,
        importing,
        paused,
        false);
  }

  /** The status of a node that is not paused. */
  public GossipStatus(
      boolean writable,
      GossipStatistics statistics,
      List<Peer> peers,
      List<Incompatible> incompatible,
      Map<String, List<Fork>> forks,
      Set<Origin> contradicted,
      ClockStatus clock,
      VersionVector stable,
      boolean importing) {
    this(
        writable,
        statistics,
        peers,
        incompatible,
        forks,
        contradicted,
        clock,
        stable,
        importing,
        false);
  }

  /** A status in which nothing is stable. */
  public GossipStatus(
      boolean writable,
      GossipStatistics statistics,
      List<Peer> peers,
      List<Incompatible> incompatible,
      Map<String, List<Fork>> forks,
      Set<Origin> contradicted,
      ClockStatus clock) {
    this(
        writable,
        statistics,
        peers,
        incompatible,
        forks,
        contradicted,
        clock,
        VersionVector.EMPTY,
        false);
  }

  /** Copies the collections. */
  public GossipStatus {
    peers = List.copyOf(peers);
    incompatible = List.copyOf(incompatible);
    forks = Map.copyOf(forks);
    contradicted = Set.copyOf(contradicted);
  }

  /**
   * Whether a peer has said that it has cells of this node's earlier incarnations that are not here
   * yet. Removed peers do not count.
   */
  public boolean lacksOwn(ReplicaState here) {
    String self = here.current().node();
    return peers.stream()
        .filter(peer -> peer.state() != Peer.State.REMOVED)
        .flatMap(peer -> peer.known().above(here.version()).keySet().stream())
        .anyMatch(origin -> origin.node().equals(self));
  }

  /**
   * What a request that fails over must know. For Parley's other packages; programs cannot use the
   * result's type.
   *
   * @since 2.0.0
   */
  public LaneWrite.Cluster lanes() {
    return new LaneWrite.Cluster(this::expects, !forks.isEmpty());
  }

  private boolean expects(String node) {
    return peers.stream()
        .anyMatch(
            peer ->
                peer.node().equals(node) && peer.expected() && peer.state() != Peer.State.REMOVED);
  }

  /**
   * Whether most live nodes hold {@link Limits#MAX_ORIGINS} other origins, and so refuse this one
   * for good. This node counts as one that has room, so a single peer cannot stop its writes (I12).
   */
  public boolean hasNoRoomFor(Origin own) {
    // The margin is the nodes without room minus those with room, beginning with this node.
    int margin = -1;
    for (Peer peer : peers) {
      if (peer.state() == Peer.State.LIVE) {
        VersionVector known = peer.known();
        margin += known.size() >= Limits.MAX_ORIGINS && known.get(own) == 0 ? 1 : -1;
      }
    }
    return margin > 0;
  }
}
