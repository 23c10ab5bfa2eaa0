package io.parley.client.internal.write;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The writes that wait in an {@link Endpoint}, with one queue for each way in which a node
 * recognizes a retry ({@link Line.Repetition}). The queues take turns and never share a request, so
 * that one idempotency key can cover a whole request. The node then looks up and stores one key
 * instead of hundreds. Not thread-safe.
 */
public final class SendQueue {
  /** Beyond either limit, writes wait for the next request. */
  static final int MAX_LINES = 512;

  private static final int MAX_BYTES = 1 << 20;

  private final Deque<Line> updates = new ArrayDeque<>();
  private final Deque<Line> ownKeys = new ArrayDeque<>();
  private final Deque<Line> identified = new ArrayDeque<>();
  private final List<Deque<Line>> kinds = List.of(updates, ownKeys, identified);

  /** Batches that the node may have taken. They are retried unchanged. */
  private final Deque<Batch> toRepeat = new ArrayDeque<>();

  /** The index of the kind that was sent last. */
  private int turn;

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
    toRepeat.addLast(batch);
  }

  private Deque<Line> of(Line line) {
    return switch (line.repetition()) {
      case UPDATE, ATOMIC -> updates;
      case OWN_KEY -> ownKeys;
      case IDENTITY -> identified;
    };
  }

  /**
   * Whether nothing is left to send. It first drops finished writes, such as those that have timed
   * out, from the heads of the queues.
   */
  boolean isEmpty() {
    toRepeat.removeIf(Batch::isDone);
    kinds.forEach(SendQueue::dropDone);
    return toRepeat.isEmpty() && size() == 0;
  }

  /** How many writes wait, not counting batches to retry. */
  int size() {
    return updates.size() + ownKeys.size() + identified.size();
  }

  /** Whether a batch waits for a retry. */
  boolean repeats() {
    return !toRepeat.isEmpty();
  }

  private static void dropDone(Deque<Line> waiting) {
    while (!waiting.isEmpty() && waiting.element().isDone()) {
      waiting.remove();
    }
  }

  /** Removes the next batch. The queue must not be empty. */
  Batch next() {
    if (!toRepeat.isEmpty()) {
      return toRepeat.remove();
    }
    do {
      turn = (turn + 1) % kinds.size();
    } while (kinds.get(turn).isEmpty());
    List<Line> lines = take(kinds.get(turn));
    Line first = lines.get(0);
    // The request needs no key if its lines have identities or keys of their own.
    boolean keyed = !first.hasIdentity() && first.repetition() != Line.Repetition.OWN_KEY;
    return new Batch(lines, keyed ? Optional.of(newKey()) : Optional.empty());
  }

  /**
   * Creates an idempotency key. It starts with the time, so that the node adds keys at one end of
   * its index instead of all over.
   */
  public static String newKey() {
    return Long.toHexString(System.currentTimeMillis()) + "-" + UUID.randomUUID();
  }

  /**
   * Removes the lines for one request: at least one, and then as many as the limits allow. Each
   * line may itself limit how many lines share its request.
   */
  private static List<Line> take(Deque<Line> waiting) {
    List<Line> lines = new ArrayList<>();
    int max = MAX_LINES;
    int bytes = 0;
    do {
      Line line = waiting.remove();
      lines.add(line);
      bytes += line.size();
      max = Math.min(max, line.maxBatchLines());
    } while (!waiting.isEmpty()
        && lines.size() < Math.min(max, waiting.element().maxBatchLines())
        && bytes + waiting.element().size() <= MAX_BYTES);
    return lines;
  }

  /** Removes and returns the writes that may go to another node; see {@link Line#isPinned}. */
  List<Line> takeFree() {
    List<Line> free = new ArrayList<>();
    kinds.forEach(kind -> kind.removeIf(line -> !line.isPinned() && free.add(line)));
    return free;
  }
}
