package io.parley.api.tlog;

import io.parley.node.head.HeadService;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Waits for a receipt's signatures without a thread. The callers' quotas limit the number of waits.
 * Thread-safe.
 */
public final class ReceiptWait {
  private static final System.Logger LOG = System.getLogger(ReceiptWait.class.getName());

  /**
   * How long to wait for the live peers' cosignatures once the head is signed. It allows for a
   * lagging peer's second attempt, which comes after a second.
   */
  static final Duration COSIGNING = Duration.ofSeconds(2);

  /** Runs a task later, unless it is cancelled. */
  public interface Timers {
    Future<?> after(Duration delay, Runnable task);
  }

  private final ReceiptRequest request;
  private final Timers timers;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /** Whether a head covers the entry, so that the wait for its cosignatures has begun. */
  private final AtomicBoolean signed = new AtomicBoolean();

  private ReceiptWait(ReceiptRequest request, Timers timers) {
    this.request = request;
    this.timers = timers;
  }

  /** Completes when the receipt should be read, which also reports any missing signature. */
  public static CompletableFuture<?> start(
      ReceiptRequest request, HeadService heads, Timers timers) {
    if (request.timeout().isZero() || request.isComplete()) {
      return CompletableFuture.completedFuture(null);
    }
    ReceiptWait wait = new ReceiptWait(request, timers);
    AutoCloseable listener = heads.onChange(wait::check);
    CompletableFuture<?> closed = wait.ended.thenRun(() -> close(listener));
    wait.endAfter(request.timeout());
    wait.check();
    return closed;
  }

  /** Runs on the thread that signs, so it must not read the store. */
  private void check() {
    if (request.isComplete()) {
      ended.complete(true);
    } else if (request.isSigned() && signed.compareAndSet(false, true)) {
      endAfter(COSIGNING);
    }
  }

  private void endAfter(Duration delay) {
    try {
      Future<?> timer = timers.after(delay, () -> ended.complete(true));
      var _ = ended.thenRun(() -> timer.cancel(false));
    } catch (RejectedExecutionException e) {
      // The application is stopping.
      ended.complete(true);
    }
  }

  private static void close(AutoCloseable listener) {
    try {
      listener.close();
    } catch (Exception e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "A receipt's listener was not removed. The receipt is not affected",
          e);
    }
  }
}
