package io.parley.retention;

import io.parley.replica.Stamp;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects the {@link Cleaner} to the archive's background work. It starts each run of the {@link
 * Archiving} with a snapshot of the node, and adds the run's results to a later write batch.
 */
final class ArchiveLink {
  private final Archiving archiving;

  /**
   * The last run's {@link Archiving.Output#unstable}, from which {@link #holds} names the peers
   * that the archive waits for.
   */
  private Map<String, Stamp> unstable = Map.of();

  /** Whether the last run made progress, so that the next need not wait for a new second. */
  private boolean again;

  /** The second in which a run last began or was finished. */
  private long second = -1;

  ArchiveLink(Archiving archiving) {
    this.archiving = archiving;
  }

  /**
   * Starts a run once a second, or as soon as the last one's progress is applied.
   *
   * @param settled whether the cleaner has nothing else to do
   */
  void begin(Step step, boolean settled, Supplier<Archiving.Input> input) {
    long now = TimeUnit.MICROSECONDS.toSeconds(step.now());
    if (archiving.isIdle() && (now != second || (again && settled))) {
      second = now;
      again = false;
      archiving.begin(input.get());
    }
  }

  /**
   * Adds the results of a finished run to the batch, and returns whether there is more to do. Call
   * it last in a step. It invalidates the changed records in {@code progress}, and a read before
   * the commit would cache their old values again.
   */
  boolean finish(Step step, long loads, ExpiryPlanner planner, ArchiveProgress progress) {
    Archiving.Output output = archiving.take(loads).orElse(null);
    if (output == null) {
      return false;
    }
    unstable = output.unstable();
    second = TimeUnit.MICROSECONDS.toSeconds(step.now());
    // The cells come first: a draining node refuses them, and then the records must not be written.
    output.cells().forEach(step.batch()::write);
    output.records().forEach(step.batch()::attach);
    progress.invalidate(output.records());
    again =
        planner.accept(step, output.due())
            || output.more()
            || !output.cells().isEmpty()
            || !output.records().isEmpty();
    return again;
  }

  Stream<Hold> holds(Step step) {
    return unstable.entrySet().stream()
        .flatMap(one -> new Holds(step).ofPeers(one.getKey(), one.getValue()).stream());
  }
}
