package io.parley.client.testing;

import io.parley.gossip.GossipStatus;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.concurrent.CompletableFuture;

/**
 * Commits the writes of an in-memory node on the caller's thread, in place of a real node's writer
 * thread.
 */
record DirectWrites(LocalNode node, LocalNetwork network) implements Writes {
  @Override
  public ReplicaState state() {
    return node.state();
  }

  @Override
  public GossipStatus status() {
    return node.status();
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    try {
      return CompletableFuture.completedFuture(node.write(batch -> stage(operation, batch)));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private <T> T stage(Operation<T> operation, WriteBatch batch) {
    T result = operation.stage(batch);
    // All nodes share one clock. Moving it past this write makes the test's next write the later
    // one, even on the other side of a split, where no node has seen this timestamp.
    network.advanceTo(batch.nextTimestamp() + 1);
    return result;
  }

  @Override
  public LostWrites lostWrites() {
    return node.lostWrites();
  }
}
