package io.parley.embedded.internal;

import io.parley.client.internal.http.Threads;
import io.parley.node.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * All threads of one node and its client. Thread-safe.
 *
 * <p>Only these threads touch the node's files, and the application can reach none of them. That
 * matters because an interrupt closes a file channel for all its users. They also have the node's
 * class loader as their context, in which libraries look up their services.
 */
final class NodeThreads implements ThreadFactory {
  private static final System.Logger LOG = System.getLogger(NodeThreads.class.getName());

  /** Leaves most of the database's connections to the writer and the background work. */
  private static final int READERS = 8;

  /** A call holds its thread while it waits for entries, peers or signatures. */
  private static final int CALLS = 256;

  private static final Duration IDLE = Duration.ofSeconds(10);

  /** How long {@link #end} waits. An application's callback may never return. */
  private static final Duration END = Duration.ofSeconds(10);

  private final ThreadGroup application = Thread.currentThread().getThreadGroup();

  /** The threads that libraries start inherit it. */
  private final ThreadGroup own = new ThreadGroup("parley");

  /** These run the application's code, whose own threads must not inherit the node's group. */
  private final Set<Thread> ofClient =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  final Workers workers = new Workers(this);
  final ExecutorService reads = pool(READERS, "parley-read");
  final ExecutorService calls = pool(CALLS, "parley-call");
  final ExecutorService streams = Executors.newThreadPerTaskExecutor(named("parley-watch"));
  final ExecutorService deliveries = Executors.newCachedThreadPool(this::clientThread);
  final ScheduledThreadPoolExecutor timers =
      new ScheduledThreadPoolExecutor(1, named("parley-timers"));

  NodeThreads() {
    timers.setRemoveOnCancelPolicy(true);
  }

  private ExecutorService pool(int size, String name) {
    HandOff queue = new HandOff();
    // It starts a thread only if none is idle, and queues a task only once it has all its threads.
    return new ThreadPoolExecutor(
        0,
        size,
        IDLE.toNanos(),
        TimeUnit.NANOSECONDS,
        queue,
        named(name),
        (task, pool) -> {
          if (pool.isShutdown()) {
            throw new RejectedExecutionException("the node is closed");
          }
          queue.put(task);
        });
  }

  private static final class HandOff extends LinkedTransferQueue<Runnable> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean offer(Runnable task) {
      return tryTransfer(task);
    }
  }

  ThreadFactory named(String name) {
    return work -> {
      Thread thread = newThread(work);
      thread.setName(name);
      return thread;
    };
  }

  @Override
  public Thread newThread(Runnable work) {
    Thread thread =
        Thread.ofPlatform()
            .group(own)
            .name("parley")
            .daemon()
            .inheritInheritableThreadLocals(false)
            .unstarted(work);
    thread.setContextClassLoader(NodeThreads.class.getClassLoader());
    return thread;
  }

  Thread clientThread(Runnable work) {
    Thread thread = Threads.daemon(application, work);
    ofClient.add(thread);
    return thread;
  }

  /**
   * Runs a task on a new thread of the node, and waits for it even if the caller is interrupted.
   */
  <T> T run(Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(task, work -> newThread(work).start()).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Lets the background work finish, after the node has stopped and before its database closes. */
  void finishWork() throws InterruptedException {
    List<ExecutorService> pools = List.of(calls, streams, reads, workers);
    pools.forEach(ExecutorService::shutdown);
    timers.shutdownNow();
    long end = System.nanoTime() + END.toNanos();
    for (ExecutorService pool : pools) {
      var _ = pool.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  /** Waits until all threads but the caller's have ended, even if the caller is interrupted. */
  void end() {
    deliveries.shutdown();
    long end = System.nanoTime() + END.toNanos();
    boolean interrupted = false;
    // The client's timer may start a further thread before it ends.
    List<Thread> left = alive();
    for (; !left.isEmpty() && end - System.nanoTime() > 0; left = alive()) {
      try {
        var _ = left.getFirst().join(Duration.ofNanos(end - System.nanoTime()));
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (!left.isEmpty()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The node is closed, but these threads still run: {0}",
          left);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private List<Thread> alive() {
    Thread[] inGroup = new Thread[own.activeCount() + 1];
    List<Thread> all = new ArrayList<>(Arrays.asList(inGroup).subList(0, own.enumerate(inGroup)));
    // A callback that closes the node keeps the client's other threads waiting for it.
    if (!Threads.isCurrent()) {
      all.addAll(List.of(ofClient.toArray(new Thread[0])));
    }
    return all.stream().filter(Thread::isAlive).toList();
  }
}
