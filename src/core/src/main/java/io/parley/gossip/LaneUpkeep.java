package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.OpenLanes;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives {@link OpenLanes} its turns, and tells it what gossip knows of the cluster. */
final class LaneUpkeep {

  private final Replica replica;
  private final Gossip gossip;
  private @Nullable OpenLanes lanes;

  /** The replica's removals when the lanes were read. A reload replaces that object. */
  private @Nullable Removals loaded;

  LaneUpkeep(Replica replica, Gossip gossip) {
    this.replica = replica;
    this.gossip = gossip;
  }

  private OpenLanes lanes() {
    if (lanes == null || !replica.removals().equals(loaded)) {
      lanes = new OpenLanes(replica.store());
      loaded = replica.removals();
    }
    return lanes;
  }

  /** As {@link Committer#takeBack}. */
  void takeBack(WriteBatch batch) {
    if (!OpenLanes.concerns(batch)) {
      return;
    }
    Set<String> due = lanes().note(batch);
    if (due.isEmpty() || !gossip.writable() || gossip.restamping() || gossip.awaitsPeers()) {
      return;
    }
    OpenLanes.Cluster cluster = cluster(batch, gossip.retention(), VersionVector.EMPTY);
    try {
      due.forEach(lane -> lanes().takeBack(batch, lane, cluster));
    } catch (RuntimeException e) {
      // A node that is being drained leaves the work to a later step, or to its peers.
      if (!batch.refusesWritesWith(e)) {
        throw e;
      }
    }
  }

  /** As {@link RetentionPeers#keepLanes}. */
  void step(WriteBatch batch, RetentionPeers peers, VersionVector stable, long now) {
    lanes().step(batch, cluster(batch, peers, stable), now);
  }

  private OpenLanes.Cluster cluster(WriteBatch batch, RetentionPeers peers, VersionVector stable) {
    boolean complete =
        batch.result().isReconciled()
            && !peers.awaitsRepair()
            && !gossip.cluster().faults.isResolving()
            && !gossip.cluster().hasForks()
            && !gossip.cluster().isImporting();
    return new OpenLanes.Cluster(peers::isPeer, peers.leads(), complete, stable);
  }
}
