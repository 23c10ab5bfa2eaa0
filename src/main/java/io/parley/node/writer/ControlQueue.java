package io.parley.node.writer;

import io.parley.gossip.Gossip;
import io.parley.node.error.ReplicationException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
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
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger asked = new AtomicInteger();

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
    if (asked.get() >= MAX) {
      answer.completeExceptionally(
          new ReplicationException(
              "writer: " + MAX + " requests are waiting already; try again later"));
      return answer;
    }
    asked.incrementAndGet();
    waiting.add(
        () -> {
          asked.decrementAndGet();
          try {
            T result = action.apply(gossip);
            served.run();
            answers.execute(() -> answer.complete(result));
          } catch (RuntimeException e) {
            answers.execute(() -> answer.completeExceptionally(e));
          }
        });
    return answer;
  }

  void tell(Consumer<Gossip> change) {
    waiting.add(
        () -> {
          try {
            change.accept(gossip);
          } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Not done: " + e.getMessage(), e);
          }
        });
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Runs up to {@code max} of the oldest requests, on the writer's thread. */
  void run(int max) {
    for (int i = 0; i < max; i++) {
      Runnable next = waiting.poll();
      if (next == null) {
        return;
      }
      next.run();
    }
  }
}
