package io.parley.client;

import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Pending;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.operation.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ParleyMap#update}, by repeating a read and a conditional write until no other
 * write comes in between.
 *
 * <p>Of concurrent attempts only one succeeds, and the same caller could lose every time. So an
 * update that has lost starts a queue for its key, which the client's other updates of that key
 * join. Only the first in the queue makes attempts, and it competes only with other clients.
 * Without a conflict there is no queue, and no update waits for another.
 *
 * @param <R> what is read
 * @param <T> the result
 */
final class Update<R, T> {
  /**
   * What to make of a read.
   *
   * @param operation writes the key, on the condition that it is unchanged
   */
  record Change<T>(Operation operation, T result) {}

  private final ElementLines map;
  private final Nodes nodes;
  private final Calls calls;
  private final String key;
  private final Function<ElementLines, CompletableFuture<R>> read;
  private final Function<R, Change<T>> change;
  private final long end;

  /** All attempts complete the same future, because a chain of futures could overflow the stack. */
  private final CompletableFuture<T> result = new CompletableFuture<>();

  /** The read or write that was begun last. */
  private @Nullable CompletableFuture<?> step;

  /** Whether an attempt's write has begun, so that only its outcome may end the update. */
  private boolean writing;

  private @Nullable InterruptedException interrupt;

  /** Whether it has lost an attempt, or has waited for others. */
  private volatile boolean contended;

  Update(
      ElementLines map,
      String key,
      Function<ElementLines, CompletableFuture<R>> read,
      Function<R, Change<T>> change) {
    this.map = map;
    this.nodes = map.nodes();
    this.calls = nodes.calls();
    this.key = key;
    this.read = read;
    this.change = change;
    this.end = System.nanoTime() + nodes.timeout().toNanos();
  }

  CompletableFuture<T> make() {
    if (nodes.updateQueues().containsKey(queue())) {
      enqueue();
    } else {
      attempt(this::enqueue);
    }
    return Pending.of(nodes, result, this::stop);
  }

  private List<String> queue() {
    return List.of(map.name(), key);
  }

  private void stop(InterruptedException why) {
    CompletableFuture<?> open;
    boolean unchanged;
    synchronized (this) {
      interrupt = why;
      open = step;
      unchanged = !writing;
    }
    if (unchanged) {
      interrupted(why);
    }
    Pending.stop(open, why);
  }

  private void interrupted(InterruptedException why) {
    result.completeExceptionally(
        new UnavailableException("the update was interrupted, and has changed nothing", why));
  }

  private void attempt(Runnable afterConflict) {
    if (result.isDone() || (contended && timedOut())) {
      return;
    }
    // As a stage, an attempt that throws fails the result, and does not block the queue.
    var _ =
        CompletableFuture.completedFuture(read)
            .thenCompose(reading -> begun(reading.apply(contended ? inTimeLeft() : map)))
            .thenApply(change)
            .thenCompose(this::write)
            .whenComplete(
                (value, failure) -> {
                  if (failure == null) {
                    result.complete(value);
                  } else if (ElementLines.hasFailedCondition(failure)) {
                    conflict(afterConflict);
                  } else {
                    result.completeExceptionally(Calls.cause(failure));
                  }
                });
  }

  private void conflict(Runnable again) {
    InterruptedException why;
    synchronized (this) {
      writing = false;
      why = interrupt;
    }
    if (why != null) {
      interrupted(why);
    } else {
      again.run();
    }
  }

  /** Ends the update if a further step would have too little time, and might end unconfirmed. */
  private boolean timedOut() {
    if (nodes.hasTime(end)) {
      return false;
    }
    timeOut(contended ? "other writes kept changing the key" : "the read or the function was slow");
    return true;
  }

  private ElementLines inTimeLeft() {
    return map.withTimeout(Duration.ofNanos(Math.max(1, end - System.nanoTime())));
  }

  private CompletableFuture<T> write(Change<T> next) {
    if (timedOut()) {
      return result;
    }
    synchronized (this) {
      if (interrupt != null) {
        // The interrupt ends the update.
        return result;
      }
      writing = true;
    }
    return begun(inTimeLeft().send(next.operation())).thenApply(_ -> next.result());
  }

  /** Records a step for {@link #stop}, or stops it if the interrupt has come already. */
  private <S> CompletableFuture<S> begun(CompletableFuture<S> next) {
    InterruptedException why;
    synchronized (this) {
      step = next;
      why = interrupt;
    }
    if (why != null) {
      Pending.stop(next, why);
    }
    return next;
  }

  private void attemptUntilDone() {
    attempt(this::attemptUntilDone);
  }

  private void enqueue() {
    contended = true;
    CompletableFuture<Void> passed = new CompletableFuture<>();
    Map<List<String>, CompletableFuture<Void>> queues = nodes.updateQueues();
    CompletableFuture<Void> earlier = queues.put(queue(), passed);
    var _ = passed.thenRun(() -> queues.remove(queue(), passed));
    CompletableFuture<Void> turn =
        earlier == null ? CompletableFuture.completedFuture(null) : earlier;
    // Each step has its own task, so that a long queue does not overflow the stack.
    var _ =
        CompletableFuture.allOf(turn, result)
            .whenCompleteAsync((_, _) -> passed.complete(null), calls.threads());
    AtomicBoolean waiting = new AtomicBoolean(true);
    Threads.Timer late =
        calls
            .threads()
            .schedule(
                Duration.ofNanos(end - System.nanoTime()),
                () -> {
                  if (waiting.compareAndSet(true, false)) {
                    timeOut("it waited for this client's earlier updates of the key");
                  }
                });
    // A timer that is left over would keep a closed client's thread alive.
    var _ = result.whenComplete((_, _) -> late.cancel());
    var _ =
        turn.thenRun(
            () -> {
              if (waiting.compareAndSet(true, false)) {
                attemptUntilDone();
              }
            });
  }

  private void timeOut(String why) {
    result.completeExceptionally(
        new UnavailableException(
            "the update of key \"%s\" of map \"%s\" has reached its timeout of %s, because %s. Nothing has changed. Try again, or spread the writes over more keys"
                .formatted(key, map.name(), nodes.timeout(), why),
            null));
  }
}
