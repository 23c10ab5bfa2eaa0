package io.parley.node.writer;

import io.parley.concurrent.BoundedQueue;
import io.parley.concurrent.QueueBounds;
import io.parley.gossip.Gossip;
import io.parley.node.error.ReplicationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Queues reads and changes of the protocol's state, which run between two turns. Thread-safe. */
final class ControlQueue {
  private static final System.Logger LOG = System.getLogger(Writer.class.getName());

  /** The limit on waiting requests. */
  private static final int MAX = 1000;

  private final Gossip gossip;
  private final Executor answers;
  private final Runnable served;

  /**
   * The queued actions. One from {@link #ask} weighs 1, and is refused beyond {@link #MAX}. One
   * from {@link #tell} weighs nothing and always fits, because the node's own changes, such as of
   * membership, must not be lost.
   */
  private final BoundedQueue<Runnable> waiting =
      new BoundedQueue<>(new QueueBounds(Integer.MAX_VALUE, MAX));

  /**
   * @param served runs after each request and before its answer, so the next caller sees its effect
   */
  ControlQueue(Gossip gossip, Executor answers, Runnable served) {
    this.gossip = gossip;
    this.answers = answers;
    this.served = served;
  }

  <T> CompletableFuture<T> ask(Function<Gossip, T> action) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    if (!waiting.offer(() -> serve(action, answer), 1)) {
      answer.completeExceptionally(
          new ReplicationException(
              MAX + " requests are already waiting for the writer. Try again later."));
    }
    return answer;
  }

  private <T> void serve(Function<Gossip, T> action, CompletableFuture<T> answer) {
    try {
      T result = action.apply(gossip);
      served.run();
      answers.execute(() -> answer.complete(result));
    } catch (RuntimeException e) {
      answers.execute(() -> answer.completeExceptionally(e));
    }
  }

  void tell(Consumer<Gossip> change) {
    waiting.offer(
        () -> {
          try {
            change.accept(gossip);
          } catch (RuntimeException e) {
            LOG.log(
                System.Logger.Level.WARNING,
                "A background task of the writer has failed: " + e.getMessage(),
                e);
          }
        },
        0);
  }

  boolean isEmpty() {
    return waiting.size() == 0;
  }

  /** Runs up to {@code max} of the oldest requests, on the writer's thread. */
  void run(int max) {
    // The count is fixed first, so that an action which queues its successor lets a turn of writes
    // in between.
    int due = Math.min(max, waiting.size());
    // One at a time, so that an action that throws an error takes no other with it.
    for (int i = 0; i < due && !isEmpty(); i++) {
      waiting.drain(1, MAX).get(0).run();
    }
  }
}
