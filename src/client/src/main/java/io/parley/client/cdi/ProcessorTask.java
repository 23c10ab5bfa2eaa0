package io.parley.client.cdi;

import io.parley.client.Processor;
import io.parley.client.RefusedException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps a bean's processor running. A new one takes the place of one that has failed, and restores
 * the last checkpoints.
 */
final class ProcessorTask extends BackgroundTask {
  private static final String DELETED = "urn:parley:problem:unknown-name";

  private final String group;
  private final Supplier<Processor> start;
  private volatile Processor processor;
  private boolean failed;

  /** Starts the first processor, so that a wrong option fails the deployment. */
  ProcessorTask(String group, Supplier<Processor> start) {
    this.group = group;
    this.start = start;
    this.processor = start.get();
  }

  @Override
  boolean attempt() throws InterruptedException {
    try {
      // The lock keeps close() from missing a processor that is just being started.
      synchronized (this) {
        if (isClosedWithin(0)) {
          return true;
        }
        if (failed) {
          processor = start.get();
        }
      }
      processor.await();
      return true;
    } catch (RuntimeException e) {
      failed = true;
      // If the group was deleted, the task ends, because a new processor would create the group
      // again and handle the whole log.
      boolean deleted =
          e.getCause() instanceof RefusedException refusal && refusal.type().equals(DELETED);
      LOG.log(
          System.Logger.Level.WARNING,
          deleted
              ? "The {0} stays stopped until the next deployment: {1}"
              : "The {0} starts again after a pause: {1}",
          name(),
          e.getMessage());
      return deleted;
    }
  }

  @Override
  String name() {
    return "processor " + group;
  }

  @Override
  List<String> problems() {
    return processor.problems();
  }

  @Override
  public synchronized void close() {
    super.close();
    processor.close();
  }
}
