package io.parley.gossip.internal.receive;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.clock.TimestampLimit;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.peer.Witnesses;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Delta;
import io.parley.replica.RefusedException;
import io.parley.replica.WriteBatch;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Applies a peer's deltas to a batch, and records who sent them. {@link TimestampLimit} needs to
 * know which timestamps each peer holds, and {@link Witnesses} whether an origin came from its own
 * node.
 */
final class CellSources {
  private final ClusterView cluster;
  private final Outgoing outgoing;
  private final Turn turn;

  CellSources(ClusterView cluster, Outgoing outgoing, Turn turn) {
    this.cluster = cluster;
    this.outgoing = outgoing;
    this.turn = turn;
  }

  /** As {@link WriteBatch#apply}, for the deltas of a peer. */
  WriteBatch.Applied apply(
      String from,
      List<Delta> deltas,
      Set<Origin> skipped,
      Trust.VersionLimit limit,
      WriteBatch batch)
      throws RefusedException {
    raiseTimestampLimit(from, deltas, batch);
    long[] before = new long[deltas.size()];
    Arrays.setAll(before, i -> batch.version(deltas.get(i).origin()));
    WriteBatch.Applied applied = batch.apply(deltas, skipped, limit);
    for (int i = 0; i < before.length; i++) {
      Origin origin = deltas.get(i).origin();
      if (batch.version(origin) > before[i]) {
        cluster.faults.witnesses.supplied(from, origin, before[i]);
      }
    }
    return applied;
  }

  private void raiseTimestampLimit(String from, List<Delta> deltas, WriteBatch batch) {
    long latest = 0;
    for (Delta delta : deltas) {
      if (!delta.cells().isEmpty()) {
        latest = Math.max(latest, delta.cells().get(delta.cells().size() - 1).timestamp());
      }
    }
    TimestampLimit limit = cluster.timestamps;
    if (latest <= limit.get()) {
      return;
    }
    List<String> live = cluster.live(turn.round());
    limit.received(from, latest, turn.round());
    limit.update(batch.result(), live);
    batch.acceptUpTo(limit.get());
    if (latest > limit.get()) {
      // If most nodes hold such timestamps too, the clocks have stepped back, and the limit must
      // rise. So ask the other peers that have something new: their pages show which timestamps
      // they hold.
      for (String peer : live) {
        if (limit.reachedBy(peer) < latest
            && !batch.result().version().covers(cluster.peers.known(peer))
            && cluster.recovery.mayAsk(peer, turn.elapsed())) {
          turn.afterCommit(() -> outgoing.ask(peer, turn.now(), null));
        }
      }
    }
  }
}
