package io.parley.client.internal.write;

import io.parley.client.internal.http.Attempts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The writes that wait at an {@link Endpoint}. Not thread-safe.
 *
 * <p>Writes share a request only if a node recognizes their retries in the same way ({@link
 * Line.Repetition}). For each way there is one queue of single writes and one of atomic batches.
 * The queues take turns at filling a request first, so that no kind of write can starve another.
 */
final class SendQueue {
  /** Beyond any of these limits, writes wait for the next request. */
  static final int MAX_LINES = 512;

  private static final int MAX_BYTES = 1 << 20;

  /** A node takes no more atomic groups in one request. */
  private static final int MAX_GROUPS = 256;

  /** It counts each line of a group, and is well below a node's default limit. */
  private static final int MAX_JSON_LINES = 4096;

  /** A node takes over no more names in one request, because it must remember them. */
  private static final int MAX_REMEMBERED_BYTES = 256 << 10;

  /** Two queues for each repetition, of which the second has the atomic batches. */
  private final List<Deque<Line>> kinds =
      Stream.<Deque<Line>>generate(ArrayDeque::new)
          .limit(2L * Line.Repetition.values().length)
          .toList();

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
    return of(line.repetition(), line.isAtomic());
  }

  @SuppressWarnings("EnumOrdinal") // The index is never stored.
  private Deque<Line> of(Line.Repetition repetition, boolean atomic) {
    return kinds.get(2 * repetition.ordinal() + (atomic ? 1 : 0));
  }

  /**
   * Whether nothing is left to send. It first drops finished writes, such as those that have timed
   * out, from the heads of the queues.
   */
  boolean isEmpty() {
    toRepeat.removeIf(SendQueue::abandonIfDone);
    kinds.forEach(SendQueue::dropDone);
    return toRepeat.isEmpty() && size() == 0;
  }

  /** How many writes wait, not counting batches to retry. */
  int size() {
    int size = 0;
    for (Deque<Line> kind : kinds) {
      size += kind.size();
    }
    return size;
  }

  /** Whether a batch waits for a retry. */
  boolean repeats() {
    return !toRepeat.isEmpty();
  }

  private static boolean abandonIfDone(Batch batch) {
    boolean done = batch.isDone();
    if (done) {
      batch.attempts().ifPresent(Attempts::abandon);
    }
    return done;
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
    Filling request = new Filling();
    request.takeFrom(kinds.get(turn));
    if (request.takeFrom(kinds.get(turn ^ 1))) {
      // The node applies the lines in order, which should be the order of the calls.
      long first = request.lines.getFirst().created();
      request.lines.sort(Comparator.comparingLong(line -> line.created() - first));
    }
    return Batch.of(request.lines);
  }

  /**
   * The writes for one request: at least one, and then as many as the limits allow. Each write may
   * itself limit how many share its request.
   */
  private static final class Filling {
    private final List<Line> lines = new ArrayList<>();
    private int max = MAX_LINES;
    private int bytes;
    private int groups;
    private int jsonLines;
    private int remembered;

    /** Moves writes from the head of a queue, and returns whether any has fitted. */
    boolean takeFrom(Deque<Line> waiting) {
      int before = lines.size();
      while (!waiting.isEmpty() && (lines.isEmpty() || fits(waiting.element()))) {
        Line line = waiting.remove();
        lines.add(line);
        max = Math.min(max, line.maxBatchLines());
        bytes += line.size();
        groups += line.isAtomic() ? 1 : 0;
        jsonLines += line.jsonLines();
        remembered += line.rememberedBytes();
      }
      return lines.size() > before;
    }

    private boolean fits(Line line) {
      return lines.size() < Math.min(max, line.maxBatchLines())
          && bytes + line.size() <= MAX_BYTES
          && jsonLines + line.jsonLines() <= MAX_JSON_LINES
          && remembered + line.rememberedBytes() <= MAX_REMEMBERED_BYTES
          && (groups < MAX_GROUPS || !line.isAtomic());
    }
  }

  /**
   * The <b>stranded</b> writes, which this node may have taken, and which wait for a retry here.
   * Each that has a key of its own counts as a batch.
   */
  List<Batch> stranded() {
    return Stream.concat(
            toRepeat.stream(),
            withOwnKeys().flatMap(Deque::stream).filter(Line::isPinned).map(SendQueue::alone))
        .filter(batch -> !batch.isDone())
        .toList();
  }

  /** Removes and returns some of the {@linkplain #stranded stranded} writes. */
  List<Batch> takeStranded(Predicate<Batch> leaves) {
    List<Batch> taken = new ArrayList<>();
    toRepeat.removeIf(batch -> leaves.test(batch) && taken.add(batch));
    withOwnKeys()
        .forEach(
            kind ->
                kind.removeIf(
                    line -> line.isPinned() && leaves.test(alone(line)) && taken.add(alone(line))));
    return taken;
  }

  private Stream<Deque<Line>> withOwnKeys() {
    return Stream.of(Line.Repetition.OWN_KEY, Line.Repetition.AT_LEAST_ONCE)
        .map(repetition -> of(repetition, false));
  }

  private static Batch alone(Line line) {
    return Batch.of(List.of(line));
  }

  /** Removes and returns the writes that may go to another node; see {@link Line#isPinned}. */
  List<Line> takeFree() {
    List<Line> free = new ArrayList<>();
    kinds.forEach(kind -> kind.removeIf(line -> !line.isPinned() && free.add(line)));
    return free;
  }
}
