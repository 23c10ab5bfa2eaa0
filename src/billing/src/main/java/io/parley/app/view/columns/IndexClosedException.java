package io.parley.app.view.columns;

import org.jspecify.annotations.Nullable;

/** A view's index was given up or has failed while it was in use. It is opened or built again. */
public final class IndexClosedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  IndexClosedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
