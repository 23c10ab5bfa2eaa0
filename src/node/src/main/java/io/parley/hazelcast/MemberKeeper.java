package io.parley.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps a Hazelcast member running until closed, and restarts it if it ends. Thread-safe. */
final class MemberKeeper implements AutoCloseable {
  private static final Logger LOG = System.getLogger(MemberKeeper.class.getName());

  /**
   * How long closing waits for a restarting member, whose port another application may need. A
   * start takes less if the other members answer.
   */
  private static final Duration LATE_START = Duration.ofSeconds(10);

  private final EmbeddedMember member;
  private final Executor executor;
  private final Consumer<HazelcastInstance> listener;
  private volatile @Nullable HazelcastInstance instance;
  private volatile boolean listening;

  /** Set before shutdown, to tell it apart from a member that ended by itself. */
  private volatile boolean closed;

  /** The latest restart. It is done when no restart is running. */
  private final AtomicReference<CompletableFuture<Void>> revival =
      new AtomicReference<>(CompletableFuture.completedFuture(null));

  /**
   * Creates the keeper without starting the member.
   *
   * @param listener registers listeners on each started member
   */
  MemberKeeper(EmbeddedMember member, Executor executor, Consumer<HazelcastInstance> listener) {
    this.member = member;
    this.executor = executor;
    this.listener = listener;
  }

  /** The member that runs, or has just ended by itself; null before the start and after the end. */
  @Nullable HazelcastInstance instance() {
    return instance;
  }

  /** As {@link HazelcastTransport#start}. */
  synchronized void start() {
    if (instance != null || closed) {
      throw new IllegalStateException("transport: was started before, want a new one");
    }
    MemberThread.run(() -> instance = member.start());
  }

  /** Registers listeners on the member and on each replacement. */
  synchronized void listen() {
    HazelcastInstance started = instance;
    if (started == null) {
      throw new IllegalStateException("transport: is not running, start it first");
    }
    MemberThread.run(() -> listener.accept(started));
    listening = true;
  }

  /** Restarts the member if it has ended by itself. Returns at once. */
  void revive() {
    HazelcastInstance ended = instance;
    if (ended == null || !listening || ended.getLifecycleService().isRunning() || closed) {
      return;
    }
    CompletableFuture<Void> last = Objects.requireNonNull(revival.get());
    CompletableFuture<Void> next = new CompletableFuture<>();
    if (last.isDone() && revival.compareAndSet(last, next)) {
      LOG.log(Level.WARNING, "The Hazelcast member stopped by itself; restarting it");
      try {
        executor.execute(() -> startAgain(ended, next));
      } catch (RejectedExecutionException e) {
        next.complete(null);
      }
    }
  }

  /** Holds no lock: joining takes up to a minute where others do not answer. */
  private void startAgain(HazelcastInstance ended, CompletableFuture<Void> done) {
    try {
      if (closed) {
        return;
      }
      AtomicReference<HazelcastInstance> late = new AtomicReference<>();
      MemberThread.run(() -> late.set(member.start()));
      HazelcastInstance started = Objects.requireNonNull(late.get());
      boolean taken = false;
      try {
        taken = takeOver(ended, started);
      } finally {
        if (!taken) {
          MemberThread.run(started::shutdown);
        }
      }
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "The Hazelcast member did not start; retrying", e);
    } finally {
      done.complete(null);
    }
  }

  @SuppressWarnings("ReferenceEquality") // Hazelcast's equals compares only the names.
  private synchronized boolean takeOver(HazelcastInstance ended, HazelcastInstance started) {
    if (closed || instance != ended) {
      return false;
    }
    MemberThread.run(() -> listener.accept(started));
    instance = started;
    return true;
  }

  /** Stops the member; returns when its threads have ended and its port is free. */
  @Override
  public void close() {
    end();
    try {
      Objects.requireNonNull(revival.get()).get(LATE_START.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.log(Level.WARNING, "A member is still starting, and will stop afterwards", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    member.close();
  }

  private synchronized void end() {
    closed = true;
    HazelcastInstance running = instance;
    instance = null;
    if (running != null) {
      MemberThread.run(running::shutdown);
    }
  }
}
