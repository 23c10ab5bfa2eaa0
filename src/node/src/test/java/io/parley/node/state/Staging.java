package io.parley.node.state;

import io.parley.gossip.GossipStatus;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.persistence.AnswerUsage;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.StoredKeys;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Stages the parts of a batch as the writer does. */
public final class Staging {
  /** Has an empty state, and commits nothing. */
  public static final Writes NO_WRITER =
      new Writes() {
        @Override
        public ReplicaState state() {
          return Replicas.open("n1").state();
        }

        @Override
        public GossipStatus status() {
          throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
          throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
          return submit(operation, bytes);
        }
      };

  /** For a node whose writes have no idempotency keys. */
  public static final StoredKeys NO_KEYS =
      new StoredKeys() {
        @Override
        public Optional<IdempotentAnswer> find(String key) {
          throw new UnsupportedOperationException();
        }

        @Override
        public AnswerUsage usage() {
          return AnswerUsage.NONE;
        }
      };

  private Staging() {}

  public static void stage(Part<?> part, WriteBatch batch) {
    part.stage(batch);
  }
}
