package io.parley.api.server;

import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs an action once a call has been answered, whatever the outcome. Thread-safe. */
public final class AnsweredListener implements AsyncListener {
  private final Runnable answered;
  private final AtomicBoolean done = new AtomicBoolean();

  public AnsweredListener(Runnable answered) {
    this.answered = answered;
  }

  @Override
  public void onComplete(AsyncEvent event) {
    if (done.compareAndSet(false, true)) {
      answered.run();
    }
  }

  @Override
  public void onTimeout(AsyncEvent event) {}

  @Override
  public void onError(AsyncEvent event) {}

  @Override
  public void onStartAsync(AsyncEvent event) {
    // The server drops its listeners when a request is suspended a second time.
    event.getAsyncContext().addListener(this);
  }
}
