package io.parley.retention;

import io.parley.crdt.VersionVector;
import io.parley.gossip.RetentionPeers;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.StatementHolds;

/**
 * What the jobs of one {@link Cleaner#step} share. They read committed data, and add their changes
 * to the batch.
 *
 * @param stable the versions that every registered peer has
 * @param now the time that ages are measured by
 */
record Step(
    Replica replica,
    WriteBatch batch,
    RetentionPeers peers,
    VersionVector stable,
    long now,
    StatementHolds statements) {

  /**
   * The most rows that one job handles in a step. A step runs on the node's writer, so this bounds
   * how long writes wait for it.
   */
  static final int ROWS = 4096;

  Store store() {
    return replica.store();
  }

  ReplicaState state() {
    return replica.state();
  }

  Removals removals() {
    return replica.removals();
  }
}
