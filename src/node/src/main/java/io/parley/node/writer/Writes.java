package io.parley.node.writer;

import io.parley.gossip.GossipStatus;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** What the services need of the {@link Writer}. The in-memory cluster has one without threads. */
public interface Writes {
  /** The state as of the last commit. */
  ReplicaState state();

  /** The gossip status. */
  GossipStatus status();

  /** See {@link Writer#submit}. */
  <T> CompletableFuture<T> submit(Operation<T> operation, int bytes);

  /** As {@link #submit}, but waits for the commit, and throws what the operation has thrown. */
  default <T> T commit(Operation<T> operation, int bytes) {
    try {
      return submit(operation, bytes).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** See {@link Writer#write}. */
  <T> CompletableFuture<T> write(Operation<T> operation, int bytes);

  /** The status while it reports a fork. */
  default Optional<GossipStatus> forked() {
    return Optional.empty();
  }

  /** The writes that no peer has any more. */
  default LostWrites lostWrites() {
    return LostWrites.NONE;
  }
}
