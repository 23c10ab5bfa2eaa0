package io.parley.hazelcast;

import io.parley.concurrent.BoundedQueue;
import io.parley.concurrent.QueueBounds;
import io.parley.concurrent.SerialTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends queued messages in order, by one task at a time on an executor. Thread-safe. */
final class OutboundQueue<T> {
  /** The most messages that the sender gets in one call: more than gather in one of its pauses. */
  static final int AT_ONCE = 512;

  private final BoundedQueue<T> queue;
  private final Consumer<List<T>> sender;
  private final SerialTask task;

  /**
   * Creates an empty queue.
   *
   * @param sender must not throw
   */
  OutboundQueue(QueueBounds bounds, Executor executor, Consumer<List<T>> sender) {
    this.queue = new BoundedQueue<>(bounds);
    this.sender = sender;
    this.task = new SerialTask(executor, this::send);
  }

  /**
   * Queues a message.
   *
   * @return null, or why it was dropped
   */
  @Nullable DropReason offer(T message, long weight) {
    if (!queue.offer(message, weight)) {
      return DropReason.OUTBOX_FULL;
    }
    task.ask();
    return null;
  }

  /**
   * Sends on the caller's thread, which saves handing over to the executor. Returns false and sends
   * nothing if other messages are waiting or being sent, because it must not overtake them.
   */
  boolean sendHere(Runnable send) {
    return queue.size() == 0 && task.runHere(send);
  }

  private void send() {
    for (List<T> next = next(); !next.isEmpty(); next = next()) {
      sender.accept(next);
    }
  }

  private List<T> next() {
    return queue.drain(AT_ONCE, Long.MAX_VALUE);
  }

  int size() {
    return queue.size();
  }

  /** Drops all queued and future messages. */
  void close() {
    queue.close();
    task.stop(Duration.ZERO);
  }
}
