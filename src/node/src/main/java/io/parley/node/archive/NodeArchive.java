package io.parley.node.archive;

import io.parley.archive.ArchiveException;
import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.archive.erased.ErasedSet;
import io.parley.concurrent.SerialTask;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.config.Settings;
import io.parley.node.erasure.ErasureStep;
import io.parley.replica.ArchiveCell;
import io.parley.replica.CellKinds;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionLimits;
import io.parley.retention.Archiving;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Archiver}, which moves old entries to a folder or bucket, and checks that
 * archive's health. Only the {@link #reader} ever waits for the archive. Thread-safe.
 */
public final class NodeArchive {
  private static final System.Logger LOG = System.getLogger(NodeArchive.class.getName());
  private static final int CHECK_EVERY_TICKS = 30;
  private static final int RECHECK_EVERY_TICKS = 5;
  private static final int COUNT_EVERY_TICKS = 5;

  /**
   * A waiting reader holds an HTTP thread and 6 MiB of the budget for pages. This leaves three
   * quarters of WildFly's threads, and a quarter of that budget.
   */
  private static final int MAX_READERS =
      (int)
          Math.max(
              1,
              Math.min(
                  Math.min(32, 4 * Runtime.getRuntime().availableProcessors()),
                  Runtime.getRuntime().maxMemory() / (64 << 20)));

  /** Lets the S3 client's timeout come first, because its message says more. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** What the archive needs from the rest of the node. */
  public record Parts(
      Replica replica,
      LogIndex index,
      LogTiles tiles,
      LocalRecord.Source records,
      Supplier<ReplicaState> state,
      Supplier<LostWrites> lost,
      Supplier<HeadsState> heads,
      LongSupplier time) {}

  /**
   * What the cluster has archived, without the erased entries.
   *
   * @param needed whether entries are archived or a stream's policy asks for that, so that a node
   *     without an archive must warn
   */
  private record Totals(long entries, long bytes, boolean needed) {}

  private record Health(ArchiveView.State state, @Nullable String problem) {}

  private final @Nullable String url;
  private final Parts parts;
  private final ArchiveThreads threads;
  private final ConfiguredStore configured;
  private final GuardedStore objects;
  private final ArchiveReader reader;
  private final Archiver archiver;
  private final SerialTask checking;
  private final SerialTask counting;
  private final AtomicLong ticks = new AtomicLong();
  private volatile Totals totals = new Totals(0, 0, false);

  /** The result of the last check of the store. */
  private volatile Health checked;

  /**
   * Why an object was still missing or damaged when it was read again. This is kept apart from
   * {@link #checked}, because a problem there causes a check every second, and damage may last.
   */
  private volatile @Nullable String damage;

  private volatile long failingSince;

  /** The health that the server log last reported. */
  private Health logged;

  /**
   * Starts no thread before the first tick or read.
   *
   * @param cleaner receives the archiver, if an archive is configured
   * @param tickCleaner has the cleaner commit the archiver's results
   * @param workers only for reads of the database
   */
  public NodeArchive(
      Settings settings,
      Parts parts,
      Consumer<Archiving> cleaner,
      Runnable tickCleaner,
      Executor workers,
      ThreadFactory factory) {
    this.url = settings.get(ArchiveSettings.URL).orElse(null);
    this.parts = parts;
    this.threads = new ArchiveThreads(factory);
    this.configured = new ConfiguredStore(settings);
    this.objects =
        new GuardedStore(
            url == null ? configured.get().name() : url,
            configured,
            threads,
            settings.get(ArchiveSettings.TIMEOUT).plus(GRACE),
            MAX_READERS,
            System::nanoTime);
    this.reader =
        new ArchiveReader(
            objects,
            parts.replica(),
            parts.index(),
            parts.tiles(),
            parts.state(),
            parts.lost(),
            threads.readAhead,
            parts.records());
    SerialTask archiving = new SerialTask(threads.control, () -> archive(tickCleaner));
    this.archiver =
        new Archiver(
            objects, reader, parts.heads(), parts.records(), threads.transfers, archiving::ask);
    this.checking = new SerialTask(threads.control, this::check);
    this.counting =
        new SerialTask(
            workers,
            this::count,
            e -> LOG.log(System.Logger.Level.DEBUG, "The archive's totals were not read", e));
    this.checked =
        new Health(url == null ? ArchiveView.State.OK : ArchiveView.State.CHECKING, null);
    this.logged = checked;
    if (url != null) {
      cleaner.accept(archiver);
    }
  }

  /** Sets what gets the key of each object that this node writes or deletes. */
  public void onChange(Consumer<String> listener) {
    objects.changed = listener;
  }

  public ArchiveReader reader() {
    return reader;
  }

  private void archive(Runnable tickCleaner) {
    if (archiver.run()) {
      tickCleaner.run();
    }
  }

  /** Call it once a second; never waits. */
  public void tick() {
    long tick = ticks.getAndIncrement();
    int interval = reader.hasFailedReads() ? RECHECK_EVERY_TICKS : CHECK_EVERY_TICKS;
    if (url != null
        && (tick % interval == 0 || checked.problem() != null || objects.isCheckDue())) {
      checking.ask();
    }
    if (tick % COUNT_EVERY_TICKS == 0) {
      counting.ask();
    }
    logChange();
  }

  private void check() {
    try {
      objects.check();
      checked = new Health(ArchiveView.State.OK, null);
    } catch (ArchiveException e) {
      checked = new Health(ArchiveView.State.FAILING, e.getMessage());
      return;
    }
    try {
      reader.recheck();
      damage = null;
    } catch (ArchiveException e) {
      damage = e.getMessage();
    }
  }

  private void count() {
    List<ArchiveCell> cells = reader.archived();
    long entries = cells.stream().mapToLong(ArchiveCell::entries).sum();
    ErasedSet.Totals erased = archiver.erased();
    totals =
        new Totals(
            Math.max(0, entries - erased.entries()),
            Math.max(0, cells.stream().mapToLong(ArchiveCell::bytes).sum() - erased.bytes()),
            entries > 0
                || CellKinds.policies(parts.replica().store(), List.of())
                    .anyRule(policy -> !policy.archive().equals(RetentionLimits.NONE)));
  }

  /**
   * Returns the worst that is known, in this order: the store cannot be read, its check failed, the
   * archiver failed, an object is damaged, or requests are slow.
   */
  private Health health() {
    if (url == null) {
      return totals.needed()
          ? new Health(
              ArchiveView.State.UNAVAILABLE,
              "Archive: streams use it, but "
                  + ArchiveSettings.URL.name()
                  + " is not set at this node. It keeps its entries, and cannot read archived ones. Set the same value as at the other nodes, and restart")
          : checked;
    }
    return objects
        .outage()
        .map(problem -> new Health(ArchiveView.State.UNAVAILABLE, problem))
        .or(
            () ->
                Optional.ofNullable(checked.problem())
                    .or(() -> Optional.ofNullable(archiver.status().problem()))
                    .or(() -> Optional.ofNullable(damage))
                    .map(problem -> new Health(ArchiveView.State.FAILING, problem)))
        .or(() -> objects.slowness().map(problem -> new Health(ArchiveView.State.SLOW, problem)))
        .orElse(checked);
  }

  private synchronized void logChange() {
    Health now = health();
    // A new state with the same text is no news either. After an outage has ended, the archiver
    // still reports it until its next run, which turns UNAVAILABLE into FAILING.
    if (now.state() == logged.state()
        || (now.problem() != null && now.problem().equals(logged.problem()))) {
      return;
    }
    if (now.state().isFailure() != logged.state().isFailure()) {
      failingSince = now.state().isFailure() ? parts.time().getAsLong() : 0;
    }
    logged = now;
    if (now.problem() != null) {
      LOG.log(System.Logger.Level.WARNING, now.problem());
    } else if (url != null) {
      LOG.log(System.Logger.Level.INFO, "Archive {0} is available", url);
    }
  }

  /** Reads neither the archive nor the database. */
  public ArchiveView view() {
    Health health = health();
    Totals counted = totals;
    return new ArchiveView(
        url,
        health.state(),
        health.problem(),
        health.state().isFailure() ? failingSince : 0,
        counted.entries(),
        counted.bytes(),
        archiver.status(),
        objects.requests(),
        objects.failures());
  }

  /** What an erasure waits for in the archive. */
  public ErasureStep erasureStep() {
    return ErasureStep.until(
            ErasureStep.Stage.OUTSIDE,
            "archive",
            "The archive may still hold the bodies. It changes once all nodes have the erasure.",
            one -> url == null ? reader.archived().isEmpty() : archiver.hasApplied(one))
        .reopenedWhile(archiver::hasReturnedBodies);
  }

  public List<String> warnings() {
    return Stream.ofNullable(health().problem()).toList();
  }

  /** Abandons open requests. Call it before the database closes. */
  public void stop(Duration deadline) {
    objects.close();
    threads.stop(deadline);
    counting.stop(deadline);
    configured.close();
  }
}
