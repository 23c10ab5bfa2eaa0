package io.parley.gossip.internal.receive;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Message;
import io.parley.gossip.RepairMessage;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.recovery.Retry;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Cell;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes values that were deleted while this node was away, when their tombstones no longer exist
 * (I20).
 *
 * <p>A deletion leaves a <b>tombstone</b>, which the nodes <b>purge</b> once all their registered
 * peers have it. A node that missed it learns only that something was purged, and marks the origin
 * as unreconciled. It then compares its named cells with its peers'. A cell was deleted if a peer
 * has its version but not the cell. Every peer is asked, because any of them may hold such cells
 * too, or may be the last one with a tombstone.
 */
public final class Reconciliation {

  /** Leaves most of a peer's budget to gossip. */
  private static final int REQUESTS_PER_SECOND = Trust.MESSAGES_PER_SECOND / 4;

  private static final long SECOND = 1_000_000;
  private static final long READ_BYTES = 1 << 20;

  /** The comparison with one peer. */
  private static final class Comparison {
    /** The origins that are left, each with the version up to which it is compared. */
    final NavigableMap<Origin, Long> left = new TreeMap<>();

    /**
     * The peer's last response. It is kept until this node has all that the peer had, because a
     * cell that the peer lacks may have been replaced and not deleted.
     */
    RepairMessage.@Nullable Cells response;

    final Retry request;

    /** The second of elapsed time in which {@link #requests} were counted. */
    long second;

    int requests;

    Comparison(Retry request) {
      this.request = request;
    }
  }

  private final Replica replica;
  private final ClusterView cluster;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Map<String, Comparison> comparisons = new HashMap<>();

  /**
   * The <b>marks</b> for which the comparisons were begun. They are {@link
   * ReplicaState#unreconciled}, which has a version for each origin whose purged tombstones this
   * node has missed.
   */
  private VersionVector marks = VersionVector.EMPTY;

  /**
   * This node's versions when the comparisons began, or the marks where those are higher. Only
   * cells up to them are compared, so that a comparison ends under load. If a later cell may have
   * been deleted too, the marks change, and all comparisons start over.
   */
  private VersionVector due = VersionVector.EMPTY;

  /**
   * The replica's removals when the comparisons began. A reload replaces that object, which is how
   * {@link #refresh} notices one.
   */
  private @Nullable Removals loaded;

  public Reconciliation(Replica replica, ClusterView cluster, Outgoing outgoing, Turn turn) {
    this.replica = replica;
    this.cluster = cluster;
    this.outgoing = outgoing;
    this.turn = turn;
  }

  /** Whether no cells are left to compare with this peer. */
  boolean isDone(String peer) {
    refresh();
    Comparison comparison = comparisons.get(peer);
    return marks.size() == 0 || (comparison != null && comparison.left.isEmpty());
  }

  /** Starts over after new marks, and after a reload, which may have undone removals. */
  private void refresh() {
    ReplicaState state = replica.state();
    if (!marks.equals(state.unreconciled()) || !replica.removals().equals(loaded)) {
      marks = state.unreconciled();
      due = state.version().merge(marks);
      loaded = replica.removals();
      comparisons.clear();
    }
  }

  /** Starts a comparison, or repeats its request. */
  void onDigest(String peer, Digest theirs, WriteBatch batch) {
    refresh();
    // Both nodes must have all versions that are compared, or an absent cell would prove nothing. A
    // forked peer is left out, because it may have replaced cells by writes that it will give up.
    if (marks.size() == 0
        || !cluster.faults.apart(peer).isEmpty()
        || !theirs.vector().minimum(replica.state().version()).covers(due)) {
      return;
    }
    Map<Origin, Long> differing = new HashMap<>();

    for (Map.Entry<Origin, Digest.Summary> one :
        theirs.summaries().differences(replica.digest().summaries())) {
      OriginState here = replica.state().of(one.getKey());
      if (due.get(here.origin()) > 0 && !here.cells().digest().equals(one.getValue().cells())) {

        differing.put(here.origin(), 0L);
      }
    }
    Comparison comparison = comparisons.get(peer);
    if (comparison == null) {
      comparison = new Comparison(new Retry(cluster.trips, peer));
      comparison.left.putAll(differing);
      comparisons.put(peer, comparison);
    }
    comparison.left.keySet().retainAll(differing.keySet());
    if (comparison.response != null && !theirs.vector().covers(comparison.response.has())) {
      // The peer may have lost those versions.
      comparison.response = null;
    }
    proceed(peer, comparison, batch);
  }

  public void onCells(RepairMessage.Cells response, WriteBatch batch) {
    refresh();
    String peer = response.sender().node();
    Comparison comparison = comparisons.get(peer);
    if (comparison != null
        && comparison.response == null
        && isAwaited(comparison, response.delta())) {
      comparison.response = response;
      comparison.request.done();
      proceed(peer, comparison, batch);
    }
  }

  private static boolean isAwaited(Comparison comparison, Delta delta) {
    return comparison.left.getOrDefault(delta.origin(), -1L) == delta.from()
        && delta.to() > delta.from();
  }

  /**
   * Evaluates the peer's response if this node has caught up with it, and asks for the next cells.
   * Once no expected peer has anything left to compare, it clears the marks, unless this batch has
   * just changed them.
   */
  private void proceed(String peer, Comparison comparison, WriteBatch batch) {
    RepairMessage.Cells response = comparison.response;
    if (response != null && isAwaited(comparison, response.delta())) {
      if (!cluster.faults.apart(peer).isEmpty()
          || !batch.result().version().covers(response.has())) {
        return;
      }
      Origin origin = response.delta().origin();
      long compared = reconcile(response.delta(), batch);
      comparison.left.compute(origin, (same, old) -> compared < due.get(origin) ? compared : null);
    }
    comparison.response = null;
    if (!comparison.left.isEmpty()) {
      request(peer, comparison);
    } else if (cluster.peers.expected().stream().allMatch(this::isDone)
        && batch.result().unreconciled().equals(marks)) {
      marks.asMap().keySet().forEach(batch.pruner()::reconciled);
    }
  }

  private void request(String peer, Comparison comparison) {
    if (comparison.request.isPending(0)) {
      return;
    }
    long second = turn.elapsed() / SECOND;
    comparison.requests = second == comparison.second ? comparison.requests + 1 : 1;
    comparison.second = second;
    if (comparison.requests <= REQUESTS_PER_SECOND) {
      comparison.request.sent();
      Map.Entry<Origin, Long> next = comparison.left.firstEntry();
      Message request =
          new RepairMessage.Request(
              replica.state().current(), next.getKey(), false, next.getValue());
      turn.afterCommit(() -> outgoing.send(peer, request));
    }
  }

  /** Returns the version up to which it has compared. */
  private long reconcile(Delta theirs, WriteBatch batch) {
    long upTo = Math.min(theirs.to(), due.get(theirs.origin()));
    List<NamedCell> ours;
    try {
      ours =
          replica
              .store()
              .named(theirs.origin(), theirs.from(), upTo, Limits.MAX_PAGE_CELLS, READ_BYTES);
    } catch (DamagedException e) {
      // Skip damaged rows, because their repair may wait for this comparison. If the repair
      // restores a cell that may be deleted, it starts another comparison.
      ours = e.intact();
      upTo = e.damage().stream().mapToLong(Damage::number).max().orElseThrow();
    }
    Set<Long> present = theirs.cells().stream().map(Cell::version).collect(Collectors.toSet());
    removeAbsent(ours, present, replica.state(), batch);
    return ours.isEmpty() ? upTo : ours.get(ours.size() - 1).version();
  }

  /**
   * Removes the cells that the other node lacks and that a purged tombstone can have replaced, and
   * returns their number. A cell that is too new for any purged tombstone stays.
   *
   * @param present the versions of the cells that the other node has
   */
  public static int removeAbsent(
      List<NamedCell> ours, Set<Long> present, ReplicaState state, WriteBatch batch) {
    int removed = 0;
    for (NamedCell cell : ours) {
      if (cell.live()
          && cell.deletableFrom() <= state.purgedTimestamp()
          && !present.contains(cell.version())) {
        batch.pruner().dropDeleted(cell);
        removed++;
      }
    }
    return removed;
  }
}
