package io.parley.app.sink.service;

import io.parley.concurrent.SerialTask;
import io.parley.node.Component;
import io.parley.replica.LocalRecord;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Warns for a day after a restore or an import that sinks still deliver to their old targets, and
 * may repeat entries. It also tells others the time of the latest restore or import. Thread-safe.
 */
public final class RestoreWatch {
  private static final System.Logger LOG = System.getLogger(RestoreWatch.class.getName());
  private static final String IMPORTED = "last-import";

  /** How long the status names the sinks. */
  private static final long SHOWN = TimeUnit.DAYS.toMicros(1);

  /**
   * What it needs of the node.
   *
   * @param restored when the database was restored from a backup, or 0
   * @param definitions of all kinds. They include whether a sink is paused
   * @param time in microseconds since the epoch
   */
  public record Parts(
      long restored,
      LocalRecord.Source records,
      Supplier<List<Definition>> definitions,
      Supplier<List<SinkStatus>> sinks,
      LongSupplier time) {}

  private record Review(long latest, List<Definition> definitions, List<String> warnings) {}

  private final Parts parts;
  private final SerialTask task;
  private volatile long latest;
  private volatile Review reviewed = new Review(0, List.of(), List.of());

  public RestoreWatch(Parts parts, Executor executor) {
    this.parts = parts;
    this.latest =
        Math.max(parts.restored(), parts.records().read(IMPORTED).map(Long::parseLong).orElse(0L));
    // Readiness reports an unavailable store.
    this.task =
        new SerialTask(
            executor,
            this::review,
            e -> LOG.log(System.Logger.Level.DEBUG, "The sinks will be listed again", e));
  }

  public Component component() {
    return new Component("the watch for restores")
        .imported(this::imported)
        .tick(this::tick)
        .work(
            () -> {
              review();
              return false;
            })
        .warnings("sink-after-restore", this::warnings)
        .stop(task::stop);
  }

  /** The time of the latest restore or import, or 0. */
  public long latest() {
    return latest;
  }

  /** Call it in each commit that has merged writes from a file. */
  public void imported(WriteBatch batch) {
    long time = Math.max(latest, batch.nextTimestamp());
    batch.attach(new LocalRecord(IMPORTED, Long.toString(time)));
    latest = time;
  }

  private boolean isRecent() {
    return parts.time().getAsLong() < latest + SHOWN;
  }

  public void tick() {
    if (isRecent()) {
      task.ask();
    }
  }

  /** The current warnings. It may read the store. */
  public synchronized List<String> review() {
    if (!isRecent()) {
      return List.of();
    }
    long since = latest;
    List<Definition> definitions = parts.definitions().get();
    if (reviewed.latest() != since || !reviewed.definitions().equals(definitions)) {
      reviewed = new Review(since, definitions, describe(since));
    }
    return warnings();
  }

  private List<String> describe(long since) {
    List<String> delivering =
        parts.sinks().get().stream()
            .filter(sink -> sink.state() != SinkStatus.State.PAUSED && sink.stored().time() < since)
            .map(sink -> sink.stored().name())
            .toList();
    return delivering.isEmpty()
        ? List.of()
        : List.of(
            ("restore: after a restore or an import, the sinks %s deliver to the targets that they"
                    + " had before, and may repeat entries. Pause those that must not")
                .formatted(delivering));
  }

  /** As of the last review. */
  public List<String> warnings() {
    return isRecent() ? reviewed.warnings() : List.of();
  }
}
