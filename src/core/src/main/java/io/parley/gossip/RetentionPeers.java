package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.Coverage;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.cluster.Stability;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.identity.IdentityPolicy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/**
 * What retention needs to know of the peers before this node drops anything, as of one turn. Above
 * all, it tells which writes are <b>stable</b>: every peer has them, and this node has all that
 * those peers had written by then ({@link Stability}).
 */
public final class RetentionPeers {

  /**
   * A peer has deleted a log's entries up to a point that this node's copy has not reached. This
   * node can never get those entries, and must <b>jump</b> to the peer's start of the log.
   */
  public record Cut(String peer, LogStart start) {}

  private final ReplicaState state;
  private final ClusterView cluster;
  private final MissingBodies bodies;
  private final LaneUpkeep lanes;
  private final List<Peer> peers;

  /** The number of all peers, including removed ones. */
  private final int known;

  RetentionPeers(
      ReplicaState state,
      ClusterView cluster,
      MissingBodies bodies,
      LaneUpkeep lanes,
      List<Peer> all) {

    this.state = state;
    this.cluster = cluster;

    this.bodies = bodies;
    this.lanes = lanes;
    this.known = all.size();
    this.peers =
        all.stream()
            .filter(
                peer -> peer.state() != Peer.State.REMOVED && (peer.expected() || peer.member()))
            .toList();
  }

  /** As {@link GossipStatus#stable}. Empty during a fork, when a version may name two writes. */
  public VersionVector stable() {
    return cluster.hasForks() || cluster.isImporting()
        ? VersionVector.EMPTY
        : cluster.stability.stable().minimum(state.version());
  }

  /** How recent this node's knowledge of its peers is. Programs cannot use the result's type. */
  public Coverage coverage() {
    return cluster.hasForks() || cluster.isImporting()
        ? Coverage.NONE
        : cluster.stability.coverage();
  }

  /**
   * Whether the cluster has nodes that this one has never met, as after a lost database. Stability
   * covers only the known peers, so it then says nothing about what the others need. The sign is
   * that a peer expects more peers than this node knows.
   *
   * @param configured the number of nodes to assume while no peer is known
   */
  public boolean hasUnknownNodes(IntSupplier configured) {
    return known == 0
        ? configured.getAsInt() > 1
        : peers.stream()
            .flatMap(peer -> peer.report().stream())
            .anyMatch(report -> report.peers() > known);
  }

  /** The peers for which a write is not stable yet. */
  public List<String> lagging(Stamp write) {
    return peers.stream()
        .map(Peer::node)
        .filter(
            node ->
                cluster.stability.reached(node).orElse(VersionVector.EMPTY).get(write.origin())
                    < write.version())
        .toList();
  }

  /** Whether a node is this one, or a peer whose reports {@link #stable} takes into account. */
  public boolean isRegistered(String node) {
    return node.equals(state.current().node()) || cluster.stability.reached(node).isPresent();
  }

  /**
   * Whether this node has caught up with every live peer since it met them, so knows their
   * policies. A node that starts alone may be an old backup, so it waits for a peer first.
   */
  public boolean isCaughtUp() {
    if (cluster.hasForks() || cluster.isImporting() || !(peers.isEmpty() || cluster.isInformed())) {
      return false;
    }
    return peers.stream()
        .filter(peer -> peer.state() == Peer.State.LIVE && peer.member())
        .map(Peer::node)
        .allMatch(node -> cluster.stability.reached(node).isPresent());
  }

  /**
   * Whether cells that the node's version covers may be absent, until a repair or resolution ends.
   */
  public boolean mayLackCells() {
    return cluster.faults.isResolving() || cluster.cellDamage.getAsBoolean();
  }

  /** For Parley's other packages. Whether a repair may be about to copy a peer's named cells. */
  public boolean awaitsRepair() {
    // A removed peer counts too, because it may return with deleted values.
    return known > 0 && cluster.foundCellDamage.getAsBoolean();
  }

  /**
   * Tells the policy for ids what it needs to know of the peers. A peer is <b>silent</b> once it
   * has not been heard for half of the time for which ids are remembered; this node may then lack
   * ids that it has accepted. The reports of the live peers show whether the records of all cuts
   * have arrived.
   */
  public void inform(IdentityPolicy policy, long now) {
    SortedMap<String, VersionVector> silent = new TreeMap<>();
    Map<String, VersionVector> reports = new TreeMap<>();
    for (Peer peer : peers) {
      if (peer.state() == Peer.State.LIVE) {
        if (peer.known().size() > 0) {
          reports.put(peer.node(), peer.known());
        }
      } else if (peer.expected() && now - peer.lastHeardMicros() >= policy.retention() / 2) {
        // A peer that has not reported since this node started is assumed to have what this node
        // had at its start.
        silent.put(peer.node(), peer.known().size() > 0 ? peer.known() : policy.started());
      }
    }
    policy.silent(silent);
    // The records of cut ids can be judged complete only against a peer's report, unless there are
    // no peers. An unfinished import may still bring some.
    if (!policy.isSettled(state.cuts())
        && !cluster.isImporting()
        && (peers.isEmpty() || !reports.isEmpty())) {
      policy.settle(
          state.cuts(), reports, (peer, report) -> cluster.covers(peer, state.version(), report));
    }
  }

  /** Whether no ready peer has a lower id. It picks one node for work that several would repeat. */
  public boolean leads() {
    return peers.stream()
        .noneMatch(
            peer ->
                peer.state() == Peer.State.LIVE
                    && peer.node().compareTo(state.current().node()) < 0
                    && peer.report().map(NodeReport::problem).orElse("").isEmpty());
  }

  /** The logs whose entries must all expire here, so that they can jump to a peer's cut. */
  public Map<Origin, Cut> cuts() {
    cluster
        .cuts
        .entrySet()
        .removeIf(one -> state.of(one.getKey()).log().size() >= one.getValue().start().size());
    return Collections.unmodifiableMap(cluster.confirmCuts.apply(cluster.cuts));
  }

  /** Reports a fork, because the log here has an entry that cannot be among the cut ones. */
  public void refuse(Cut cut) {
    OriginState log = state.of(cut.start().origin());
    cluster.cuts.remove(log.origin());
    // A file is no peer, so there is no fork to report. Imports notices the removal, and fails.
    if (cluster.importedCuts.remove(cut)) {
      return;
    }
    cluster.faults.fork(
        cut.peer(),
        new Fork(log.origin(), log.version(), log.log().root(), cut.start().frontier().root()));
  }

  /** Checks entries that arrived without a body, and returns whether to continue at once. */
  public boolean checkBodies(WriteBatch batch) {
    return bodies.step(batch);
  }

  /**
   * For Parley's other packages. Takes back the writes that clients have made twice in a failover,
   * and ends the marks of idle lanes.
   *
   * @param now the time that ages are measured by
   * @since 2.0.0
   */
  public void keepLanes(WriteBatch batch, VersionVector stable, long now) {
    lanes.step(batch, this, stable, now);
  }

  /** Whether stability waits for a node. */
  boolean isPeer(String node) {
    return peers.stream().anyMatch(peer -> peer.node().equals(node));
  }

  /** How many bodies are known to be absent without a record, and are being fetched. */
  public int missingBodies() {
    return bodies.count();
  }

  /** Returns and forgets the last report that a peer has cut damaged entries of a log. */
  public Optional<CutDamage> takeCutDamage(Origin origin) {
    return Optional.ofNullable(cluster.cutDamage.remove(origin));
  }
}
