package io.parley.api.server;

import jakarta.ws.rs.core.Application;
import java.util.function.Supplier;

/** Calls into the server from threads other than request threads. */
public final class ServerCalls {
  private ServerCalls() {}

  /**
   * Calls the server under its own class loader. A pool thread that starts during the call inherits
   * the current loader, and may keep it after this application is undeployed.
   */
  public static <T> T call(Supplier<T> action) {
    Thread thread = Thread.currentThread();
    ClassLoader own = thread.getContextClassLoader();
    thread.setContextClassLoader(Application.class.getClassLoader());
    try {
      return action.get();
    } finally {
      thread.setContextClassLoader(own);
    }
  }

  /** Like {@link #call}, without a result. */
  public static void run(Runnable action) {
    var _ =
        call(
            () -> {
              action.run();
              return true;
            });
  }
}
