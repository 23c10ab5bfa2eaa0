package io.parley.hazelcast;

import io.parley.concurrent.BoundedQueue;
import io.parley.concurrent.QueueBounds;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A bounded queue of received messages of one kind. Thread-safe. */
final class Inbox<T> {
  private final BoundedQueue<T> queue;
  private final TransportCounters counters;
  private final List<Runnable> subscribers = new CopyOnWriteArrayList<>();

  Inbox(QueueBounds bounds, TransportCounters counters) {
    this.queue = new BoundedQueue<>(bounds);
    this.counters = counters;
  }

  /** Runs this after each message that is put in. It must not block or throw. */
  void subscribe(Runnable wakeUp) {
    subscribers.add(wakeUp);
  }

  /**
   * Puts a message in, or drops it where there is no room.
   *
   * @param bytes its length as it arrived
   */
  void put(T message, long weight, int bytes) {
    if (queue.offer(message, weight)) {
      counters.received(bytes);
      subscribers.forEach(Runnable::run);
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
