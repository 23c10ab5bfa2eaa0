package io.parley.concurrent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A queue that limits the number of elements and their total weight. Never blocks longer than it
 * takes to move an element. Thread-safe.
 */
public final class BoundedQueue<T> {

  private record Waiting<T>(T element, long weight) {}

  private final QueueBounds bounds;
  private final ArrayDeque<Waiting<T>> waiting = new ArrayDeque<>();
  private long weight;
  private boolean closed;

  /** An empty queue. */
  public BoundedQueue(QueueBounds bounds) {
    this.bounds = bounds;
  }

  /**
   * Puts an element at the end.
   *
   * @return false if there is no room, or the queue is closed; an element heavier than the bounds
   *     never fits
   */
  public synchronized boolean offer(T element, long elementWeight) {
    if (closed || waiting.size() >= bounds.count() || elementWeight > bounds.bytes() - weight) {
      return false;
    }
    waiting.add(new Waiting<>(element, elementWeight));
    weight += elementWeight;
    return true;
  }

  /**
   * Takes the oldest elements: at most {@code max}, and none that would bring their weights over
   * {@code bytes}, but always the first.
   */
  public synchronized List<T> drain(int max, long bytes) {
    List<T> drained = new ArrayList<>();
    long taken = 0;
    while (drained.size() < max && !waiting.isEmpty()) {
      long next = waiting.element().weight();
      if (!drained.isEmpty() && next > bytes - taken) {
        break;
      }
      drained.add(waiting.remove().element());
      taken += next;
    }
    weight -= taken;
    return drained;
  }

  /** How many elements wait. */
  public synchronized int size() {
    return waiting.size();
  }

  /** The sum of their weights. */
  public synchronized long weight() {
    return weight;
  }

  /** Closes the queue and returns the remaining elements, oldest first. */
  public synchronized List<T> close() {
    closed = true;
    // No lambda here: Payara loads no classes for an application that is stopping, and a queue that
    // stayed empty has not loaded its own yet.
    List<T> left = new ArrayList<>();
    for (Waiting<T> one : waiting) {
      left.add(one.element());
    }
    waiting.clear();
    weight = 0;
    return left;
  }
}
