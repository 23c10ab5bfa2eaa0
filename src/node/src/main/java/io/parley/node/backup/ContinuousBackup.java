package io.parley.node.backup;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.VersionVector;
import io.parley.export.ExportHost;
import io.parley.head.HeadsState;
import io.parley.node.admin.Backups;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.Settings;
import io.parley.node.erasure.ErasureStep;
import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.h2.BackupFolder;
import io.parley.persistence.transaction.SettingRow;
import io.parley.replica.ReplicaState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a complete backup of this node a few seconds behind it. Thread-safe.
 *
 * <p>A <b>chain</b> is a full backup with its increments, and each of those is a <b>part</b>. A
 * {@link Series} is all chains of one database. So nodes with one node id can share a folder, and a
 * node that starts empty by mistake never deletes or hides the backups of its lost disk.
 *
 * <p>{@link Backups} schedules the full backups, and deletes old chains. This class adds an
 * increment to the latest chain every five seconds, after an administrator's change and at the
 * stop, unless nothing has changed. It goes on doing so while the next full backup is written.
 *
 * <p>After a restart or a failure, the {@link ChainExtender} continues at the {@link Position} in
 * the folder, so a folder that was full or absent catches up with one increment. It asks for a full
 * backup if the folder is on another disk, the passphrase has changed, or the node has not grown
 * from that position.
 *
 * <p>A {@link ChainCheck} reads the chain back. If that finds a part missing or damaged, {@link
 * #upTo} goes back to the part before, and a full backup follows too.
 *
 * <p>The folder's mount may hang, so only the backup's own threads touch it.
 */
public final class ContinuousBackup implements Backups.Source {
  /** Begins the message in the log that the launcher shows. */
  public static final String FAILING = "Cannot continue the backup: ";

  static final String ID = "backup.id";
  private static final System.Logger LOG = System.getLogger(ContinuousBackup.class.getName());
  private static final int PERIOD_TICKS = ChainCheck.STEP_SECONDS;
  private static final int REVIEW_TICKS = 60;

  /** A backup that is further behind gives a warning. */
  static final Duration OVERDUE = Duration.ofMinutes(1);

  /**
   * What the backup needs from the node.
   *
   * @param rewrites counts the changes to the log's past
   * @param force forces all commits to disk
   */
  public record Parts(
      Settings settings,
      ExportHost host,
      Supplier<ReplicaState> state,
      LocalRows rows,
      LongSupplier rewrites,
      Runnable force,
      Supplier<Instant> clock) {
    /** Names the origin, and counts the rewrites and removals that no increment can express. */
    String history() {
      ReplicaState now = state.get();
      long removals =
          now.origins().values().stream().mapToLong(one -> one.pruning().removals()).sum();
      return now.current() + " " + rewrites.getAsLong() + " " + removals;
    }
  }

  private final Parts node;
  private final BackupFolder folder;
  private final Path latest;
  private final BackupMount mount;
  private final OtherSeries others;
  private final ChainHealth health;
  private final String passphrase;
  private final ReplicaState opened;
  private final ChainExtender extender;
  private final Instant started;
  private final ExecutorService thread;
  private final SerialTask task;

  /** Made early, because Payara loads no class while it stops the node. */
  private final Runnable lastIncrement = this::increment;

  private final AtomicLong ticks = new AtomicLong();

  /**
   * The calls of {@link #urge} since the last tick. All but the first are left to the next tick.
   */
  private final AtomicLong urged = new AtomicLong();

  /** The writer of the full backup that is being taken. */
  private volatile @Nullable ChainWriter next;

  /** The minute in which the other series were last read. */
  private long reviewed = -1;

  /** Why the last increment failed; null if it succeeded. */
  private volatile @Nullable String problem;

  /** Whether the last increment failed, and the chain's files were not there either. */
  private volatile boolean absent;

  /** Whether the folder has copies of the H2 file, from before the backup became continuous. */
  private volatile boolean hasCopies;

  /** Whether the folder has chains from before the passphrase was set. */
  private volatile boolean hasPlainChains;

  /** Starts nothing before the first {@link #tick}. */
  public ContinuousBackup(Parts node, ExecutorService thread) {
    this(node, thread, BackupFolder.free(node.settings().get(BackupSettings.FOLDER).orElseThrow()));
  }

  /** Asks {@code free} for the bytes that the folder's disk has left. */
  public ContinuousBackup(Parts node, ExecutorService thread, LongSupplier free) {
    Settings settings = node.settings();
    LocalRows rows = node.rows();
    String id = storedOrSet(rows, ID, HexFormat.of().toHexDigits(new SecureRandom().nextInt()));
    String series = settings.get(MemberSettings.NODE_ID) + "-" + id;
    Path path = settings.get(BackupSettings.FOLDER).orElseThrow();
    this.node = node;
    this.folder = BackupFolder.of(path, series, Chain.FULL, free);
    this.latest = Position.file(folder.path(), series);
    this.mount = new BackupMount(folder, latest, rows);
    this.others =
        new OtherSeries(
            folder.path(),
            series,
            rows.setting(SettingRow.BACKUP_PARENT).flatMap(Series.Parent::parse),
            Instant.parse(
                storedOrSet(rows, SettingRow.BACKUP_SINCE, node.clock().get().toString())));
    this.health = new ChainHealth(folder, rows, ticks::get);
    this.passphrase = RestorePlan.passphrase(settings.get(BackupSettings.PASSPHRASE_FILE));
    this.opened = node.state().get();
    this.extender = new ChainExtender(node, folder, latest, health, passphrase, opened);
    this.started = node.clock().get();
    this.thread = thread;
    this.task = new SerialTask(thread, this::increment);
  }

  /** Returns a stored setting, which gets this value if it has none. */
  private static String storedOrSet(LocalRows rows, String name, String value) {
    if (rows.setting(name).isEmpty()) {
      rows.set(Map.of(name, value));
    }
    return rows.setting(name).orElseThrow();
  }

  public Backups.Options options() {
    Duration interval = node.settings().get(BackupSettings.INTERVAL).orElse(Duration.ofDays(1));
    return new Backups.Options(
        Optional.of(folder), Optional.of(interval), node.settings().get(BackupSettings.KEEP));
  }

  /** Call it every second. */
  public void tick() {
    if (ticks.getAndIncrement() % PERIOD_TICKS == 0 || urged.get() > 1) {
      task.ask();
    }
    urged.set(0);
  }

  /** Asks for an increment at once. Further calls in the same second wait for the next tick. */
  public void urge() {
    if (urged.getAndIncrement() == 0) {
      task.ask();
    }
  }

  /** Call it after each change of an object in the archive. */
  public void archived(String key) {
    Stream.of(next, extender.writer()).filter(Objects::nonNull).forEach(one -> one.archived(key));
  }

  private synchronized void increment() {
    try {
      mount.require();
      boolean appeared = survey();
      Position stored = Position.read(latest).orElse(null);
      try {
        extender.extend(stored, appeared);
      } catch (ChainCheck.BrokenException e) {
        // The disk may have been unmounted or swapped during the check.
        mount.require();
        extender.broken(e, Position.read(latest).orElse(null));
      }
      absent = false;
      problem = null;
    } catch (IOException | RuntimeException e) {
      extender.dropWriter();
      absent = !extender.hasFiles();
      String cause = Backups.describe(e);
      if (problem == null) {
        LOG.log(System.Logger.Level.WARNING, "{0}", FAILING + cause);
      }
      problem = cause;
    }
  }

  /**
   * Looks at the other files in the folder, and returns whether a series has appeared. The caller
   * then writes an increment even without changes, to show that this node is alive.
   */
  private boolean survey() throws IOException {
    hasCopies = !new BackupFolder(folder.path(), opened.current().node()).list().isEmpty();
    long before = reviewed;
    reviewed = ticks.get() / REVIEW_TICKS;
    boolean appeared = others.look(reviewed != before);
    // A chain that an empty passphrase fits is not encrypted.
    hasPlainChains =
        !passphrase.isEmpty()
            && Stream.concat(
                    folder.list().stream().map(one -> folder.path().resolve(one.name())),
                    others.inherited().keySet().stream())
                .anyMatch(full -> new Chain(full, "").keyOf(0) == Chain.Key.FITS);
    return appeared;
  }

  @Override
  public void write(Path file, Instant taken, IntConsumer progress) {
    Chain chain = new Chain(folder.path().resolve(folder.name(taken)), passphrase);
    // The writer starts before part 0 with no versions, so its first part has everything.
    ChainWriter writer =
        new ChainWriter(
            node,
            chain,
            new Position(
                chain.name, -1, Instant.EPOCH, node.history(), 0, 0, 0, VersionVector.EMPTY));
    // The progress assumes that the entries compress to half. The 1 avoids a division by zero.
    long expected = 1 + node.state().get().usage().bytes() / 2;
    Runnable report =
        () -> progress.accept((int) Math.min(99, 100 * file.toFile().length() / expected));
    next = writer;
    try {
      mount.require();
      others.writeParent();
      writer.write(file, report);
      chain.verify(file, 0, FileReads.uncached(file), bytes -> report.run());
    } catch (IOException e) {
      throw new UncheckedIOException(Backups.describe(e), e);
    }
  }

  @Override
  public synchronized void completed() throws IOException {
    try {
      extender.append(Objects.requireNonNull(next), true);
    } catch (IOException | RuntimeException e) {
      extender.dropWriter();
      throw e;
    }
    health.completed(extender.needsFull());
    next = null;
    extender.fullBackupCompleted();
    absent = false;
    problem = null;
  }

  /**
   * Deletes nothing until the restore is confirmed, because it may be only a test of the backup.
   */
  @Override
  public synchronized void pruneInherited(int keep) throws IOException {
    if (RestoreWarning.isConfirmed(node.rows())) {
      others.prune(keep);
    }
  }

  @Override
  public List<Instant> inherited() {
    return List.copyOf(others.inherited().values());
  }

  @Override
  public List<String> unmanaged() {
    List<String> all = new ArrayList<>(others.warnings());
    if (hasCopies) {
      all.add(
          "no schedule deletes the *.mv.db files in "
              + folder.path()
              + " any more, and no erasure reaches them; delete them");
    }
    return all;
  }

  @Override
  public String remembered() {
    return node.rows().setting(SettingRow.BACKUP_KNOWN).orElse("");
  }

  @Override
  public void remember(String text) {
    node.rows().set(Map.of(SettingRow.BACKUP_KNOWN, text));
  }

  /** How often this run has found its chain broken. */
  public long breaks() {
    return health.breaks();
  }

  /** The time within which the status warns if a file of the backup is damaged now. */
  public Optional<Duration> checkedWithin() {
    return health.limit();
  }

  @Override
  public boolean needsFull() {
    return extender.needsFull();
  }

  /** The time up to which the folder can restore all writes, if this run knows it. */
  public Optional<Instant> upTo() {
    return extender.upTo().filter(any -> !absent);
  }

  /** The time since the backup last had all writes, or else since the start. */
  public Duration age() {
    return Duration.ofMillis(
        Math.max(
            0, ChronoUnit.MILLIS.between(extender.upTo().orElse(started), node.clock().get())));
  }

  @Override
  public List<String> warnings() {
    List<String> all = new ArrayList<>();
    Optional.ofNullable(problem).ifPresent(all::add);
    if (age().compareTo(OVERDUE) > 0) {
      String lag =
          extender
              .upTo()
              .map(time -> "it lacks the writes since " + time.truncatedTo(ChronoUnit.SECONDS))
              .orElse(
                  health.isLacking()
                      ? "it may lack all writes"
                      : "none has been completed since the start");
      all.add(lag + ". Unless a full backup is running, check the disk of " + folder.path());
    }
    all.addAll(health.warnings(!extender.needsFull() && upTo().isPresent()));
    if (hasPlainChains) {
      all.add(
          "older backups have the keys without a passphrase; repeat parley backup until they are gone");
    }
    if (extender.isShared()) {
      all.add(
          "a copy of this node writes to "
              + folder.path()
              + " too. Stop one of them, and restart the other");
    }
    return all;
  }

  /**
   * Returns the heads of the entries that a site may send to its headquarters, which are those in
   * the backup. If headquarters had an entry that a restore loses, a client's retry without an id
   * would count twice there. While the backup fails, all entries may be sent.
   */
  public HeadsState sendable() {
    HeadsState heads = extender.coveredHeads();
    return heads == null || extender.writer() == null || age().compareTo(OVERDUE) > 0
        ? node.host().heads()
        : heads;
  }

  /** Until an erasure is in the backup, a restore would undo it. */
  public ErasureStep erasureStep() {
    return ErasureStep.until(
        ErasureStep.Stage.OUTSIDE,
        "backup",
        "The backup lacks the erasure, so a restore would undo it.",
        erasure -> extender.covered().get(erasure.origin()) >= erasure.version());
  }

  /** Writes the last increment. Call it while the writer still runs. */
  public void stop(Duration deadline) {
    if (extender.writer() != null) {
      thread.execute(lastIncrement);
    }
    thread.shutdown();
    try {
      var _ = thread.awaitTermination(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
