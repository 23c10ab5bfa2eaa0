package io.parley.node.admin;

import io.parley.concurrent.SerialTask;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.ReplicationException;
import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes this node's backups, one at a time, on request and on a schedule. The schedule follows the
 * newest file, so it survives a restart. Thread-safe. Ticks, warnings and metrics never touch the
 * folder, whose mount may hang.
 */
@NullMarked
public final class Backups {
  private static final System.Logger LOG = System.getLogger(Backups.class.getName());

  /** Lets a node catch up first, and keeps one that restarts in a loop from trying each time. */
  private static final Duration AFTER_START = Duration.ofMinutes(1);

  private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);

  private static final int STALL_TICKS = 300;
  private static final int RETRY_TICKS = 5;
  private static final int FOLDER_WAIT_SECONDS = 5;

  /** What a backup is taken of. */
  public interface Source {
    /** As {@link io.parley.persistence.h2.H2Backup#write}. */
    void write(Path file, Instant taken, IntConsumer progress);

    /** As {@link io.parley.persistence.h2.H2Backup#abandon}. */
    default void abandon() {}

    /** Notes a backup, and returns the time of this database's earliest. */
    default Instant first(Instant taken) {
      return Instant.EPOCH;
    }

    default boolean hasDamagedRows() {
      return false;
    }

    /** Runs once the file has its name, and before older ones are deleted. */
    default void completed() throws IOException {}

    /** Whether a backup must not wait for the schedule. */
    default boolean needsFull() {
      return false;
    }

    default List<String> warnings() {
      return List.of();
    }

    /** When the backups were taken that the database has taken over from before its restore. */
    default List<Instant> inherited() {
      return List.of();
    }

    /** Leaves this many of those. */
    default void pruneInherited(int keep) throws IOException {}

    /** Warns of the backups in the folder that no schedule deletes. */
    default List<String> unmanaged() {
      return List.of();
    }
  }

  /**
   * The values of {@link BackupSettings}.
   *
   * @param data a folder on the disk that scheduled backups should not be on
   */
  public record Options(
      Optional<BackupFolder> folder, Optional<Duration> interval, int keep, Optional<Path> data) {
    public Options(Optional<BackupFolder> folder, Optional<Duration> interval, int keep) {
      this(folder, interval, keep, Optional.empty());
    }

    public Options apartFrom(Optional<Path> disk) {
      return new Options(folder, interval, keep, disk.filter(any -> interval.isPresent()));
    }

    public static Options of(Settings settings) {
      return new Options(
          settings
              .get(BackupSettings.FOLDER)
              .map(path -> new BackupFolder(path, settings.get(MemberSettings.NODE_ID))),
          settings.get(BackupSettings.INTERVAL),
          settings.get(BackupSettings.KEEP));
    }
  }

  /**
   * What an administrator sees.
   *
   * @param obstacle why no backup can start, other than a running one
   * @param items the running or failed attempt, then the files, newest first
   */
  public record Listing(Optional<String> obstacle, List<Backup> items) {}

  private final Options options;
  private final Optional<Source> source;
  private final Supplier<Instant> clock;
  private final Instant opened;
  private final SerialTask task;
  private final AtomicInteger idleTicks = new AtomicInteger();

  /** The ticks until a backup that is needed at once is tried again. */
  private final AtomicInteger backoff = new AtomicInteger();

  private final ReentrantLock requesting = new ReentrantLock();

  /** The last attempt, unless it succeeded. */
  private volatile @Nullable Backup attempt;

  private volatile @Nullable Backup newest;
  private volatile @Nullable String problem;
  private volatile @Nullable String sameDisk;
  private volatile @Nullable String ofFormerDisk;

  /** When the backups in the folder were taken. */
  private volatile List<Instant> times = List.of();

  private volatile Instant notBefore;
  private volatile boolean inspected;
  private volatile boolean stopped;

  /**
   * Starts nothing before the first {@link #tick}.
   *
   * @param source empty unless the backup is continuous or the database is an embedded H2 file
   * @param executor loses a thread for as long as a backup takes
   */
  public Backups(
      Options options, Optional<Source> source, Supplier<Instant> clock, Executor executor) {
    this.options = options;
    this.source = source;
    this.clock = clock;
    this.opened = clock.get();
    this.notBefore = after(AFTER_START);
    this.inspected =
        options.interval().isEmpty() && (source.isEmpty() || options.folder().isEmpty());
    this.task = new SerialTask(executor, this::work, this::failed);
  }

  public Options options() {
    return options;
  }

  /**
   * Starts a backup, which will hold every write acknowledged so far.
   *
   * @throws BackupRefusedException if one is running, or the database or the folder allows none
   * @throws LimitReachedException if the folder is full
   */
  public Backup start() {
    BackupFolder folder = inTurn(this::writableFolder);
    Backup begun;
    synchronized (this) {
      Optional<String> other = running().map(Backup::name);
      if (other.isPresent()) {
        throw new BackupRefusedException(
            "Backup " + other.get() + " is still running", other.get());
      }
      begun = begin(folder);
    }
    task.ask();
    return begun;
  }

  private synchronized Backup begin(BackupFolder folder) {
    Instant now = clock.get().truncatedTo(ChronoUnit.MILLIS);
    Backup begun =
        running().orElse(new Backup(folder.name(now), Backup.State.RUNNING, now, 0, 0, null));
    attempt = begun;
    return begun;
  }

  private Optional<Backup> running() {
    return Optional.ofNullable(attempt).filter(one -> one.state() == Backup.State.RUNNING);
  }

  private BackupFolder folder() {
    if (source.isEmpty()) {
      throw new BackupRefusedException(
          "This node's database is not an embedded H2 file. Set parley.backup.continuous, or back up PostgreSQL with pg_dump",
          null);
    }
    return options
        .folder()
        .orElseThrow(
            () -> new BackupRefusedException(BackupSettings.FOLDER.name() + " is not set", null));
  }

  private BackupFolder writableFolder() {
    try {
      folder().requireWritable();
      return folder();
    } catch (BackupFolder.FullException e) {
      throw new LimitReachedException(describe(e));
    } catch (IOException e) {
      throw new BackupRefusedException(describe(e), null);
    }
  }

  /** Reads the folder. */
  public Listing list() {
    return inTurn(this::read);
  }

  /** A mount that hangs keeps only one of the server's threads. */
  private <T> T inTurn(Supplier<T> request) {
    try {
      if (requesting.tryLock(FOLDER_WAIT_SECONDS, TimeUnit.SECONDS)) {
        try {
          return request.get();
        } finally {
          requesting.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new ReplicationException(BackupSettings.FOLDER.name() + " does not respond");
  }

  private Listing read() {
    // Before the files, so that a backup that ends meanwhile is not missed.
    Map<String, Backup> items = new LinkedHashMap<>();
    Optional.ofNullable(attempt).ifPresent(one -> items.put(one.name(), one));
    Optional<String> obstacle = Optional.empty();
    try {
      folder().list().forEach(file -> items.putIfAbsent(file.name(), Backup.of(file)));
      folder().requireWritable();
    } catch (IOException | BackupRefusedException e) {
      obstacle = Optional.of(describe(e));
    }
    return new Listing(obstacle, List.copyOf(items.values()));
  }

  /** Call it every second. */
  public void tick() {
    if (running().isEmpty()) {
      idleTicks.set(0);
      backoff.updateAndGet(left -> Math.max(0, left - 1));
    } else if (idleTicks.incrementAndGet() == STALL_TICKS) {
      problem = "no progress for " + STALL_TICKS + " s; check the disk of " + folder().path();
      source.orElseThrow().abandon();
    }
    if (notBefore.isAfter(clock.get().plus(AFTER_FAILURE))) {
      // The clock went back.
      notBefore = clock.get();
    }
    if ((!inspected && backoff.get() == 0) || isDue() || running().isPresent()) {
      task.ask();
    }
  }

  private boolean isDue() {
    return (backoff.get() == 0 && source.filter(Source::needsFull).isPresent())
        || next().filter(next -> !next.isAfter(clock.get())).isPresent();
  }

  /** When the schedule starts a backup. */
  public Optional<Instant> next() {
    return options
        .interval()
        .map(
            interval ->
                newest()
                    .map(one -> one.started().plus(interval))
                    .filter(notBefore::isBefore)
                    .orElse(notBefore));
  }

  private Instant after(Duration pause) {
    return clock
        .get()
        .plus(options.interval().filter(interval -> interval.compareTo(pause) < 0).orElse(pause));
  }

  private void work() {
    try {
      if (!inspected) {
        inspectFirst();
      }
      if (running().isPresent() || isDue()) {
        take(begin(folder()));
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      inspected = true;
      failed(e);
    }
  }

  /** A folder that is absent or full at the start is tried again, so that its warning ends. */
  private void inspectFirst() throws IOException {
    try {
      inspect();
      inspected = true;
      problem = null;
    } catch (IOException e) {
      if (running().isPresent() || isDue()) {
        throw e;
      }
      if (problem == null) {
        failed(e);
      }
      backoff.set(RETRY_TICKS);
    }
  }

  private void inspect() throws IOException {
    newest =
        folder().list().stream()
            .filter(file -> !file.taken().isAfter(clock.get()))
            .findFirst()
            .map(Backup::of)
            .orElse(null);
    listTimes();
    sameDisk = options.data().flatMap(folder()::sameDisk).orElse(null);
    folder().deletePartial();
    folder().requireWritable();
  }

  private void listTimes() throws IOException {
    times = folder().list().stream().map(BackupFolder.Item::taken).toList();
    Instant first = times.isEmpty() ? Instant.EPOCH : source.orElseThrow().first(clock.get());
    ofFormerDisk =
        times.stream()
            .filter(first::isAfter)
            .findFirst()
            .map(taken -> folder().path().resolve(folder().name(taken)))
            .map(
                file ->
                    file
                        + " is the backup of a former disk. No schedule deletes it, and no erasure"
                        + " reaches it, so delete it once nobody needs it")
            .orElse(null);
  }

  /** When the schedule deletes the last backup that began before a time; empty if none did. */
  public Optional<Instant> keptUntil(Instant time) {
    List<Instant> all = new ArrayList<>(times);
    source.ifPresent(one -> all.addAll(one.inherited()));
    long later = all.stream().filter(time::isBefore).count();
    long intervals = Math.max(0, options.keep() - 1 - later);
    return next()
        .filter(next -> later < all.size())
        .map(next -> next.plus(options.interval().orElseThrow().multipliedBy(intervals)));
  }

  private void take(Backup begun) throws IOException {
    inspect();
    Source database = source.orElseThrow();
    Instant taken = begun.started();
    Instant first = database.first(taken);
    // The backup that follows a restore must not take away an earlier time to go back to.
    int keep = options.keep() * (database.needsFull() ? 2 : 1);
    folder().write(taken, file -> database.write(file, taken, done -> step(begun, file, done)));
    database.completed();
    Path file = folder().path().resolve(begun.name());
    newest = Backup.of(new BackupFolder.Item(begun.name(), taken, Files.size(file)));
    LOG.log(Level.INFO, "Backup {0} is complete", file);
    problem =
        database.hasDamagedRows()
            ? begun.name() + " has damaged rows, so older backups are kept"
            : prune(keep, first, taken);
    listTimes();
    // Erased data is wiped only between backups, so slow ones must not follow each other at once.
    notBefore = after(AFTER_START);
    attempt = null;
  }

  private void step(Backup begun, Path file, int percent) {
    if (stopped) {
      throw new CancellationException("The node is stopping");
    }
    writableFolder();
    idleTicks.set(0);
    attempt = begun.progressed(file.toFile().length(), percent);
  }

  /** Returns the problem, if there is one. */
  private @Nullable String prune(int keep, Instant first, Instant latest) {
    try {
      folder()
          .prune(keep, first, latest)
          .ifPresent(
              file ->
                  LOG.log(
                      Level.WARNING,
                      "Backup {0} is of an earlier database, and stays until you delete it",
                      file.name()));
      source.orElseThrow().pruneInherited(Math.max(0, keep - folder().list().size()));
      return null;
    } catch (IOException e) {
      return "old backups cannot be deleted: " + e;
    }
  }

  private synchronized void failed(Throwable e) {
    String cause = describe(e);
    LOG.log(stopped ? Level.INFO : Level.WARNING, "Cannot take a backup: " + cause, e.getCause());
    problem = cause;
    notBefore = after(AFTER_FAILURE);
    // A long backup that keeps failing must leave the node most of its time.
    long took =
        running().map(one -> ChronoUnit.SECONDS.between(one.started(), clock.get())).orElse(0L);
    backoff.set((int) Math.min(AFTER_FAILURE.toSeconds(), RETRY_TICKS + 4 * Math.abs(took)));
    running().ifPresent(one -> attempt = one.failed(cause));
  }

  /** The cause of a failure, for the status. */
  public static String describe(Throwable e) {
    String text =
        e instanceof FileSystemException || e instanceof Error || e.getMessage() == null
            ? e.toString()
            : e.getMessage();
    return e instanceof IOException ? BackupSettings.FOLDER.name() + ": " + text : text;
  }

  /** The newest complete backup. One from the future, after a wrong clock, does not count. */
  public Optional<Backup> newest() {
    return Optional.ofNullable(newest).filter(one -> !one.started().isAfter(clock.get()));
  }

  /** Whether something has failed since the last success. */
  public boolean isFailing() {
    return problem != null
        || source
            .filter(one -> !one.warnings().isEmpty() || !one.unmanaged().isEmpty())
            .isPresent();
  }

  /** Whether scheduled backups go to the disk that they should protect. */
  public boolean isOnSameDisk() {
    return sameDisk != null;
  }

  /** Warns of the backups that keep erased data until somebody deletes them. */
  public List<String> unmanaged() {
    return Stream.concat(
            Stream.ofNullable(ofFormerDisk),
            source.stream().flatMap(one -> one.unmanaged().stream()))
        .toList();
  }

  /** Whether two intervals have passed without a backup. */
  public boolean isOverdue() {
    return options
        .interval()
        .filter(interval -> lastOrOpened().plus(interval.multipliedBy(2)).isBefore(clock.get()))
        .isPresent();
  }

  private Instant lastOrOpened() {
    return newest().map(Backup::started).orElse(opened);
  }

  /** For the node's status. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    Optional.ofNullable(problem).ifPresent(text -> warnings.add("backup: " + text));
    if (isOverdue()) {
      warnings.add("backup: overdue, none has succeeded since " + lastOrOpened());
    }
    source.ifPresent(one -> one.warnings().forEach(text -> warnings.add("backup: " + text)));
    Stream.concat(Stream.ofNullable(sameDisk), unmanaged().stream())
        .forEach(text -> warnings.add("backup: " + text));
    return warnings.stream().distinct().toList();
  }

  /** Cancels a running backup. Call it before the database closes. */
  public void stop(Duration deadline) {
    stopped = true;
    task.stop(deadline);
  }
}
