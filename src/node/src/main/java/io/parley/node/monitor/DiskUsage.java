package io.parley.node.monitor;

import io.parley.concurrent.SerialTask;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * What the node's database takes on disk. It is measured in the background, so that the status and
 * the metrics never wait for the database. Thread-safe.
 */
@NullMarked
public final class DiskUsage {
  private static final System.Logger LOG = System.getLogger(DiskUsage.class.getName());
  private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(5).toNanos();

  /** A large database takes longer to measure, and is measured less often. */
  private static final int PAUSE_FACTOR = 200;

  /**
   * Sizes in bytes.
   *
   * @param database empty for an H2 database that is not in this machine's files
   * @param indexes the part of it that holds the indexes of views, ids and keys
   */
  public record Sizes(OptionalLong database, long indexes) {}

  private final Supplier<Sizes> source;
  private final LongSupplier nanoTime;
  private final SerialTask task;
  private volatile Optional<Sizes> latest = Optional.empty();
  private volatile long due;

  public DiskUsage(Supplier<Sizes> source, LongSupplier nanoTime, Executor executor) {
    this.source = source;
    this.nanoTime = nanoTime;
    this.task = new SerialTask(executor, this::measureIfDue);
    this.due = nanoTime.getAsLong();
  }

  /** Empty until a measurement has succeeded. */
  public Optional<Sizes> latest() {
    return latest;
  }

  /** Call it once a second; never waits. */
  public void tick() {
    if (nanoTime.getAsLong() - due >= 0) {
      task.ask();
    }
  }

  /** Measures in the caller's thread. A failure keeps the earlier sizes. */
  public void measureIfDue() {
    long start = nanoTime.getAsLong();
    if (start - due < 0) {
      return;
    }
    long pause = MIN_PAUSE_NANOS;
    try {
      latest = Optional.of(source.get());
      pause = Math.max(pause, PAUSE_FACTOR * (nanoTime.getAsLong() - start));
    } catch (StoreException e) {
      // The writer reports a database that fails.
      LOG.log(System.Logger.Level.DEBUG, "The database's size cannot be read", e);
    } finally {
      due = nanoTime.getAsLong() + Math.min(pause, MAX_PAUSE_NANOS);
    }
  }

  public void stop(Duration deadline) {
    task.stop(deadline);
  }
}
