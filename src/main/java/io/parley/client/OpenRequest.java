package io.parley.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A batch whose response is outstanding. Thread-safe. */
final class OpenRequest {
  private final Batch batch;
  private final CompletableFuture<?> response;
  private final long start = System.nanoTime();
  private final AtomicBoolean released = new AtomicBoolean();

  OpenRequest(Batch batch, CompletableFuture<?> response) {
    this.batch = batch;
    this.response = response;
  }

  void cancel() {
    response.cancel(true);
  }

  /** Takes charge of its writes. Only the first caller does: the response or the hedge. */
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
    if (System.nanoTime() - start >= Health.SILENT.toNanos() && mayHedge() && release()) {
      batch.lines().forEach(Line::hedge);
    }
  }
}
