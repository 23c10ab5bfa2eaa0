package io.parley.node.retention;

import io.parley.node.writer.Writer;
import io.parley.retention.Cleaner;
import io.parley.retention.CleanerStatus;
import io.parley.retention.internal.CounterExpiryStatus;
import java.util.function.LongSupplier;

/**
 * Runs the {@link Cleaner}, which applies retention, as background work of the writer, and
 * publishes its status. Thread-safe.
 */
public final class CleanerTask {

  private final Cleaner cleaner;
  private final Writer writer;
  private final LongSupplier time;
  private volatile CleanerStatus status = CleanerStatus.IDLE;
  private volatile CounterExpiryStatus counterExpiry = CounterExpiryStatus.IDLE;

  /**
   * @param time what ages are measured by, in microseconds since the epoch
   */
  public CleanerTask(Cleaner cleaner, Writer writer, LongSupplier time) {
    this.cleaner = cleaner;
    this.writer = writer;
    this.time = time;
  }

  /** Starts the work that is due. Call it once a second. */
  public void tick() {
    writer.maintain(
        batch -> {
          // If the two clocks differ, the earlier one is safer, because it expires less.
          boolean more = cleaner.step(batch, Math.min(batch.now(), time.getAsLong()));
          status = cleaner.status();
          counterExpiry = cleaner.counterExpiry();
          return more;
        });
  }

  /** As of the last step. */
  public CleanerStatus status() {
    return status;
  }

  /** As of the last step. */
  public CounterExpiryStatus counterExpiry() {
    return counterExpiry;
  }
}
