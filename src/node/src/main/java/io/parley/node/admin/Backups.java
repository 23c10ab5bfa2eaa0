package io.parley.node.admin;

import io.parley.concurrent.SerialTask;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes this node's full backups, one at a time, on request and on a {@link BackupSchedule}, and
 * deletes old ones. The schedule follows the newest file, so it survives a restart. Thread-safe.
 *
 * <p>The folder's mount may hang, so ticks, warnings and metrics read only the {@link
 * BackupInventory}.
 */
@NullMarked
public final class Backups {
  private static final System.Logger LOG = System.getLogger(Backups.class.getName());

  private static final int REVIEW_TICKS = 5; // seconds between two listings of the folder
  private static final int STALL_TICKS = 300; // seconds without progress

  /** Writes the backup files: copies of an H2 database, or a continuous backup's full parts. */
  public interface Source {
    /** As {@link io.parley.persistence.h2.H2Backup#write}. */
    void write(Path file, Instant taken, IntConsumer progress);

    /** As {@link io.parley.persistence.h2.H2Backup#abandon}. */
    default void abandon() {}

    /** Returns when this database took its first backup, which is {@code taken} if it has none. */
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

    /** The times of the inherited backups, which were taken before this database was restored. */
    default List<Instant> inherited() {
      return List.of();
    }

    /** Deletes all but the newest {@code keep} inherited backups. */
    default void pruneInherited(int keep) throws IOException {}

    /** The text that {@link #remember} has stored last, or an empty one. */
    String remembered();

    /** Stores what the {@link LostBackups} must know after a restart. */
    void remember(String text);

    /** Warns of the backups in the folder that no schedule deletes. */
    default List<String> unmanaged() {
      return List.of();
    }
  }

  /**
   * The values of {@link BackupSettings}.
   *
   * @param checksDisk whether a folder that would not outlast the data gives a warning
   * @param data a path on the disk that holds the data, if that is known
   */
  public record Options(
      Optional<BackupFolder> folder,
      Optional<Duration> interval,
      int keep,
      boolean checksDisk,
      Optional<Path> data) {
    public Options(Optional<BackupFolder> folder, Optional<Duration> interval, int keep) {
      this(folder, interval, keep, false, Optional.empty());
    }

    public Options apartFrom(Optional<Path> disk) {
      return new Options(folder, interval, keep, interval.isPresent(), disk);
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
  private final AtomicLong ticks = new AtomicLong();

  private final BackupFolderAccess access;
  private final BackupSchedule schedule;
  private final BackupInventory inventory;
  private final LostBackups lost;

  /** The last attempt, unless it succeeded. */
  private volatile @Nullable Backup attempt;

  private volatile @Nullable String problem;

  /** Whether the first reading of the folder is over, or is not needed. */
  private volatile boolean inspected;

  private volatile boolean stopped;

  /**
   * Starts nothing before the first {@link #tick}.
   *
   * @param source empty unless the backup is continuous or the database is an embedded H2 file
   * @param executor lends one thread for as long as a backup takes
   */
  public Backups(
      Options options, Optional<Source> source, Supplier<Instant> clock, Executor executor) {
    this.options = options;
    this.source = source;
    this.clock = clock;
    this.opened = clock.get();
    this.access = new BackupFolderAccess(options.folder(), source.isPresent());
    this.schedule = new BackupSchedule(options.interval(), clock);
    this.lost = new LostBackups(options.folder(), source);
    this.inventory = new BackupInventory(access, source, options, lost, clock);
    this.inspected = options.interval().isEmpty() && !hasFolder();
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
    BackupFolder folder = access.inTurn(access::writableFolder);
    Backup begun;
    synchronized (this) {
      Optional<String> other = running().map(Backup::name);
      if (other.isPresent()) {
        throw new BackupRefusedException(
            "Backup " + other.get() + " is still running. Wait until it has ended", other.get());
      }
      begun = begin(folder);
    }
    task.ask();
    return begun;
  }

  /** Returns the running attempt, or begins one. */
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

  /** Reads the folder. */
  public Listing list() {
    return access.inTurn(this::read);
  }

  private Listing read() {
    // Read the attempt before the files, so that a backup that ends meanwhile is not missed.
    Map<String, Backup> items = new LinkedHashMap<>();
    Optional.ofNullable(attempt).ifPresent(one -> items.put(one.name(), one));
    Optional<String> obstacle = Optional.empty();
    try {
      access.folder().list().forEach(file -> items.putIfAbsent(file.name(), Backup.of(file)));
      access.folder().requireWritable();
    } catch (IOException | BackupRefusedException e) {
      obstacle = Optional.of(describe(e));
    }
    return new Listing(obstacle, List.copyOf(items.values()));
  }

  /** Starts a backup if one is due, and abandons one that has stalled. Call it every second. */
  public void tick() {
    if (running().isEmpty()) {
      idleTicks.set(0);
      schedule.countDown();
    } else if (idleTicks.incrementAndGet() == STALL_TICKS) {
      problem =
          "no progress for " + STALL_TICKS + " s; check the disk of " + access.folder().path();
      source.orElseThrow().abandon();
    }
    schedule.followClock();
    boolean reviews = ticks.incrementAndGet() % REVIEW_TICKS == 0 && inspected && hasFolder();
    if ((!inspected && !schedule.isBackingOff()) || reviews || isDue() || running().isPresent()) {
      task.ask();
    }
  }

  private boolean hasFolder() {
    return source.isPresent() && options.folder().isPresent();
  }

  private boolean isDue() {
    return (!schedule.isBackingOff() && source.filter(Source::needsFull).isPresent())
        || next().filter(next -> !next.isAfter(clock.get())).isPresent();
  }

  /** When the schedule starts a backup. */
  public Optional<Instant> next() {
    return schedule.next(inventory::newest);
  }

  private void work() {
    try {
      if (!inspected) {
        inspectFirst();
      } else if (hasFolder()) {
        inventory.review();
      }
      if (running().isPresent() || isDue()) {
        take(begin(access.folder()));
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      inspected = true;
      failed(e);
    }
  }

  /** Reads the folder at the start. An absent or full one is retried, so that its warning ends. */
  private void inspectFirst() throws IOException {
    try {
      inventory.inspect();
      inspected = true;
      problem = null;
    } catch (IOException e) {
      if (running().isPresent() || isDue()) {
        throw e;
      }
      if (problem == null) {
        failed(e);
      }
      schedule.retrySoon();
    }
  }

  /** When the schedule deletes the last backup that began before a time; empty if none did. */
  public Optional<Instant> keptUntil(Instant time) {
    List<Instant> all = new ArrayList<>(inventory.times());
    source.ifPresent(one -> all.addAll(one.inherited()));
    long later = all.stream().filter(time::isBefore).count();
    // The last earlier backup goes once "keep" backups are later than the time. With keep = 3 and
    // one later backup, that takes the next backup and one more, an interval after it.
    long intervals = Math.max(0, options.keep() - 1 - later);
    return next()
        .filter(next -> later < all.size())
        .map(next -> next.plus(options.interval().orElseThrow().multipliedBy(intervals)));
  }

  private void take(Backup begun) throws IOException {
    inventory.inspect();
    lost.settle();
    Source database = source.orElseThrow();
    Instant taken = begun.started();
    Instant first = database.first(taken);
    // An unscheduled full backup, as after a restore, must not delete earlier restore points.
    int keep = options.keep() * (database.needsFull() ? 2 : 1);
    access
        .folder()
        .write(
            taken, file -> database.write(file, taken, done -> reportProgress(begun, file, done)));
    database.completed();
    Path file = access.folder().path().resolve(begun.name());
    inventory.add(Backup.of(new BackupFolder.Item(begun.name(), taken, Files.size(file))));
    LOG.log(Level.INFO, "Backup {0} is complete", file);
    lost.beforePruning(inventory.present());
    problem =
        database.hasDamagedRows()
            ? begun.name()
                + " has damaged rows, so older backups are kept. Take another backup after their repair"
            : inventory.prune(keep, first, taken);
    inventory.listTimes();
    schedule.succeeded();
    attempt = null;
  }

  private void reportProgress(Backup begun, Path file, int percent) {
    if (stopped) {
      throw new CancellationException("The node is stopping");
    }
    access.writableFolder(); // cancels the backup by throwing if the disk has filled up
    idleTicks.set(0);
    attempt = begun.progressed(file.toFile().length(), percent);
  }

  private synchronized void failed(Throwable e) {
    String cause = describe(e);
    LOG.log(stopped ? Level.INFO : Level.WARNING, "Cannot take a backup: " + cause, e.getCause());
    problem = cause;
    schedule.failed(running());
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

  /**
   * The newest backup that can be restored, not counting those that a wrong clock has dated in the
   * future.
   */
  public Optional<Backup> newest() {
    return inventory.newest().filter(any -> inventory.unreadable().isEmpty());
  }

  /** Says which backups are gone from the folder, until they return or {@link #acceptLoss}. */
  public Optional<String> loss() {
    return lost.describe();
  }

  public void acceptLoss() {
    lost.accept();
  }

  /** Whether something has failed since the last success. */
  public boolean isFailing() {
    return problem != null
        || inventory.unreadable().isPresent()
        || loss().isPresent()
        || source
            .filter(one -> !one.warnings().isEmpty() || !one.unmanaged().isEmpty())
            .isPresent();
  }

  /** Whether scheduled backups go to the disk that they should protect, or to no lasting one. */
  public boolean isOnSameDisk() {
    return inventory.sameDiskWarning().isPresent();
  }

  /** Warns of the backups that keep erased data until somebody deletes them. */
  public List<String> unmanaged() {
    return Stream.concat(
            inventory.formerDiskWarning().stream(),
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
    return inventory.newest().map(Backup::started).orElse(opened);
  }

  /** For the node's status. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    Optional.ofNullable(problem).ifPresent(text -> warnings.add("backup: " + text));
    inventory.unreadable().ifPresent(text -> warnings.add("backup: " + text));
    loss()
        .ifPresent(
            text ->
                warnings.add(
                    "backup: "
                        + text
                        + ". Put the files back, or run parley backup --accept-loss"));
    if (isOverdue()) {
      warnings.add(
          "backup: overdue, none has succeeded since "
              + lastOrOpened()
              + ". Run parley backup to take one or to see why it fails");
    }
    source.ifPresent(one -> one.warnings().forEach(text -> warnings.add("backup: " + text)));
    Stream.concat(inventory.sameDiskWarning().stream(), unmanaged().stream())
        .forEach(text -> warnings.add("backup: " + text));
    return warnings.stream().distinct().toList();
  }

  /** Cancels a running backup. Call it before the database closes. */
  public void stop(Duration deadline) {
    stopped = true;
    task.stop(deadline);
  }
}
