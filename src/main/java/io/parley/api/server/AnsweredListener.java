package io.parley.api.server;

import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletRequest;
import java.util.concurrent.CompletableFuture;

/** Runs an action once a call has been answered, whatever the outcome. Thread-safe. */
public final class AnsweredListener implements AsyncListener {
  private static final String ATTRIBUTE = AnsweredListener.class.getName();

  private final Runnable answered;
  private volatile boolean later;
  private final CompletableFuture<Boolean> done = new CompletableFuture<>();

  public AnsweredListener(Runnable answered) {
    this.answered = answered;
  }

  /** Stores this listener where {@link #of} finds it. */
  public void keep(ServletRequest request) {
    request.setAttribute(ATTRIBUTE, this);
  }

  /** The listener of a request. */
  public static AnsweredListener of(ServletRequest request) {
    return (AnsweredListener) request.getAttribute(ATTRIBUTE);
  }

  /**
   * Promises a later call of {@link #answered()}. Otherwise a call ends with its first thread,
   * because Payara does not report the end of a call whose client has gone.
   */
  public void later() {
    later = true;
  }

  /** Runs this too once the call is answered, or now if it is. The action must not throw. */
  public void also(Runnable action) {
    var unused = done.thenRun(action);
  }

  public boolean isLater() {
    return later;
  }

  /** Marks the call as answered. Idempotent. */
  public void answered() {
    if (done.complete(true)) {
      answered.run();
    }
  }

  @Override
  public void onComplete(AsyncEvent event) {
    answered();
  }

  @Override
  public void onTimeout(AsyncEvent event) {}

  @Override
  public void onError(AsyncEvent event) {}

  @Override
  public void onStartAsync(AsyncEvent event) {
    event.getAsyncContext().addListener(this);
  }
}
