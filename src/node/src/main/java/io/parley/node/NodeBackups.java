package io.parley.node;

import io.parley.gossip.Peer;
import io.parley.node.admin.Backup;
import io.parley.node.admin.Backups;
import io.parley.node.backup.ContinuousBackup;
import io.parley.node.backup.NodeFiles;
import io.parley.node.backup.RestoreWarning;
import io.parley.node.backup.RestoredApplications;
import io.parley.node.backup.Restorer;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.RestoreSettings;
import io.parley.node.config.Settings;
import io.parley.node.writer.NodeClock;
import io.parley.persistence.chunk.JpaChunkStore;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/** Connects backups and restores to a node. Thread-safe. */
public final class NodeBackups {
  private static final String PROBLEM = "backup-problem";

  private final Backups full;
  private final Optional<ContinuousBackup> continuous;
  private final RestoreWarning restore;
  private final RunningNode node;

  /** Call it once the node has its exports. */
  NodeBackups(RunningNode node, ThreadFactory threads) {
    NodeDatabase database = node.database;
    this.node = node;
    this.restore = new RestoreWarning(database.rows());
    var parts =
        new ContinuousBackup.Parts(
            node.settings,
            node.exports,
            node.writer::state,
            database.rows(),
            node.platform.storage().rewrites(),
            database.heads()::force,
            node.clock::instant);
    this.continuous =
        node.settings
            .get(BackupSettings.CONTINUOUS)
            .filter(on -> on)
            .map(on -> new ContinuousBackup(parts, Executors.newSingleThreadExecutor(threads)));
    // The full backups come from the continuous backup if there is one, or else are copies of an H2
    // file. They warn if they are on the disk of the database or data folder, unless a setting
    // allows that.
    Backups.Options options =
        continuous
            .map(ContinuousBackup::options)
            .orElseGet(() -> Backups.Options.of(node.settings));
    this.full =
        new Backups(
            node.settings.get(BackupSettings.SAME_DISK)
                ? options
                : options.apartFrom(
                    database.file().or(() -> node.settings.get(BackupSettings.HOME))),
            continuous
                .map(Backups.Source.class::cast)
                .or(() -> database.backup(() -> node.monitor.damaged() > 0)),
            node.clock::instant,
            work -> threads.newThread(work).start());
    continuous.ifPresent(
        one -> {
          node.audit.onChange(one::urge);
          node.archive.onChange(one::archived);
        });
  }

  /** Refuses backups that would reveal the key, and restores the database if that is asked for. */
  static void restore(
      Settings settings,
      NodeDatabase database,
      RestoredApplications applications,
      NodeClock clock) {
    if (database.file().isPresent()) {
      BackupSettings.checkCopies(settings);
    }
    Runnable upkeep =
        () -> {
          database.relieve();
          database.index();
        };
    var chunks = new JpaChunkStore(database.factory(), database.notes());
    boolean restored =
        Restorer.run(
            new Restorer.Parts(
                settings,
                database.store(),
                database.heads(),
                chunks,
                database.rows(),
                upkeep,
                applications,
                clock::time));
    String refusal =
        "nothing was restored, because the database is not empty; restore into an empty one";
    // The launcher deploys the node only to restore. Throwing is the way to end that deployment, so
    // a success is reported separately first.
    if (settings.get(RestoreSettings.ONLY)) {
      database.close();
      if (restored) {
        Restorer.report(Restorer.FINISHED);
      }
      throw new IllegalStateException(
          restored
              ? "the restore is finished; start without " + RestoreSettings.ONLY.name()
              : refusal);
    }
    if (!restored && settings.get(RestoreSettings.FOLDER).isPresent()) {
      database
          .store()
          .health()
          .warn(
              "restore",
              "it is not empty, so this start has restored nothing. Remove "
                  + RestoreSettings.FOLDER.name());
    }
  }

  public Backups full() {
    return full;
  }

  public Optional<ContinuousBackup> continuous() {
    return continuous;
  }

  public Optional<String> restoreWarning() {
    return restore.get();
  }

  /** Whether this node was restored as a test copy. */
  public boolean isCopy() {
    return restore.isCopy();
  }

  /** Says which backups keep erased data until somebody acts. */
  public List<String> unmanaged() {
    List<String> all = new ArrayList<>(full.unmanaged());
    all.addAll(replaced());
    if (restore.get().isPresent()
        && continuous.filter(one -> !one.inherited().isEmpty()).isPresent()) {
      all.add(
          "the backups from before the restore are kept until you run parley backup --confirm-restore");
    }
    return all;
  }

  private List<String> replaced() {
    return node.settings.get(BackupSettings.HOME).map(NodeFiles::replaced).orElse(List.of());
  }

  public void confirmRestore() {
    restore.confirm();
    node.database.store().health().confirmRestore();
  }

  /** The time up to which a backup has this node's writes. */
  public Optional<Instant> upTo() {
    return continuous.isPresent() ? continuous.get().upTo() : full.newest().map(Backup::started);
  }

  /** Whether this node has no peer, and parley.backup.continuous is set neither way. */
  private boolean isMissing() {
    return node.settings.get(BackupSettings.CONTINUOUS).isEmpty()
        && node.settings.hazelcast().isAlone()
        && node.writer.status().peers().stream()
            .allMatch(peer -> peer.state() == Peer.State.REMOVED);
  }

  /** What is wrong with the backups that this node takes. */
  public List<Warning> warningsOfFiles() {
    return full.warnings().stream().map(text -> new Warning(PROBLEM, text)).toList();
  }

  private List<Warning> warnings() {
    List<Warning> all = new ArrayList<>(warningsOfFiles());
    restore
        .get()
        .ifPresent(
            text -> all.add(new Warning("restore-unconfirmed", RestoreWarning.PREFIX + text)));
    replaced().forEach(text -> all.add(new Warning(PROBLEM, "backup: " + text)));
    if (isMissing()) {
      all.add(
          new Warning(
              "backup-missing",
              "backup: this node has no peer and no continuous backup, so a lost disk loses its data and keys. "
                  + (node.settings.isEmbedded()
                      ? "Set"
                      : "Give parley-server --backup FOLDER --passphrase-file FILE, or set")
                  + " parley.backup.continuous"));
    }
    return all;
  }

  Component component() {
    return new Component("the backup")
        .metrics(this::register)
        .tick(
            () -> {
              continuous.ifPresent(ContinuousBackup::tick);
              full.tick();
            })
        .warnings(this::warnings)
        .stop(this::stop);
  }

  private void stop(Duration deadline) {
    full.stop(deadline);
    if (continuous.isPresent()) {
      continuous.get().stop(deadline);
    }
  }

  private void register(Metrics metrics) {
    NodeGauges.registerBackups(metrics, full);
    metrics.gauge(
        "parley.backup.age.seconds",
        "How far the continuous backup is behind; 0 without one",
        this::continuous,
        one -> one.map(ContinuousBackup::age).orElse(Duration.ZERO).toMillis() / 1e3);
    metrics.gauge(
        "parley.backup.same.disk",
        "1 if scheduled backups are on the same disk as the data",
        full::isOnSameDisk,
        same -> same ? 1 : 0);
    metrics.count(
        "parley.backup.breaks",
        "Chains of the continuous backup that were found with a missing or damaged file",
        this::continuous,
        one -> one.map(ContinuousBackup::breaks).orElse(0L));
    metrics.gauge(
        "parley.backup.missing",
        "1 at a lone node without a continuous backup",
        this::isMissing,
        missing -> missing ? 1 : 0);
  }
}
