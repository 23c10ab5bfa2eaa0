package io.parley.client.internal.call;

import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Threads;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The future of a call, which knows how to stop that call when the thread that waits for it in
 * {@link Outcome#of} is interrupted. Futures that are derived from it know that too.
 *
 * <p>Stopping ends the call as its timeout would, so its failure says whether a write may have
 * taken effect. A derived future that only converts the result then ends too. Any other may have
 * gone on to further calls, which cannot be stopped from here, so its outcome is unconfirmed.
 */
public final class Pending<T> extends CompletableFuture<T> {
  /** Stands for the node of a future that is not derived from any call. */
  private static final URI UNKNOWN_NODE = URI.create("unknown-node");

  private final Nodes nodes;
  private final Consumer<InterruptedException> stop;

  /** Whether it completes as soon as the call has ended. */
  private volatile boolean endsWithCall;

  /** Whether a blocking call waits for it, or for a future that only converts its result. */
  private final AtomicBoolean awaited;

  private Pending(Nodes nodes, Consumer<InterruptedException> stop, AtomicBoolean awaited) {
    this.awaited = awaited;
    this.nodes = nodes;
    this.stop = stop;
  }

  /**
   * Follows a call.
   *
   * @param stop prevents further attempts, and completes {@code call}
   */
  public static <T> CompletableFuture<T> of(
      Nodes nodes, CompletableFuture<T> call, Consumer<InterruptedException> stop) {
    Pending<T> pending = following(nodes, stop);
    var _ = call.whenComplete(pending::end);
    return pending;
  }

  /**
   * Follows a call that a thread of a node may complete. The application's callbacks must not run
   * there, so they get a thread of their own. A blocking call has no callbacks, and saves that
   * hand-off.
   */
  public static <T> CompletableFuture<T> ofNodeThread(
      Nodes nodes, CompletableFuture<T> call, Consumer<InterruptedException> stop) {
    Pending<T> pending = following(nodes, stop);
    Thread caller = Thread.currentThread();
    var _ =
        call.whenComplete(
            (result, failure) -> {
              if (pending.awaited.get() || Thread.currentThread().equals(caller)) {
                pending.end(result, failure);
              } else {
                Threads.startVirtual(() -> pending.end(result, failure));
              }
            });
    return pending;
  }

  private static <T> Pending<T> following(Nodes nodes, Consumer<InterruptedException> stop) {
    Pending<T> pending = new Pending<>(nodes, stop, new AtomicBoolean());
    pending.endsWithCall = true;
    return pending;
  }

  private void end(T result, @Nullable Throwable failure) {
    if (failure == null) {
      complete(result);
    } else {
      completeExceptionally(Calls.cause(failure));
    }
  }

  /** Notes that a blocking call waits for a future which the application has never seen. */
  static void await(CompletableFuture<?> future) {
    if (future instanceof Pending<?> pending && pending.endsWithCall) {
      pending.awaited.set(true);
    }
  }

  /** Follows a call whose attempts report to {@code progress}. */
  static <T> CompletableFuture<T> of(Nodes nodes, CompletableFuture<T> call, Progress progress) {
    return of(nodes, call, interrupt -> call.completeExceptionally(progress.stop(interrupt)));
  }

  /** Follows any number of steps that change nothing, such as the reads of a listing's pages. */
  public static <T> CompletableFuture<T> read(Nodes nodes, CompletableFuture<T> steps) {
    return of(
        nodes,
        steps,
        interrupt -> {
          if (steps instanceof Pending<T> first) {
            first.stop.accept(interrupt);
          }
          steps.completeExceptionally(Progress.nothingChanged(interrupt));
        });
  }

  /** Stops one step of a longer call, if there is one that can be stopped. */
  public static void stop(@Nullable CompletableFuture<?> step, InterruptedException interrupt) {
    if (step instanceof Pending<?> pending) {
      pending.stop.accept(interrupt);
    }
  }

  /**
   * Stops the call behind a future, which is then done or about to be.
   *
   * @throws UnconfirmedException if the future waits for something that cannot be stopped
   */
  static void interrupt(CompletableFuture<?> future, InterruptedException interrupt) {
    URI node = UNKNOWN_NODE;
    if (future instanceof Pending<?> pending) {
      pending.stop.accept(interrupt);
      if (pending.endsWithCall) {
        return;
      }
      node = pending.nodes.choice().getFirst().node();
    }
    if (!future.isDone()) {
      throw new UnconfirmedException(node, interrupt);
    }
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new Pending<>(nodes, stop, awaited);
  }

  @Override
  public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> function) {
    return converting(super.thenApply(function));
  }

  @Override
  public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
    return converting(super.thenAccept(action));
  }

  @Override
  public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> function) {
    return converting(super.handle(function));
  }

  @Override
  public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> function) {
    return converting(super.exceptionally(function));
  }

  private <U> CompletableFuture<U> converting(CompletableFuture<U> derived) {
    ((Pending<U>) derived).endsWithCall = endsWithCall;
    return derived;
  }
}
