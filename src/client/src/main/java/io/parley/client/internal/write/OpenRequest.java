package io.parley.client.internal.write;

import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A batch request whose response is outstanding. If the node is slow, its appends can be
 * <b>hedged</b>, which sends them to another node too. Thread-safe.
 */
final class OpenRequest {
  private final Batch batch;
  private final CompletableFuture<?> response;
  private final long start = System.nanoTime();
  private final AtomicBoolean released = new AtomicBoolean();

  OpenRequest(Batch batch, CompletableFuture<?> response) {
    this.batch = batch;
    this.response = response;
  }

  void cancelAfter(Calls calls, Duration delay) {
    var _ = calls.ifOpenAfter(delay, response).thenRun(() -> response.cancel(true));
  }

  /** The time after which all its writes have certainly ended. */
  Duration timeLeft() {
    return Calls.PAUSE.plusNanos(
        batch.lines().stream()
            .filter(line -> !line.isDone())
            .mapToLong(Line::nanosLeft)
            .max()
            .orElse(0));
  }

  /**
   * Claims the right to decide about the batch's writes, and returns whether the caller has got it.
   * The response and the hedge compete for it, and only the first wins.
   */
  boolean release() {
    return released.compareAndSet(false, true);
  }

  boolean mayHedge() {
    return !released.get() && batch.lines().stream().anyMatch(Line::mayHedge);
  }

  /**
   * Sends overdue appends to another node too. The request stays open, because its node may only be
   * slow.
   */
  void hedgeIfOverdue() {
    if (System.nanoTime() - start >= Route.SILENT.toNanos() && mayHedge() && release()) {
      batch.lines().forEach(Line::hedge);
    }
  }
}
