package io.parley.client;

import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.group.Lease;
import io.parley.client.internal.group.ProcessorContext;
import io.parley.client.internal.group.Restores;
import io.parley.client.internal.group.Retries;
import io.parley.client.internal.group.StoredPartition;
import io.parley.client.internal.group.Wakeup;
import io.parley.client.internal.http.Calls;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of a partition while one {@link Processor} owns it. First it is <b>restored</b>
 * from its latest checkpoint, which gives a {@link PartitionUnit}. Then it handles entries and
 * stores checkpoints, unless a failure <b>stops</b> it. When the group revokes it or the processor
 * closes, a <b>hand-over</b> finishes or undoes the current page, and stores a last checkpoint.
 *
 * <p>A partition that is restored again gets a new instance. Only the {@link ProcessorLoop} uses
 * it. Times are values of {@link System#nanoTime}. They are tested with {@link Wakeup#isDue}, which
 * also sets the alarm that wakes the loop when the time has come.
 */
final class OwnedPartition {
  /** How long a hand-over waits for the rest of a page, before it undoes the page. */
  private static final Duration FINISH_PAGE = Duration.ofSeconds(1);

  /** How long a hand-over retries its checkpoint, before it leaves the work to the next owner. */
  static final Duration HAND_OVER = Duration.ofSeconds(5);

  /** How long a partition stays stopped after a node has refused it for lack of a right. */
  private static final Duration RIGHTS_RETRY = Duration.ofSeconds(10);

  private final int number;
  private final ProcessorContext context;
  private final Retries retries = new Retries();

  /** The running download of the checkpoint, or null if there is none. */
  private @Nullable CompletableFuture<StoredPartition> restoring;

  private @Nullable PartitionUnit unit;

  /**
   * Why the partition has stopped. While this and {@link #unit} are null, it awaits its restore.
   */
  private @Nullable ProcessorException stopped;

  /** Whether the listener knows that the state is unavailable. Retries do not tell it again. */
  private boolean reportedUnavailable;

  /** When to try again a partition that lacked a right, which may have been granted since. */
  private OptionalLong restartAt = OptionalLong.empty();

  /** When the hand-over began, or empty if none is going on. */
  private OptionalLong leavingSince = OptionalLong.empty();

  /**
   * The group's epoch at {@link #syncedAt}. The epoch changes when the group is rewound, which
   * makes the states in memory invalid.
   */
  private String epoch;

  /** The id of the partition's latest checkpoint at {@link #syncedAt}. */
  private String storedId;

  /**
   * When the node last confirmed the epoch and the checkpoint. A lease that was requested earlier
   * may still name the checkpoint before our own last one, so {@link #isOutdated} compares only
   * later leases.
   */
  private long syncedAt;

  OwnedPartition(int number, Lease lease, ProcessorContext context) {
    this.number = number;
    this.context = context;
    this.epoch = lease.epoch();
    this.storedId = lease.checkpoint(number);
    this.syncedAt = lease.sentAt();
  }

  int number() {
    return number;
  }

  /** Returns the partition's data in memory, or null before the restore and after a stop. */
  @Nullable PartitionUnit unit() {
    return unit;
  }

  /** Returns why the partition has stopped or its parked list is full, or null if neither is so. */
  @Nullable ProcessorException failure() {
    return unit == null ? stopped : unit.full();
  }

  /** As {@link #failure}, or why it waits at an entry. */
  @Nullable ProcessorException problem() {
    return unit != null && unit.waiting() != null ? unit.waiting() : failure();
  }

  boolean needsRestore() {
    return unit == null && stopped == null;
  }

  boolean isDownloading() {
    return restoring != null;
  }

  /**
   * Whether this instance must be dropped. That is so if the partition has moved away, the node
   * stays behind its cursor, a missing right is due for another try, or the cluster has gone on
   * from another epoch or checkpoint.
   */
  boolean isOutdated(Lease lease) {
    return !lease.holds(number)
        || retries.staysBehind()
        || (restartAt.isPresent() && context.wakeup().isDue(restartAt.getAsLong()))
        || (!needsRestore()
            && lease.isAfter(syncedAt)
            && !(lease.epoch().equals(epoch) && lease.checkpoint(number).equals(storedId)));
  }

  /**
   * Whether the lease has this partition's epoch. If the restore has already seen a rewind, the
   * lease is still of the old epoch, and the partition must rest until the next renewal.
   */
  boolean hasEpochOf(Lease lease) {
    return epoch.equals(lease.epoch());
  }

  long nextAttempt() {
    return retries.next();
  }

  void startRestore() {
    if (needsRestore() && restoring == null && context.wakeup().isDue(retries.next())) {
      restoring = context.signalling(context.calls().restore(number));
    }
  }

  void finishRestore() throws InterruptedException {
    CompletableFuture<StoredPartition> download = restoring;
    if (download != null && download.isDone()) {
      restoring = null;
      try {
        open(Outcome.await(download));
      } catch (RuntimeException e) {
        retryOrStop(e);
      }
    }
  }

  private void open(StoredPartition stored) {
    Restore restore = stored.restore();
    // With rebuildLostState(), a partition without a usable checkpoint just starts afresh.
    boolean lost = !Restores.isUsable(restore) && !context.options().rebuild();
    // The bytes may still reach the node, so this throws a failure that is retried.
    if (lost && restore.result() == Restore.Result.UNAVAILABLE) {
      if (!reportedUnavailable) {
        reportedUnavailable = true;
        context.events().restored(restore);
      }
      throw new UnavailableException(
          "Partition " + number + " waits for its state: " + Restores.problems(restore), null);
    }
    // A partition that is about to stop records these too. It then stays stopped until isOutdated()
    // sees a rewind or another checkpoint, and is restored again.
    epoch = stored.epoch();
    synced(stored.latest());
    if (lost) {
      context.events().restored(restore);
      throw new IllegalStateException(
          "No checkpoint verifies: "
              + Restores.problems(restore)
              + ". Use rebuildLostState() or rewind the group");
    }
    unit = new PartitionUnit(stored, context.options(), context.events());
    context.membership().hold(number);
    context.events().restored(restore);
  }

  private void synced(String id) {
    storedId = id;
    syncedAt = System.nanoTime();
    retries.reset();
  }

  /** Handles one entry, and returns whether there was one ready. */
  boolean handleNext(Lease lease, BooleanSupplier stopping) throws InterruptedException {
    if (unit == null || unit.isBetweenPages() || !context.wakeup().isDue(unit.retryAt())) {
      return false;
    }
    try {
      unit.handleNext(lease, stopping);
      report(unit.takeUnreported());
    } catch (RuntimeException e) {
      stop(e);
    }
    return true;
  }

  private void report(StoredPartition.@Nullable Parked failure) throws InterruptedException {
    if (failure != null) {
      try {
        context.calls().reportFailure(epoch, failure);
      } catch (ParleyException e) {
        // Only the status depends on it, and a partition that still waits reports again.
        context.events().warn("cannot report a failure to the group: " + e.getMessage(), null);
      }
    }
  }

  void checkpointIfDue() throws InterruptedException {
    if (unit != null && unit.hasMoved() && context.wakeup().isDue(unit.checkpointAt())) {
      checkpoint();
    }
  }

  /** Stores a checkpoint if it can now. Returns whether nothing is left to store. */
  boolean checkpoint() throws InterruptedException {
    if (unit == null || (unit.isBetweenPages() && !unit.hasMoved())) {
      return true;
    }
    if (!unit.isBetweenPages() || !context.wakeup().isDue(retries.next())) {
      return false;
    }
    try {
      synced(unit.checkpoint(context.calls(), storedId));
      return true;
    } catch (RuntimeException e) {
      retryOrStop(e);
      return false;
    }
  }

  /** Takes the next step of a hand-over, and returns whether the partition can be released. */
  boolean handOver() throws InterruptedException {
    long since = leavingSince.orElseGet(System::nanoTime);
    leavingSince = OptionalLong.of(since);
    PartitionUnit running = unit;
    if (running == null) {
      return true;
    }
    if (!running.isBetweenPages() && !mayFinishPage()) {
      running.undoPage();
    }
    // Without a checkpoint, the partition goes if only its cursor has moved, which the next owner
    // can repeat without handling anything, or if the time is up.
    return running.isBetweenPages()
        && (checkpoint()
            || !running.hasChanged()
            || context.wakeup().isDue(since + HAND_OVER.toNanos()));
  }

  /** Whether a hand-over has begun and still has time for entries. */
  boolean mayFinishPage() {
    return leavingSince.isPresent()
        && !context.wakeup().isDue(leavingSince.getAsLong() + FINISH_PAGE.toNanos());
  }

  /** Ends a hand-over whose revocation was withdrawn. */
  void keep() {
    leavingSince = OptionalLong.empty();
  }

  private void retryOrStop(RuntimeException failure) {
    if (!context.retries(failure, retries)) {
      stop(failure);
    }
  }

  private void stop(RuntimeException cause) {
    if (cause instanceof RefusedException refusal && refusal.status() == Calls.FORBIDDEN) {
      restartAt = OptionalLong.of(System.nanoTime() + RIGHTS_RETRY.toNanos());
    }
    release();
    stopped =
        new ProcessorException(
            context.options().group(),
            number,
            "Stopped. " + Objects.toString(cause.getMessage(), cause.toString()),
            cause);
    context.events().failed(stopped);
  }

  /** Drops what is in memory. */
  void release() {
    if (unit != null) {
      unit = null;
      context.events().released(number);
      context.membership().release(number);
    }
    context.wakeup().signal();
  }
}
