package io.parley.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The writes that wait for one node. Appends go in separate requests, so that one key covers a
 * whole request. The node then looks up and stores one key instead of hundreds. Not thread-safe.
 */
final class SendQueue {
  /** Beyond either limit, writes wait for the next request. */
  static final int MAX_LINES = 512;

  private static final int MAX_BYTES = 1 << 20;

  private final Deque<Line> appends = new ArrayDeque<>();
  private final Deque<Line> others = new ArrayDeque<>();

  /** Batches that the node may have taken. They are retried unchanged. */
  private final Deque<Batch> again = new ArrayDeque<>();

  private boolean othersFirst;

  void add(Line line) {
    of(line).addLast(line);
  }

  /** Puts the lines at the front of the queue, in this order. */
  void addFirst(List<Line> lines) {
    for (int i = lines.size() - 1; i >= 0; i--) {
      of(lines.get(i)).addFirst(lines.get(i));
    }
  }

  /** Queues a batch for an unchanged retry, ahead of other writes. */
  void repeat(Batch batch) {
    again.addLast(batch);
  }

  private Deque<Line> of(Line line) {
    return line.sharesKey() ? appends : others;
  }

  boolean isEmpty() {
    again.removeIf(Batch::isDone);
    dropDone(appends);
    dropDone(others);
    return again.isEmpty() && appends.isEmpty() && others.isEmpty();
  }

  /** How many writes wait, not counting batches to retry. */
  int size() {
    return appends.size() + others.size();
  }

  /** Whether a batch waits for a retry. */
  boolean repeats() {
    return !again.isEmpty();
  }

  private static void dropDone(Deque<Line> waiting) {
    while (!waiting.isEmpty() && waiting.element().isDone()) {
      waiting.remove();
    }
  }

  /** Removes the next batch. The queue must not be empty. */
  Batch next() {
    if (!again.isEmpty()) {
      return again.remove();
    }
    boolean other = appends.isEmpty() || (othersFirst && !others.isEmpty());
    othersFirst = !other;
    return other
        ? new Batch(take(others), Optional.empty())
        : new Batch(take(appends), Optional.of(UUID.randomUUID().toString()));
  }

  private static List<Line> take(Deque<Line> waiting) {
    List<Line> lines = new ArrayList<>();
    int max = MAX_LINES;
    int bytes = 0;
    do {
      Line line = waiting.remove();
      lines.add(line);
      bytes += line.json().length;
      max = Math.min(max, line.company());
    } while (!waiting.isEmpty()
        && lines.size() < Math.min(max, waiting.element().company())
        && bytes + waiting.element().json().length <= MAX_BYTES);
    return lines;
  }

  /** Removes the writes that the node cannot have taken. */
  List<Line> takeFree() {
    List<Line> free = new ArrayList<>(appends);
    appends.clear();
    others.removeIf(line -> !line.isDoubtful() && free.add(line));
    return free;
  }
}
