package io.parley.hazelcast;

import io.parley.concurrent.BoundedQueue;
import io.parley.concurrent.QueueBounds;
import java.util.List;

/** A bounded queue of received messages of one kind. Thread-safe. */
final class Inbox<T> {
  private final BoundedQueue<T> queue;
  private final TransportCounters counters;
  private final Runnable wakeUp;

  /**
   * @param wakeUp called after a message was put in; must not block or throw
   */
  Inbox(QueueBounds bounds, TransportCounters counters, Runnable wakeUp) {
    this.queue = new BoundedQueue<>(bounds);
    this.counters = counters;
    this.wakeUp = wakeUp;
  }

  /**
   * Puts a message in, or drops it where there is no room.
   *
   * @param bytes its length as it arrived
   */
  void put(T message, long weight, int bytes) {
    if (queue.offer(message, weight)) {
      counters.received(bytes);
      wakeUp.run();
    } else {
      counters.dropped(DropReason.INBOX_FULL);
    }
  }

  List<T> drain(int max, long bytes) {
    return queue.drain(max, bytes);
  }

  int size() {
    return queue.size();
  }

  void close() {
    queue.close();
  }
}
