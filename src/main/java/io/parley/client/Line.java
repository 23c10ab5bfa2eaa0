package io.parley.client;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A pending write: one line of a batch. It completes once, with the node's answer or a failure.
 * Thread-safe.
 */
final class Line {
  /** How a node recognizes a retried write. */
  enum Repetition {
    /** No key: a retry may count twice. */
    NONE,
    /** By a key of its own. */
    OWN_KEY,
    /** By the key of the request that it goes with. */
    SHARED_KEY
  }

  private final byte[] json;
  private final Repetition repetition;
  private final CompletableFuture<String> answer = new CompletableFuture<>();

  /** The node that has or may have the write. */
  private volatile @Nullable URI node;

  private volatile boolean doubtful;

  /** The most lines that a request with this line may have. */
  private volatile int company = Integer.MAX_VALUE;

  private volatile @Nullable Throwable trouble;

  /** The node's answer, recorded before the application gets it. */
  private volatile @Nullable String said;

  /**
   * @param json the write, including the line break
   */
  Line(byte[] json, Repetition repetition) {
    this.json = json;
    this.repetition = repetition;
  }

  boolean sharesKey() {
    return repetition == Repetition.SHARED_KEY;
  }

  byte[] json() {
    return json;
  }

  /** The body of the answer; fails with a {@link ParleyException} after this time at the latest. */
  CompletableFuture<String> answer(Duration timeout) {
    CompletableFuture<String> ended = new CompletableFuture<>();
    var unused =
        answer
            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .whenComplete(
                (body, failure) -> {
                  if (failure == null) {
                    ended.complete(body);
                  } else if (failure instanceof TimeoutException) {
                    // Application callbacks must not block the single timeout thread.
                    var unusedLater = CompletableFuture.runAsync(() -> endLate(ended));
                  } else {
                    ended.completeExceptionally(failure);
                  }
                });
    return ended;
  }

  private void endLate(CompletableFuture<String> ended) {
    String body = said;
    if (body == null) {
      ended.completeExceptionally(late());
    } else {
      ended.complete(body);
    }
  }

  private ParleyException late() {
    URI taker = node;
    return taker == null
        ? new UnavailableException("no node has taken the write in time", trouble)
        : new UnconfirmedException(taker, trouble);
  }

  boolean isDone() {
    return answer.isDone();
  }

  int company() {
    return company;
  }

  /** Halves this line's batch size after one line made the whole batch fail. */
  void part(int together, Throwable why) {
    company = (together + 1) / 2;
    notTaken(why);
  }

  /**
   * Assigns the write to a node. Returns false if it has ended: a write reported as not taken must
   * never be sent.
   */
  boolean sentTo(URI address) {
    node = address;
    return !answer.isDone();
  }

  /** Records the node's answer. {@link #done} follows, perhaps after other work. */
  void said(String body) {
    said = body;
  }

  /** Completes the write with the body of the answer. */
  void done(String body) {
    answer.complete(body);
  }

  void refused(RefusedException why) {
    trouble = why;
    answer.completeExceptionally(doubtful ? late() : why);
  }

  /** Whether a node may have taken the write. If so, no other node may get it. */
  boolean isDoubtful() {
    return doubtful;
  }

  /** Records that the node did not take the write this time. */
  void notTaken(Throwable why) {
    trouble = why;
    if (!doubtful) {
      node = null;
    }
  }

  /**
   * Records that the node may have taken the write.
   *
   * @return whether it can be sent to that node again; if not, it has ended
   */
  boolean doubt(Throwable why) {
    trouble = why;
    doubtful = true;
    if (repetition == Repetition.NONE) {
      answer.completeExceptionally(late());
    }
    return repetition != Repetition.NONE;
  }
}
