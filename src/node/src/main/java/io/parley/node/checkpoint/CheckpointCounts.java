package io.parley.node.checkpoint;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** What happened to checkpoints at this node since it started. Thread-safe. */
public final class CheckpointCounts {
  private final AtomicLong failedVerifications = new AtomicLong();

  private final LongSupplier damagedWhenSent;

  /**
   * @param damagedWhenSent how many chunks and lists were found damaged when a peer asked for them
   */
  CheckpointCounts(LongSupplier damagedWhenSent) {
    this.damagedWhenSent = damagedWhenSent;
  }

  void failedVerification() {
    failedVerifications.incrementAndGet();
  }

  /** Counts wrongly stated roots, damaged chunks and damaged manifests. */
  public long failedVerifications() {
    return failedVerifications.get() + damagedWhenSent.getAsLong();
  }
}
