package io.parley.client.internal.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Waits for futures that have their own deadline. */
public final class Outcome {
  private Outcome() {}

  /**
   * The result; throws what a {@link CompletableFuture} would wrap. An interrupt {@linkplain
   * Pending stops the call}, and the thread stays interrupted.
   */
  public static <T> T of(CompletableFuture<T> future) {
    Pending.await(future);
    try {
      return waitFor(future);
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        // Add the waiting caller's stack trace.
        cause.addSuppressed(new IllegalStateException("waited for here"));
        throw cause;
      }
      throw e;
    }
  }

  private static <T> T waitFor(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      Pending.interrupt(future, e);
      return future.join();
    }
  }

  /** Unlike {@link #of}, it throws an interrupt, and lets the call go on. */
  public static <T> T await(CompletableFuture<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new CompletionException(e.getCause());
    }
  }
}
