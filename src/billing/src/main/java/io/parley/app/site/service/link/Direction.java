package io.parley.app.site.service.link;

import io.parley.app.site.LinkException;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.service.transfer.Sender;
import io.parley.archive.ArchiveException;
import io.parley.concurrent.SerialTask;
import io.parley.group.GroupRefusedException;
import io.parley.node.error.ParleyException;
import io.parley.replica.StoreException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one direction of a site's link, {@link Uplink} or {@link Downlink}. It repeats that
 * direction's step while there is work, backs off after a failure, and shrinks the pages if the
 * line cannot carry them. Thread-safe.
 */
final class Direction {
  private static final System.Logger LOG = System.getLogger(Direction.class.getName());
  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);
  private static final long MAX_BACKOFF = 15 * SECOND;
  private static final int MIN_PAGE_BYTES = 16 * 1024;

  /** What a step has done. */
  enum Step {
    /** More is due at once, and it is too early to say that a failure is over. */
    PREPARED,
    /** The step has succeeded, and more is due at once. */
    MORE,
    /** The step has succeeded, and the next one can wait for a tick. */
    DONE
  }

  private final LongSupplier time;
  private final BooleanSupplier active;
  private final Supplier<Step> step;
  private final SerialTask task;
  private volatile @Nullable Failure failure;
  private volatile int tries;
  private volatile long retryAt;
  private volatile int pageBytes = Sender.PAGE_BYTES;

  Direction(LongSupplier time, BooleanSupplier active, Supplier<Step> step, Executor threads) {
    this.time = time;
    this.active = active;
    this.step = step;
    this.task = new SerialTask(threads, this::run);
  }

  /** Starts the steps on another thread if they are due. It never waits. */
  void tick() {
    if (isDue()) {
      task.ask();
    }
  }

  /**
   * Whether the next step may run. A retry time too far ahead means that the clock has gone back.
   */
  private boolean isDue() {
    long now = time.getAsLong();
    return active.getAsBoolean() && (now >= retryAt || now < retryAt - MAX_BACKOFF);
  }

  private void run() {
    try {
      for (Step last = Step.MORE; last != Step.DONE && isDue(); ) {
        last = step.get();
        // A success ends the backoff, and lets pages that have shrunk grow again.
        if (last != Step.PREPARED) {
          reset();
          pageBytes = Math.min(Sender.PAGE_BYTES, 2 * pageBytes);
        }
      }
    } catch (LinkException e) {
      failed(e.type(), e);
    } catch (ParleyException | StoreException | ArchiveException | GroupRefusedException e) {
      failed(LinkStatus.LOCAL, e);
    } catch (RuntimeException e) {
      if (failure == null) {
        LOG.log(
            System.Logger.Level.WARNING,
            "The link to headquarters has failed unexpectedly, and will try again",
            e);
      }
      failed(LinkStatus.LOCAL, e);
    }
  }

  private void failed(String type, RuntimeException cause) {
    long now = time.getAsLong();
    Failure before = failure;
    failure =
        Failure.newBuilder()
            .setType(type)
            .setMessage(Objects.toString(cause.getMessage(), cause.toString()))
            .setSince(before == null ? now : before.getSince())
            .build();
    // The delay doubles from one second. The cap on tries keeps the shift from overflowing.
    retryAt = now + Math.min(MAX_BACKOFF, SECOND << Math.min(tries, 10));
    tries = Math.min(tries, 10) + 1;
    if (type.equals(LinkException.UNREACHABLE) || type.equals(LinkException.TOO_LARGE)) {
      // The line may be too slow for a whole page, or a proxy or headquarters may refuse it.
      pageBytes = Math.max(MIN_PAGE_BYTES, pageBytes / 4);
    }
  }

  /** Forgets a failure, and its backoff. */
  void reset() {
    failure = null;
    tries = 0;
    retryAt = 0;
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  /** The failures in a row, up to some limit. */
  int tries() {
    return tries;
  }

  boolean hasSmallestPages() {
    return pageBytes == MIN_PAGE_BYTES;
  }

  int pageBytes() {
    return pageBytes;
  }
}
