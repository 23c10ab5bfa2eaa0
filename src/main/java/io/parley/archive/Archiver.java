package io.parley.archive;

import io.parley.archive.erased.ErasedCounter;
import io.parley.archive.erased.ErasedSet;
import io.parley.head.HeadsState;
import io.parley.replica.ErasureCell;
import io.parley.replica.LocalRecord;
import io.parley.replica.StoreException;
import io.parley.retention.ArchiveProgress;
import io.parley.retention.Archiving;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's work on the archive. It reads committed data and writes only objects; the cleaner
 * commits its results. So a run may fail or stop anywhere, and the writer never waits for one.
 */
public final class Archiver implements Archiving {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
  private static final Duration RETRY = Duration.ofSeconds(2);

  /** Lag behind the archive is normal for this long. */
  private static final Duration MAX_LAG = Duration.ofMinutes(1);

  /** What the jobs remember holds only until the replica is reloaded. */
  private final class Jobs {
    final long loads;
    final ArchiveProgress progress = new ArchiveProgress(records);
    final HeaderUpload headers = new HeaderUpload(uploads, reader, heads);
    final BodyUpload bodies = new BodyUpload(uploads, reader, headers);
    final ErasedCounter erased = new ErasedCounter(records, reader.erasedLogs());
    final ArchiveRetention retention = new ArchiveRetention(reader, erased);
    final ExpirySweep expiry = new ExpirySweep(uploads, reader, headers);
    final ErasureSweep erasures = new ErasureSweep(uploads, reader, erased);

    Jobs(long loads) {
      this.loads = loads;
    }
  }

  private final Uploads uploads;
  private final ArchiveReader reader;
  private final Supplier<HeadsState> heads;
  private final LocalRecord.Source records;
  private final Runnable wake;
  private final AtomicReference<@Nullable Run> next = new AtomicReference<>();
  private final AtomicReference<@Nullable Output> output = new AtomicReference<>();
  private volatile ArchiveStatus status = new ArchiveStatus(null, 0, 0, 0, 0, 0);

  private volatile Jobs jobs;

  // The writer and the running thread use these in turn.
  private boolean idle = true;
  private long checked;
  private long stalled;
  private long failingSince;

  /**
   * @param records those of the node's store
   * @param transfers gets up to 8 tasks at once, and must run those that it accepts
   * @param wake makes another thread call {@link #run}
   */
  public Archiver(
      ObjectStore objects,
      ArchiveReader reader,
      Supplier<HeadsState> heads,
      LocalRecord.Source records,
      Executor transfers,
      Runnable wake) {
    this.uploads = new Uploads(objects, transfers);
    this.reader = reader;
    this.heads = heads;
    this.records = records;
    this.wake = wake;
    this.jobs = new Jobs(0);
  }

  /** As of the last run. */
  public ArchiveStatus status() {
    return status;
  }

  /** The erased entries that the archive's totals include, as of the last run. */
  public ErasedSet.Totals erased() {
    return jobs.erased.all();
  }

  /** Whether the archive has no body that an erasure covers, and this node will upload none. */
  public boolean hasApplied(ErasureCell erasure) {
    return jobs.erasures.hasApplied(erasure);
  }

  @Override
  public boolean isIdle() {
    return idle;
  }

  @Override
  public void begin(Input input) {
    if (jobs.loads != input.loads()) {
      jobs = new Jobs(input.loads());
    }
    Run run = new Run(input, reader.records, jobs.progress);
    if (run.hasPassed(RETRY, stalled)) {
      idle = false;
      next.set(run);
      wake.run();
    }
  }

  @Override
  public Optional<Output> take(long loads) {
    Output taken = output.getAndSet(null);
    idle |= taken != null;
    return Optional.ofNullable(taken).filter(same -> loads == jobs.loads);
  }

  /**
   * Does the run that was begun, if any, and returns whether the cleaner should take a step now.
   */
  public boolean run() {
    Run run = next.getAndSet(null);
    if (run == null) {
      return false;
    }
    try {
      if (status.problem() != null || run.hasPassed(CHECK_INTERVAL, checked)) {
        uploads.objects.check();
        checked = run.input.now();
        run.each(run.logs(), uploads::recover);
      }
      jobs.erasures.run(run);
      jobs.erased.begin(run::record);
      jobs.retention.run(run);
      jobs.expiry.run(run);
      jobs.bodies.run(run);
      jobs.retention.countUploads(run);
      jobs.headers.run(run);
    } catch (ArchiveException | StoreException e) {
      run.failures.add(e);
    } catch (RuntimeException e) {
      run.failures.add(e);
      throw e;
    } finally {
      finish(run);
    }
    return true;
  }

  private void finish(Run run) {
    Output result = run.output();
    jobs.progress.invalidate(result.records());
    long now = run.input.now();
    failingSince = run.failures.isEmpty() ? 0 : failingSince == 0 ? now : failingSince;
    String problem =
        run.failures.stream()
            .filter(e -> !isLag(e) || run.hasPassed(MAX_LAG, failingSince))
            .min(Comparator.comparing(Archiver::isLag))
            .map(
                e ->
                    e instanceof ArchiveException
                        ? e.getMessage()
                        : "Archiving to " + uploads.objects.name() + " failed: " + e)
            .orElse(null);
    stalled = problem != null && result.records().isEmpty() && !result.more() ? now : 0;
    status =
        new ArchiveStatus(
            problem,
            problem == null ? 0 : failingSince,
            run.failures.isEmpty() ? now : status.lastSuccess(),
            jobs.erasures.pending(),
            uploads.count.get(),
            uploads.bytes.get());
    output.set(result);
  }

  private static boolean isLag(RuntimeException e) {
    return e instanceof ArchiveException failure && failure.kind() == ArchiveException.Kind.BEHIND;
  }
}
