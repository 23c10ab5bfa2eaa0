package io.parley.client.internal.group;

import io.parley.client.Absence;
import io.parley.client.Entry;
import io.parley.client.Processor;
import io.parley.client.ProcessorException;
import io.parley.client.Restore;
import io.parley.client.internal.HostServer;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Logs what happens to a processor, and tells its listener. Thread-safe. */
public final class ProcessorEvents {
  private static final System.Logger LOG = System.getLogger(Processor.class.getName());
  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(30);

  private final ProcessorOptions options;
  private long nextWarning = System.nanoTime();
  private long nextSkipWarning = System.nanoTime();
  private @Nullable Throwable lastRetried;

  ProcessorEvents(ProcessorOptions options) {
    this.options = options;
  }

  public void restored(Restore restore) {
    if (!restore.skipped().isEmpty()) {
      String from = restore.number() > 0 ? "; restored checkpoint " + restore.number() : "";
      warn("partition " + restore.partition() + ": " + Restores.problems(restore) + from, null);
    }
    tell(listener -> listener.restored(restore));
  }

  public void parked(MemberCalls.Item item, Throwable cause) {
    warn("parked entry " + item.ref() + " of partition " + item.partition(), cause);
    tell(listener -> listener.parked(item.partition(), item.entry(), cause));
  }

  /** Whether the handler is not to get this entry. Only for the handler's thread. */
  public boolean skips(Entry entry) {
    Absence absence = options.includesAbsent() ? null : entry.absence().orElse(null);
    if (absence != null
        && absence.cause() != Absence.Cause.ERASED
        && options.skipsExpired()
        && System.nanoTime() - nextSkipWarning >= 0) {
      nextSkipWarning = System.nanoTime() + WARNING_INTERVAL.toNanos();
      warn("skips entries of stream %s (%s)".formatted(entry.stream(), absence), null);
    }
    return absence != null;
  }

  public synchronized void waits(ProcessorException failure) {
    lastRetried = failure;
    LOG.log(System.Logger.Level.WARNING, failure.getMessage(), failure.getCause());
  }

  public void released(int partition) {
    tell(listener -> listener.released(partition));
  }

  public void failed(ProcessorException failure) {
    LOG.log(System.Logger.Level.ERROR, failure.getMessage(), failure.getCause());
    tell(listener -> listener.failed(failure));
  }

  synchronized void retrying(Throwable cause) {
    lastRetried = cause;
    if (HostServer.expectsNode() && System.nanoTime() - nextWarning >= 0) {
      nextWarning = System.nanoTime() + WARNING_INTERVAL.toNanos();
      warn("retrying after: " + cause.getMessage(), null);
    }
  }

  public synchronized @Nullable Throwable lastRetried() {
    return lastRetried;
  }

  public void warn(String message, @Nullable Throwable cause) {
    LOG.log(
        System.Logger.Level.WARNING,
        "Member %s of group %s: %s".formatted(options.member(), options.group(), message),
        cause);
  }

  private void tell(Consumer<Processor.Listener> event) {
    try {
      event.accept(options.listener());
    } catch (RuntimeException e) {
      warn("the listener failed", e);
    }
  }
}
