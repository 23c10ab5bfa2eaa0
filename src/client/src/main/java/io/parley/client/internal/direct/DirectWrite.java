package io.parley.client.internal.direct;

import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.operation.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One write to a {@link DirectNode}, from its call to its result. Thread-safe.
 *
 * <p>The writer asks before it stages the write, and a timeout or an interrupt withdraws it. Only
 * one of the two succeeds. So a write that ends as unavailable is never applied, and only one that
 * was being committed ends as unconfirmed.
 */
final class DirectWrite {
  private enum State {
    WAITING,
    STAGED,
    WITHDRAWN
  }

  private final DirectBackend backend;
  private final Nodes view;
  private final DirectNode.Prepared write;
  private final long end;
  private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
  private final CompletableFuture<Result> result = new CompletableFuture<>();
  private volatile @Nullable RefusedException lastRefusal;

  DirectWrite(DirectBackend backend, Nodes view, DirectNode.Prepared write) {
    this.backend = backend;
    this.view = view;
    this.write = write;
    this.end = System.nanoTime() + view.timeout().toNanos();
  }

  CompletableFuture<Result> start() {
    Threads.Timer timer = view.calls().threads().schedule(view.timeout(), this::timeOut);
    var _ = result.whenComplete((_, _) -> timer.cancel());
    submit();
    return result;
  }

  private void submit() {
    var _ = write.submit(view.level(), end, this::begin).whenComplete(this::ended);
  }

  private boolean begin() {
    return state.compareAndExchange(State.WAITING, State.STAGED) != State.WITHDRAWN;
  }

  private void ended(Result written, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(written);
    } else if (Calls.cause(failure) instanceof DirectRefusal refusal) {
      refused(refusal);
    } else {
      result.completeExceptionally(Calls.cause(failure));
    }
  }

  private void refused(DirectRefusal direct) {
    RefusedException refusal = direct.refusal();
    if (Calls.isDoubtful(refusal)) {
      result.completeExceptionally(new UnconfirmedException(backend.address(), refusal));
    } else if (state.get() == State.WITHDRAWN) {
      // Whoever has withdrawn it reports that.
      lastRefusal = refusal;
    } else if (direct.isBrief() && view.hasTime(end)) {
      lastRefusal = refusal;
      state.compareAndSet(State.STAGED, State.WAITING);
      var _ = view.calls().after(view.pause()).thenRun(this::retry);
    } else {
      result.completeExceptionally(direct.forCaller());
    }
  }

  private void retry() {
    if (!result.isDone()) {
      submit();
    }
  }

  private void timeOut() {
    RefusedException last = lastRefusal;
    stop(
        new UnavailableException(
            "node %s has not taken the write in time%s"
                .formatted(backend.node().id(), last == null ? "" : ": " + last.detail()),
            last));
  }

  void interrupt(InterruptedException why) {
    stop(DirectBackend.nothingChanged(why));
  }

  private void stop(UnavailableException notTaken) {
    boolean staged = state.compareAndExchange(State.WAITING, State.WITHDRAWN) == State.STAGED;
    result.completeExceptionally(
        staged ? new UnconfirmedException(backend.address(), notTaken.getCause()) : notTaken);
  }
}
