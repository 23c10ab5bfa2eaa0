package io.parley.api.log;

import io.parley.gossip.GossipStatus;
import io.parley.local.LocalNode;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import java.util.concurrent.CompletableFuture;

/** Commits each write on the caller's thread. */
public record LocalWrites(LocalNode node) implements Writes {
  @Override
  public ReplicaState state() {
    return node.state();
  }

  @Override
  public GossipStatus status() {
    return node.status();
  }

  @Override
  public LostWrites lostWrites() {
    return node.lostWrites();
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    return CompletableFuture.completedFuture(node.write(operation::stage));
  }
}
