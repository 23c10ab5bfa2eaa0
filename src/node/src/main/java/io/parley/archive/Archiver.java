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
 * Runs a node's background jobs on the archive: erasure, retention, expiry, and the upload of
 * bodies and headers.
 *
 * <p>The cleaner, on the node's writer thread, calls {@link #begin} with a snapshot of the node.
 * Another thread then does the slow work in {@link #run}, and the cleaner fetches the results with
 * {@link #take} and commits them. A run only reads committed data and writes objects. So it may
 * fail or stop anywhere, and the writer never waits for it.
 */
public final class Archiver implements Archiving {
  /** How often a run checks the object store, and repairs interrupted rewrites. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

  /** The pause after a run that has failed without any progress. */
  private static final Duration RETRY = Duration.ofSeconds(2);

  /** A failure of the kind {@code BEHIND} is normal for this long, and is not yet reported. */
  private static final Duration MAX_LAG = Duration.ofMinutes(1);

  /**
   * The jobs and their caches. They are replaced when the replica is reloaded from the database.
   */
  private final class Jobs {
    final long loads;
    final ArchiveProgress progress = new ArchiveProgress(records);
    final HeaderUpload headers = new HeaderUpload(uploads, reader, heads);
    final BodyUpload bodies = new BodyUpload(uploads, reader, headers);
    final ErasedCounter erased = new ErasedCounter(records, reader.erasedLogs());
    final ArchiveRetention retention = new ArchiveRetention(reader, erased);
    final ExpirySweep expiry = new ExpirySweep(uploads, reader, headers);
    final ErasureSweep erasures = new ErasureSweep(uploads, reader, headers, erased);
    final ErasureRecheck recheck = new ErasureRecheck(uploads.objects, reader, erased, erasures);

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
  private long lastStoreCheck;
  private long stalledAt;
  private long failingSince;

  /**
   * Creates an idle archiver.
   *
   * @param records the local records of the node's store, which hold the progress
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

  /** Returns the status as of the last run. */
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

  /** Whether erased bodies are back in the archive, so that earlier erasures are applied again. */
  public boolean hasReturnedBodies() {
    return jobs.erasures.hasReturnedBodies();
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
    if (run.hasPassed(RETRY, stalledAt)) {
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
      if (status.problem() != null || run.hasPassed(CHECK_INTERVAL, lastStoreCheck)) {
        uploads.objects.check();
        lastStoreCheck = run.input.now();
        run.each(run.logs(), uploads::recover);
      }
      // The order matters. The counter's begin takes up what the erasure sweep has reported, and
      // retention must plan before the uploads change the totals. Headers follow bodies, because
      // the upload of bodies says which of them it waits for.
      jobs.erasures.run(run);
      jobs.erased.begin(run::record);
      jobs.retention.run(run);
      jobs.expiry.run(run);
      jobs.bodies.run(run);
      jobs.retention.countUploads(run);
      jobs.headers.run(run);
      jobs.recheck.run(run);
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
    // Report a real failure in preference to mere lag: false sorts before true.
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
    // A stalled run delays the next one by RETRY. The time 0 means no delay.
    stalledAt = problem != null && result.records().isEmpty() && !result.more() ? now : 0;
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
