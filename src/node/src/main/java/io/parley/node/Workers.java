package io.parley.node;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The node's thread pool for background work. The node does not use the server's shared executor,
 * because another application could fill it and stall the writer. Thread-safe.
 */
public final class Workers extends ThreadPoolExecutor {
  /**
   * Two threads per processor, from 4 to 16, because each may hold one of the 20 database
   * connections. One more makes up for the thread that pauses between pushes.
   */
  private static final int THREADS =
      1 + Math.min(16, Math.max(4, 2 * Runtime.getRuntime().availableProcessors()));

  private static final int IDLE_SECONDS = 10;

  /**
   * @param factory the server's factory, so that the threads run in the application's context
   */
  public Workers(ThreadFactory factory) {
    super(
        THREADS,
        THREADS,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        work -> {
          Thread thread = factory.newThread(work);
          thread.setName("parley-worker");
          return thread;
        });
    allowCoreThreadTimeOut(true);
  }
}
