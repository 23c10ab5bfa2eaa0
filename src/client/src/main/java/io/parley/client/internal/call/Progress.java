package io.parley.client.internal.call;

import io.parley.client.ParleyException;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * How far a call has got, so that an interrupted caller can stop it, and learns whether it may have
 * taken effect. A read only asks whether it {@link #isStopped}. Thread-safe.
 */
final class Progress {
  private boolean stopped;

  /** The node that has the open attempt of a write. */
  private @Nullable URI current;

  /** The node that may have taken an earlier attempt. */
  private @Nullable URI earlier;

  synchronized boolean isStopped() {
    return stopped;
  }

  /** Begins an attempt of a write. If it returns false, nothing may be sent. */
  synchronized boolean begin(URI node) {
    current = node;
    return !stopped;
  }

  synchronized void end(boolean mayBeTaken) {
    if (mayBeTaken) {
      earlier = current;
    }
    current = null;
  }

  /** Prevents further attempts. */
  synchronized void stop() {
    stopped = true;
  }

  /** Prevents further attempts, and returns the failure of the call. */
  synchronized ParleyException stop(InterruptedException interrupt) {
    stopped = true;
    URI taker = current == null ? earlier : current;
    return taker == null ? nothingChanged(interrupt) : new UnconfirmedException(taker, interrupt);
  }

  static UnavailableException nothingChanged(InterruptedException interrupt) {
    return new UnavailableException("the call was interrupted, and has changed nothing", interrupt);
  }
}
