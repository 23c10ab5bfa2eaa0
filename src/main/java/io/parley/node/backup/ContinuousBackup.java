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
import java.nio.file.Files;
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
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a complete backup of this node a few seconds behind it. Thread-safe.
 *
 * <p>A <b>chain</b> is a full backup with its increments, and each of those is a <b>part</b>. A
 * <b>series</b> is all chains of one database. Its name has a random id, which a restore keeps. So
 * nodes with one node id can share a folder, and a node that starts empty by mistake never deletes
 * or hides the backups of its lost disk.
 *
 * <p>{@link Backups} schedules the full backups, and deletes old chains. This class adds an
 * increment to the latest chain every five seconds, after an administrator's change and at the
 * stop, unless nothing has changed. It goes on doing so while the next full backup is written.
 *
 * <p>After a restart or a failure, it continues at the {@link Position} in the folder, so a folder
 * that was full or absent catches up with one increment. It asks for a full backup if a part is
 * missing, the passphrase has changed, or the node has not grown from that position.
 *
 * <p>The folder's mount may hang, so only the backup's own threads touch it.
 */
public final class ContinuousBackup implements Backups.Source {
  /** Begins the message in the log that the launcher shows. */
  public static final String FAILING = "Cannot continue the backup: ";

  static final String ID = "backup.id";
  private static final System.Logger LOG = System.getLogger(ContinuousBackup.class.getName());
  private static final int PERIOD_TICKS = 5;
  private static final Duration OVERDUE = Duration.ofMinutes(1);

  /**
   * What it needs of the node.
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
    /** See {@link Position#history}. */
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
  private final String passphrase;
  private final ReplicaState opened;
  private final Instant started;
  private final ExecutorService thread;
  private final SerialTask task;

  /** Made early, because Payara loads no class while it stops the node. */
  private final Runnable lastIncrement = this::increment;

  private final AtomicLong ticks = new AtomicLong();
  private final AtomicLong urged = new AtomicLong();
  private volatile @Nullable ChainWriter current;
  private volatile @Nullable ChainWriter next;

  /** The latest position that this run has written. */
  private volatile @Nullable Position saved;

  private volatile @Nullable Instant upTo;
  private volatile @Nullable String problem;
  private volatile VersionVector covered = VersionVector.EMPTY;
  private volatile @Nullable HeadsState coveredHeads;
  private volatile boolean hasCopies;
  private volatile boolean hasPlainChains;
  private volatile boolean needsFull;
  private volatile boolean shared;

  /** Starts nothing before the first {@link #tick}. */
  public ContinuousBackup(Parts node, ExecutorService thread) {
    Settings settings = node.settings();
    if (node.rows().setting(ID).isEmpty()) {
      node.rows().set(Map.of(ID, HexFormat.of().toHexDigits(new SecureRandom().nextInt())));
    }
    String series =
        settings.get(MemberSettings.NODE_ID) + "-" + node.rows().setting(ID).orElseThrow();
    this.node = node;
    this.folder =
        BackupFolder.of(settings.get(BackupSettings.FOLDER).orElseThrow(), series, Chain.FULL);
    this.latest = Position.file(folder.path(), series);
    this.passphrase = RestorePlan.passphrase(settings.get(BackupSettings.PASSPHRASE_FILE));
    this.opened = node.state().get();
    this.started = node.clock().get();
    this.thread = thread;
    this.task = new SerialTask(thread, this::increment);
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
    Stream.of(next, current).filter(Objects::nonNull).forEach(one -> one.archived(key));
  }

  private synchronized void increment() {
    try {
      requireFolder();
      hasCopies = !new BackupFolder(folder.path(), opened.current().node()).list().isEmpty();
      hasPlainChains =
          !passphrase.isEmpty()
              && folder.list().stream()
                  .anyMatch(
                      one ->
                          new Chain(folder.path().resolve(one.name()), "")
                              .fitsPassphrase(0)
                              .orElse(false));
      ChainWriter writer = current;
      Position stored = Position.read(latest).orElse(null);
      Position own = saved;
      shared |=
          own != null
              && stored != null
              && stored.time().isAfter(own.time())
              && !stored.history().equals(own.history());
      if (writer == null && stored != null) {
        writer = resume(stored);
      }
      if (writer == null || !canContinue(writer)) {
        current = null;
        needsFull = true;
      } else {
        append(writer, !writer.position().equals(stored) && !shared);
      }
      problem = null;
    } catch (IOException | RuntimeException e) {
      current = null;
      String cause = Backups.describe(e);
      if (problem == null) {
        LOG.log(System.Logger.Level.WARNING, "{0}", FAILING + cause);
      }
      problem = cause;
    }
  }

  private @Nullable ChainWriter resume(Position stored) throws IOException {
    // An older copy of the database could have reached the position with other writes by now.
    if (needsFull || !stored.leadsTo(saved == null ? opened : node.state().get())) {
      return null;
    }
    Chain chain = new Chain(folder.path().resolve(stored.chain()), passphrase);
    boolean whole =
        LongStream.rangeClosed(0, stored.part()).allMatch(part -> Files.exists(chain.file(part)));
    if (!whole || !chain.fitsPassphrase(0).orElse(false)) {
      return null;
    }
    if (upTo == null) {
      upTo = stored.time();
    }
    return new ChainWriter(node, chain, stored);
  }

  private boolean canContinue(ChainWriter writer) {
    Position end = writer.position();
    return end.history().equals(node.history())
        && end.leadsTo(node.state().get())
        && Files.exists(writer.chain.file(0))
        && Files.exists(writer.chain.file(end.part()));
  }

  private void append(ChainWriter writer, boolean moved) throws IOException {
    Instant now = node.clock().get();
    current = writer;
    HeadsState signed = node.host().heads();
    boolean changed = writer.hasChanges();
    if (changed) {
      Path file = writer.chain.file(writer.position().part() + 1);
      Files.createDirectories(file.resolveSibling(""));
      BackupFolder.replace(file, draft -> writer.write(draft, () -> {}));
      now = writer.position().time();
    }
    if (changed || moved) {
      saved = writer.position();
      writer.position().write(latest);
    }
    coveredHeads = signed;
    upTo = now;
    covered = writer.position().version();
  }

  /** A bare mount point looks like an empty folder, but is on the disk that the backup protects. */
  private void requireFolder() throws IOException {
    folder.requireWritable();
    String place = folder.path() + " on ";
    Path mount = folder.path().toRealPath();
    if (mount.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      Object device = Files.getAttribute(mount, "unix:dev");
      for (Path up = mount;
          up != null && Files.getAttribute(up, "unix:dev").equals(device);
          up = up.getParent()) {
        mount = up;
      }
    }
    String before = node.rows().setting(SettingRow.BACKUP_MOUNT).orElse("");
    if (before.equals(place + mount)) {
      return;
    }
    if (before.startsWith(place)
        && Path.of(before.substring(place.length())).startsWith(mount)
        && Files.notExists(latest)) {
      throw new IOException(
          before.substring(place.length()) + " is not mounted; mount it, or choose another folder");
    }
    node.rows().set(Map.of(SettingRow.BACKUP_MOUNT, place + mount));
  }

  @Override
  public void write(Path file, Instant taken, IntConsumer progress) {
    Chain chain = new Chain(folder.path().resolve(folder.name(taken)), passphrase);
    ChainWriter writer =
        new ChainWriter(
            node,
            chain,
            new Position(
                chain.name, -1, Instant.EPOCH, node.history(), 0, 0, 0, VersionVector.EMPTY));
    // This is an estimate, because it is not known how well the entries compress.
    long expected = 1 + node.state().get().usage().bytes() / 2;
    Runnable report =
        () -> progress.accept((int) Math.min(99, 100 * file.toFile().length() / expected));
    next = writer;
    try {
      requireFolder();
      writer.write(file, report);
      chain.verify(file, 0, bytes -> report.run());
    } catch (IOException e) {
      throw new UncheckedIOException(Backups.describe(e), e);
    }
  }

  @Override
  public synchronized void completed() throws IOException {
    try {
      append(Objects.requireNonNull(next), true);
    } catch (IOException | RuntimeException e) {
      current = null;
      throw e;
    }
    next = null;
    needsFull = false;
    problem = null;
  }

  @Override
  public boolean needsFull() {
    return needsFull;
  }

  /** The time up to which the backup has all writes, if this run knows it. */
  public Optional<Instant> upTo() {
    return Optional.ofNullable(upTo);
  }

  /** The time since {@link #upTo}, or else since the start. */
  public Duration age() {
    return Duration.ofMillis(
        Math.max(0, ChronoUnit.MILLIS.between(upTo().orElse(started), node.clock().get())));
  }

  @Override
  public List<String> warnings() {
    List<String> all = new ArrayList<>();
    Optional.ofNullable(problem).ifPresent(all::add);
    if (age().compareTo(OVERDUE) > 0) {
      all.add(
          upTo()
              .map(time -> "it lacks the writes since " + time.truncatedTo(ChronoUnit.SECONDS))
              .orElse("none has been completed since the start"));
    }
    if (hasCopies) {
      all.add(
          "no schedule deletes the *.mv.db files in "
              + folder.path()
              + " any more, and no erasure reaches them; delete them");
    }
    if (hasPlainChains) {
      all.add(
          "older backups have the keys without a passphrase; repeat parley backup until they are gone");
    }
    if (shared) {
      all.add(
          "a restored copy of this node writes to "
              + folder.path()
              + " too. Stop one of them, and restart the other");
    }
    return all;
  }

  /**
   * The heads of the entries that a site may send. If headquarters had an entry that a restore
   * loses, a till's retry without an id would count twice there. A backup that fails holds nothing
   * back.
   */
  public HeadsState sendable() {
    HeadsState heads = coveredHeads;
    return heads == null || current == null || age().compareTo(OVERDUE) > 0
        ? node.host().heads()
        : heads;
  }

  /** Until an erasure is in the backup, a restore would undo it. */
  public ErasureStep erasureStep() {
    return ErasureStep.until(
        ErasureStep.Stage.OUTSIDE,
        "backup",
        "The backup lacks the erasure, so a restore would undo it.",
        erasure -> covered.get(erasure.origin()) >= erasure.version());
  }

  /** Writes the last increment. Call it while the writer still runs. */
  public void stop(Duration deadline) {
    if (current != null) {
      thread.execute(lastIncrement);
    }
    thread.shutdown();
    try {
      var unused = thread.awaitTermination(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
