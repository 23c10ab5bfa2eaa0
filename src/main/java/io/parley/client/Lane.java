package io.parley.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes to one node. Writes that arrive during open requests wait for the next request. If
 * the node fails, writes that it cannot have taken go to other nodes. Writes that it may have taken
 * wait here, because only this node knows their outcome. Thread-safe.
 */
final class Lane {
  /** The node itself gives up on its database after 30 s, and says so. */
  private static final Duration PATIENCE = Duration.ofSeconds(35);

  /** A node that only paused answers within this. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  /** Longer than hundreds of callers take to get their answers and write again. */
  private static final Duration LINGER = Duration.ofMillis(5);

  private final URI node;
  private final Calls calls;
  private final Consumer<Line> elsewhere;
  private final Health health;
  private final SendQueue queue = new SendQueue();
  private final AtomicLong requests = new AtomicLong();

  /** When the last answer came. */
  private long answered = System.nanoTime();

  /** How many writes were open then: about as many as there are callers. */
  private int callers;

  private int linesUnderWay;

  /** The number of requests begun. The next field is its value when lingering began, or -1. */
  private int begun;

  private int lingersSince = -1;

  /** Open requests by number. */
  private final Map<Long, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();

  /**
   * @param elsewhere takes writes that this node has not taken
   * @param onRecovery called when the node answers again
   */
  Lane(URI node, Calls calls, Consumer<Line> elsewhere, Runnable onRecovery) {
    this.node = node;
    this.calls = calls;
    this.elsewhere = elsewhere;
    this.health =
        new Health(
            node,
            calls,
            this::handOver,
            () -> {
              giveUpLater(List.copyOf(underWay.values()));
              sendNext();
              onRecovery.run();
            });
  }

  /** Cancels requests from before a failure after a grace period. They may never be answered. */
  private static void giveUpLater(List<CompletableFuture<?>> requests) {
    CompletableFuture.delayedExecutor(GRACE.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> requests.forEach(request -> request.cancel(true)));
  }

  URI node() {
    return node;
  }

  /** Whether new calls may go to the node. */
  boolean isUp() {
    return health.isUp();
  }

  /** Marks the node as down after an unanswered read. Writes may not have noticed the failure. */
  void failedToAnswer() {
    health.fail();
  }

  void hasRead() {
    health.well();
  }

  /** Takes a write, unless the node is down. */
  boolean offer(Line line) {
    if (!health.isUp()) {
      return false;
    }
    synchronized (this) {
      queue.add(line);
    }
    sendNext();
    if (!health.isUp()) {
      // The node went down between the checks, and the handover may have missed this write.
      handOver();
    }
    return true;
  }

  private void handOver() {
    List<Line> free;
    synchronized (this) {
      free = queue.takeFree();
    }
    free.forEach(elsewhere);
  }

  private void sendNext() {
    for (Sending one = next(); one != null; one = next()) {
      send(one.batch(), one.life());
    }
  }

  /** A batch to send, with the node's current generation. */
  private record Sending(Batch batch, int life) {}

  /** The next batch; null if none may be sent now. */
  private synchronized @Nullable Sending next() {
    while (!queue.isEmpty() && !lingers()) {
      int life = health.begin();
      if (life == Health.NOT_NOW) {
        break;
      }
      Batch batch = queue.next().sentTo(node);
      if (!batch.isEmpty()) {
        begun++;
        linesUnderWay += batch.lines().size();
        return new Sending(batch, life);
      }
      health.end(life);
    }
    return null;
  }

  /**
   * Whether to wait for more writes from callers that just got their answers. One request costs the
   * node as much as many writes within it.
   */
  private boolean lingers() {
    if (queue.repeats()
        || queue.size() >= Math.min(callers / 2, SendQueue.MAX_LINES)
        || System.nanoTime() - answered > LINGER.toNanos()) {
      return false;
    }
    if (lingersSince != begun) {
      lingersSince = begun;
      int now = begun;
      CompletableFuture.delayedExecutor(LINGER.toNanos(), TimeUnit.NANOSECONDS, calls.threads())
          .execute(() -> lingerNoMore(now));
    }
    return true;
  }

  private void lingerNoMore(int since) {
    synchronized (this) {
      if (since != begun) {
        return;
      }
      // Another answer may have arrived meanwhile. The next wait gets its own timer.
      answered -= LINGER.toNanos();
      lingersSince = -1;
    }
    sendNext();
  }

  private synchronized void hasAnswered(int lines) {
    answered = System.nanoTime();
    callers = linesUnderWay + queue.size();
    linesUnderWay -= lines;
  }

  private void send(Batch batch, int life) {
    CompletableFuture<HttpResponse<byte[]>> request = calls.batch(node, batch, PATIENCE);
    long number = requests.incrementAndGet();
    underWay.put(number, request);
    var unused =
        request.whenComplete(
            (answer, failure) -> {
              underWay.remove(number);
              hasAnswered(batch.lines().size());
              health.end(life);
              ended(batch, answer, failure);
              sendNext();
            });
  }

  private void ended(
      Batch batch, @Nullable HttpResponse<byte[]> answer, @Nullable Throwable failure) {
    if (answer != null) {
      calls.shown(answer);
    }
    if (failure instanceof CancellationException) {
      doubtful(batch, failure);
    } else if (answer == null) {
      failed(batch, Objects.requireNonNull(failure));
    } else if (answer.statusCode() == 200) {
      List<Answered> answers;
      try {
        answers = Answered.all(Calls.json(answer), batch.lines().size());
      } catch (RuntimeException e) {
        failed(batch, e);
        return;
      }
      answered(batch, answers);
    } else {
      refused(batch, answer);
    }
  }

  private void failed(Batch batch, Throwable failure) {
    health.fail();
    if (Calls.neverArrived(failure)) {
      notTaken(batch, failure);
    } else {
      doubtful(batch, failure);
    }
  }

  private void refused(Batch batch, HttpResponse<byte[]> answer) {
    RefusedException refusal = Calls.refusal(answer).orElse(null);
    List<Line> lines = batch.lines();
    if (refusal == null) {
      Throwable why = new IOException(node + " answered " + answer.statusCode());
      health.fail();
      if (Calls.isFromBefore(answer)) {
        notTaken(batch, why);
      } else {
        doubtful(batch, why);
      }
    } else if (Calls.isPassing(refusal)) {
      health.fail();
      passing(batch, refusal);
    } else if (lines.size() == 1 || !Calls.isOfOneLine(refusal) || batch.isDoubtful()) {
      // Each caller gets its own exception, because the caller's stack trace is added to it.
      lines.forEach(line -> line.refused(Calls.refusal(answer).orElseThrow()));
    } else {
      // One line is invalid, so the node applied none. Retry in halves to isolate it.
      lines.forEach(line -> line.part(lines.size(), refusal));
      keep(lines);
      if (!health.isUp()) {
        handOver();
      }
    }
  }

  private void answered(Batch batch, List<Answered> answers) {
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i).refusal() == null) {
        // Record all results first, so that a slow callback cannot time out the others.
        batch.lines().get(i).said(answers.get(i).body());
      }
    }
    boolean well = true;
    for (int i = 0; i < answers.size(); i++) {
      Line line = batch.lines().get(i);
      RefusedException refusal = answers.get(i).refusal();
      if (refusal == null) {
        line.done(answers.get(i).body());
      } else if (Calls.isPassing(refusal)) {
        well = false;
        passing(new Batch(List.of(line), batch.key()), refusal);
      } else {
        line.refused(refusal);
      }
    }
    if (well) {
      health.well();
    } else {
      health.fail();
    }
  }

  private void passing(Batch batch, RefusedException refusal) {
    if (Calls.isDoubtful(refusal)) {
      doubtful(batch, refusal);
    } else {
      notTaken(batch, refusal);
    }
  }

  /** Handles a batch that the node may have taken. */
  private void doubtful(Batch batch, Throwable why) {
    List<Line> again = batch.lines().stream().filter(line -> line.doubt(why)).toList();
    if (batch.key().isPresent()) {
      repeat(batch);
    } else {
      keep(again);
    }
  }

  /**
   * Handles a batch that the node did not take this time. An earlier attempt may have succeeded.
   */
  private void notTaken(Batch batch, Throwable why) {
    batch.lines().forEach(line -> line.notTaken(why));
    if (batch.isDoubtful()) {
      repeat(batch);
      return;
    }
    for (Line line : batch.lines()) {
      if (line.isDoubtful()) {
        keep(List.of(line));
      } else {
        elsewhere.accept(line);
      }
    }
  }

  private synchronized void repeat(Batch batch) {
    queue.repeat(batch);
  }

  private synchronized void keep(List<Line> lines) {
    queue.addFirst(lines);
  }

  /** Stops probing the node. */
  void close() {
    health.close();
  }
}
