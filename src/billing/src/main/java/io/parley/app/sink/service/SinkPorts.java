package io.parley.app.sink.service;

import java.util.concurrent.Executor;

/** How a node's sinks reach their targets. */
public interface SinkPorts {
  Targets targets();

  /** Gives each task a thread at once, because a target may block it. A simulation uses its own. */
  default Executor threads() {
    return Runnable::run;
  }

  /** Runs once the sinks begin no further request. */
  default void close() {}
}
