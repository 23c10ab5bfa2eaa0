package io.parley.node.archive;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import io.parley.concurrent.LongWaits;
import io.parley.node.config.ArchiveSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Protects callers from an archive that is slow or down. Thread-safe.
 *
 * <p>Calls run on other threads and have a timeout, and only a few of the server's threads may wait
 * for them. It is also a circuit breaker: once {@link #check} cannot read, all calls fail at once
 * until a later check can. Any other failure only asks for a check, because an archive that is full
 * can still be read.
 */
final class GuardedStore implements ObjectStore {
  private static final long SLOW_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long REMEMBER_SLOW_NANOS = Duration.ofMinutes(1).toNanos();

  private record Pending(CompletableFuture<?> result, long start) {}

  /** Gets the key of each object that may have changed. */
  volatile Consumer<String> changed = key -> {};

  private final String name;
  private final Supplier<ObjectStore> store;
  private final ArchiveThreads threads;
  private final Duration timeout;
  private final int maxReaders;
  private final Semaphore readers;
  private final LongSupplier nanos;

  /** Created in advance, because Payara loads no classes during undeployment. */
  private final ArchiveException stopping;

  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

  /** For each write in progress, whether its caller has given up. */
  private final Set<AtomicBoolean> writes = ConcurrentHashMap.newKeySet();

  private final LongAdder requests = new LongAdder();
  private final LongAdder failures = new LongAdder();

  /** Why the last check could not read. While it is set, the circuit is open and calls throw it. */
  private volatile @Nullable ArchiveException outage;

  /** Whether a call has failed since the last check began, or no check has begun yet. */
  private volatile boolean checkDue = true;

  private volatile boolean closed;

  /** Until when, by {@link #nanos}, a slow request is still reported. */
  private volatile long slowUntil;

  /**
   * Whether a check has succeeded. No request counts as slow before that, because the first check
   * loads classes, and its duration says nothing about the store.
   */
  private volatile boolean warm;

  /**
   * @param store may block or fail like a call
   * @param maxReaders how many threads other than the archive's may wait at once
   */
  GuardedStore(
      String name,
      Supplier<ObjectStore> store,
      ArchiveThreads threads,
      Duration timeout,
      int maxReaders,
      LongSupplier nanos) {
    this.name = name;
    this.store = store;
    this.threads = threads;
    this.timeout = timeout;
    this.maxReaders = maxReaders;
    this.readers = new Semaphore(maxReaders);
    this.nanos = nanos;
    this.slowUntil = nanos.getAsLong();
    this.stopping = unavailable("this node is stopping", null);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void check() {
    checkDue = false;
    try {
      send(objects -> objects.list("", "", 1));
      outage = null;
    } catch (ArchiveException e) {
      outage = e;
      failPending(e);
      throw e;
    }
    // A write whose caller has given up may still reach the store. The archiver must not go on
    // until it has ended, because it could put back an object that the archiver erases.
    if (writes.stream().anyMatch(AtomicBoolean::get)) {
      throw unavailable("an earlier write still hangs", null);
    }
    // The store's own check also writes, so its failure does not open the circuit for reads.
    send(
        objects -> {
          objects.check();
          return true;
        });
    warm = true;
  }

  @Override
  public Optional<Stored> get(String key) {
    return call(objects -> objects.get(key));
  }

  @Override
  public boolean put(String key, byte[] bytes, @Nullable String tag) {
    return write(
        objects -> {
          try {
            return objects.put(key, bytes, tag);
          } finally {
            changed.accept(key);
          }
        });
  }

  @Override
  public void delete(String key) {
    write(
        objects -> {
          objects.delete(key);
          changed.accept(key);
          return true;
        });
  }

  @Override
  public List<String> list(String prefix, String after, int max) {
    return call(objects -> objects.list(prefix, after, max));
  }

  @Override
  public <T> T await(CompletableFuture<T> result) {
    return waitFor(() -> ObjectStore.super.await(result));
  }

  /**
   * Runs a write, and keeps it in {@link #writes} for as long as it runs, even after its caller has
   * timed out. It registers before it tests the flag, so an abandoned write either never starts or
   * is seen by {@link #check}.
   */
  private boolean write(Predicate<ObjectStore> request) {
    AtomicBoolean abandoned = new AtomicBoolean();
    try {
      return call(
          objects -> {
            writes.add(abandoned);
            try {
              return !abandoned.get() && request.test(objects);
            } finally {
              writes.remove(abandoned);
            }
          });
    } finally {
      abandoned.set(true);
    }
  }

  private <T> T call(Function<ObjectStore, T> request) {
    ArchiveException known = outage;
    if (known != null) {
      throw known;
    }
    return waitFor(() -> send(request));
  }

  /**
   * Waits for a result. A thread other than the archive's own needs one of the {@link #readers}'
   * permits, and fails at once if none is free.
   */
  private <T> T waitFor(Supplier<T> result) {
    if (threads.ownsCurrentThread()) {
      return result.get();
    }
    if (!readers.tryAcquire()) {
      throw unavailable(maxReaders + " reads are already waiting for it; retry later", null);
    }
    try {
      return LongWaits.during(result);
    } finally {
      readers.release();
    }
  }

  /** Runs a request even during an outage, and records whether it failed or was slow. */
  private <T> T send(Function<ObjectStore, T> request) {
    CompletableFuture<T> result = new CompletableFuture<>();
    long start = nanos.getAsLong();
    Pending call = new Pending(result, start);
    pending.add(call);
    requests.increment();
    try {
      T value = execute(request, result);
      if (warm && nanos.getAsLong() - start > SLOW_NANOS) {
        slowUntil = nanos.getAsLong() + REMEMBER_SLOW_NANOS;
      }
      return value;
    } catch (ArchiveException e) {
      failures.increment();
      checkDue = true;
      throw e;
    } finally {
      pending.remove(call);
    }
  }

  private <T> T execute(Function<ObjectStore, T> request, CompletableFuture<T> result) {
    if (closed) {
      throw stopping;
    }
    Future<?> task;
    try {
      task =
          threads.calls.submit(
              () -> {
                try {
                  result.complete(request.apply(store.get()));
                } catch (RuntimeException | Error e) {
                  result.completeExceptionally(e);
                }
              });
    } catch (RejectedExecutionException e) {
      // The pool has no queue, so it refuses a task when it is shut down or all its threads hang.
      throw closed
          ? stopping
          : unavailable("too many earlier requests still hang; check its disk or the network", e);
    }
    try {
      return resultOf(result);
    } catch (ArchiveException e) {
      task.cancel(true);
      throw e;
    }
  }

  private <T> T resultOf(Future<T> result) {
    try {
      return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw unavailable("no response within " + ArchiveSettings.TIMEOUT.name(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable("the request was interrupted", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ArchiveException known
          ? known
          : unavailable(String.valueOf(e.getCause()), e);
    }
  }

  /** Why the last check could not read; empty if it could. */
  Optional<String> outage() {
    return Optional.ofNullable(outage).map(Throwable::getMessage);
  }

  boolean isCheckDue() {
    return checkDue || isStalled();
  }

  /** A warning, if a current or recent request is slow. */
  Optional<String> slowness() {
    return isStalled() || nanos.getAsLong() - slowUntil < 0
        ? Optional.of(
            "Archive "
                + name
                + ": requests take more than "
                + TimeUnit.NANOSECONDS.toSeconds(SLOW_NANOS)
                + " s. Check its disk or the network")
        : Optional.empty();
  }

  private boolean isStalled() {
    long now = nanos.getAsLong();
    return warm && pending.stream().anyMatch(call -> now - call.start() > SLOW_NANOS);
  }

  long requests() {
    return requests.sum();
  }

  long failures() {
    return failures.sum();
  }

  /** Fails all current and later calls. */
  void close() {
    closed = true;
    failPending(stopping);
  }

  private void failPending(ArchiveException cause) {
    for (Pending call : pending) {
      call.result().completeExceptionally(cause);
    }
  }

  private ArchiveException unavailable(String problem, @Nullable Throwable cause) {
    return new ArchiveException(ArchiveException.Kind.UNAVAILABLE, name, problem, cause);
  }
}
