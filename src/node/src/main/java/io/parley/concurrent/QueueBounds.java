package io.parley.concurrent;

/**
 * How much may wait in a queue.
 *
 * @param count elements, from 1
 * @param bytes the maximum total weight, from 1
 */
public record QueueBounds(int count, long bytes) {
  /** Refuses numbers below 1. */
  public QueueBounds {
    if (count < 1 || bytes < 1) {
      throw new IllegalArgumentException(
          "bounds: got " + count + " elements and " + bytes + " bytes, want >= 1 each");
    }
  }
}
