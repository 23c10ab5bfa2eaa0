package io.parley.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.checkpoint.ChunkStore;
import io.parley.export.ExportException;
import io.parley.export.Importer;
import io.parley.head.HeadsState;
import io.parley.head.SignedLog;
import io.parley.node.checkpoint.StateWriter;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.RestoreSettings;
import io.parley.node.config.Settings;
import io.parley.node.config.SigningSettings;
import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.transaction.SettingRow;
import io.parley.replica.Replica;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Fills an empty database from a continuous backup, before any other part of the node exists. So no
 * client, peer, link or sink sees an earlier state than the last one.
 *
 * <p>A mark in the database keeps a node from running on half a restore. Each step can be repeated,
 * so an interrupted restore continues at the next start.
 */
public final class Restorer {
  /** Begins the log's messages that the launcher shows. */
  public static final String PROGRESS = "Restore: ";

  /** Follows {@link #PROGRESS} in a message about something that was not restored. */
  public static final String FAULT = "warning: ";

  /** Follows {@link #PROGRESS} in a message about a next step for the administrator. */
  public static final String STEP = "next: ";

  /** Follows {@link #PROGRESS} in the last message, once the database is closed. */
  public static final String FINISHED = "finished";

  private static final System.Logger LOG = System.getLogger(Restorer.class.getName());
  private static final int REPORT_EVERY_SECONDS = 5;
  private static final String ONCE = "; those with an id or an Idempotency-Key count once";

  /**
   * The node's database.
   *
   * @param upkeep does the store's work of one second
   */
  public record Parts(
      Settings settings,
      Store store,
      JpaHeadStore heads,
      ChunkStore chunks,
      LocalRows rows,
      Runnable upkeep,
      RestoredApplications applications,
      LongSupplier time) {}

  private final Parts node;
  private final Settings settings;
  private final Replica replica;
  private final ArchiveRestore archive;
  private final RestoreReport report = new RestoreReport();

  /** Whether the node becomes a test copy, which must not act as its original. */
  private final boolean copy;

  private HeadsState signedHeads = HeadsState.EMPTY;

  /**
   * The latest part's {@code state} file: the replica's digest, then the origins the node wrote.
   */
  private List<String> stateLines = List.of();

  private long bytesRead;

  /** Counts the upkeeps while parts are merged, which come about once a second. */
  private long seconds;

  private long lastUpkeep = System.nanoTime();

  private Restorer(Parts node) {
    this.node = node;
    this.settings = node.settings();
    this.archive = new ArchiveRestore(ChainWriter.archiveFolder(settings));
    this.copy = settings.get(RestoreSettings.COPY);
    SecureRandom random = new SecureRandom();
    this.replica =
        Replica.open(
            settings.get(MemberSettings.NODE_ID),
            node.store(),
            random.nextLong(),
            Duration.ZERO,
            random);
  }

  /** Restores if the settings ask for it and the database is empty, and returns whether it has. */
  public static boolean run(Parts node) {
    Optional<String> unfinished = node.rows().setting(SettingRow.RESTORING);
    Optional<Path> folder = node.settings().get(RestoreSettings.FOLDER);
    if (folder.isEmpty() && unfinished.isPresent()) {
      throw new IllegalStateException(
          "the restore of " + unfinished.get() + " was interrupted; restore again");
    }
    if (folder.isEmpty()) {
      return false;
    }
    Restorer restorer = new Restorer(node);
    // The database has data, as at every start after a restore whose setting was left in
    // place.
    if (unfinished.isEmpty() && restorer.replica.state().version().size() > 0) {
      return false;
    }
    try {
      restorer.restore(folder.get(), unfinished);
      return true;
    } catch (IOException e) {
      throw new IllegalStateException(
          "cannot restore: " + (e instanceof FileSystemException ? e : e.getMessage()), e);
    }
  }

  private void restore(Path folder, Optional<String> unfinished) throws IOException {
    String id = settings.get(MemberSettings.NODE_ID);
    String passphrase = RestorePlan.passphrase(settings.get(BackupSettings.PASSPHRASE_FILE));
    RestorePlan plan =
        RestorePlan.of(
            folder,
            settings.get(RestoreSettings.NODE).orElse(id),
            settings.get(RestoreSettings.UNTIL),
            passphrase,
            count -> upkeep());
    if (!plan.node().equals(id)) {
      throw new IOException(
          "the backup is of the node " + plan.node() + "; set parley.node-id to that");
    }
    // An interrupted restore may continue only with the same parts, because what it has
    // already merged cannot be taken out again.
    if (!unfinished.orElse(plan.toString()).startsWith(plan.toString())) {
      throw new IOException("the database has a part of " + unfinished.get() + "; empty it first");
    }
    plan.faults().forEach(report::fault);
    requireWhole();
    DataInputStream local = new DataInputStream(new ByteArrayInputStream(plan.local));
    NodeFiles files = NodeFiles.read(local);
    List<String> differences = (copy ? files.forCopy() : files).restore(settings);
    differences.forEach(report::difference);
    requireWhole();
    // Set the mark before any data is merged. Only finish() clears it.
    node.rows().set(Map.of(SettingRow.RESTORING, plan.toString()));
    for (long part = 0; part <= plan.last; part++) {
      try (ZipInputStream zip = plan.chain.read(part, count -> progress(count, plan))) {
        merge(zip);
      } catch (ExportException e) {
        throw new IOException(plan.chain.file(part) + ": " + e.getMessage(), e);
      }
    }
    node.rows().restore(local);
    restoreKeys(id, files);
    // Compare the digests only if the new incarnation has written nothing. An interrupted restore
    // may already have applied later erasures, which change the digest.
    if (replica.state().version().get(replica.state().current()) == 0
        && !replica.digest().stateDigest().hex().equals(stateLines.get(0))) {
      report.fault("The restored state has another digest than the node had");
    }
    requireWhole();
    boolean wentBack = reapply(plan, passphrase);
    requireWhole();
    addSteps(plan, wentBack);
    finish(plan);
  }

  /** Fails if anything could not be restored so far, unless a partial restore is asked for. */
  private void requireWhole() throws IOException {
    if (!settings.get(RestoreSettings.PARTIAL) && !report.faults().isEmpty()) {
      throw new IOException(RestorePlan.refusal(report.faults()));
    }
  }

  /** Merges one part of the chain, which is a ZIP file. It skips entries with other names. */
  private void merge(ZipInputStream zip) throws IOException {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      String[] name = entry.getName().split("/", 2);
      if (name[0].equals("export")) {
        signedHeads =
            Importer.restore(
                zip, replica, (head, chunks) -> StateWriter.restore(node.chunks(), head, chunks));
      } else if (name[0].equals("rows")) {
        node.rows().restore(zip);
      } else if (name[0].equals("state")) {
        stateLines = new String(zip.readAllBytes(), UTF_8).lines().toList();
      } else if (name[0].equals("archive")) {
        archive.put(name[1], zip.readAllBytes());
      } else if (name[0].equals("deleted")) {
        archive.delete(name[1]);
      }
    }
  }

  private void restoreKeys(String id, NodeFiles files) throws IOException {
    Optional<Path> keyFile = settings.get(SigningSettings.KEY_FILE);
    if (copy) {
      byte[] original = files.signingKey().or(() -> node.heads().seed(id)).orElse(new byte[0]);
      // The node makes a new key at its start, and keeps the old public keys for earlier receipts.
      node.heads().deleteSeed();
      if (keyFile.filter(Files::exists).isPresent()
          && Arrays.equals(original, NodeFiles.seed(Files.readAllBytes(keyFile.get())))) {
        throw new IOException(
            "%s has the original's signing key, which a copy must not use; give %s another file"
                .formatted(keyFile.get(), SigningSettings.KEY_FILE.name()));
      }
    } else if (keyFile.isEmpty()) {
      files.signingKey().ifPresent(seed -> node.heads().saveSeed(id, seed));
    }
    // Mark the logs that this node wrote, so that it signs their last entries. A site sends only
    // signed entries to its headquarters.
    node.heads().saveKeys(signedHeads.keys());
    node.heads()
        .save(
            replica.state().origins().keySet().stream()
                .filter(one -> !one.equals(replica.state().current()))
                .map(
                    one ->
                        new SignedLog(
                            one,
                            signedHeads.log(one).heads(),
                            stateLines.contains(one.toString()),
                            List.of()))
                .toList(),
            true);
  }

  /**
   * Applies later erasures and revocations, and returns whether the backup has later parts or
   * faults.
   */
  private boolean reapply(RestorePlan plan, String passphrase) throws IOException {
    if (plan.last < plan.end || !plan.later.isEmpty()) {
      report("Reading the later erasures and revocations");
    }
    LaterParts later =
        LaterParts.read(plan, passphrase, replica.state().version(), count -> upkeep());
    boolean wentBack = later.exist() || !plan.faults().isEmpty();
    String time = LocalTimes.format(plan.time());
    report.fact(
        String.format(
            Locale.ROOT,
            "Restored %,d entries and all other data up to %s%s. Later writes are not back",
            replica.state().entries(),
            time,
            wentBack ? "" : ", which is the backup's last change"));
    // Report a gap: the node took a write well before the requested time, but only a later part has
    // it. A fault of the plan already explains missing writes.
    Instant due = settings.get(RestoreSettings.UNTIL).orElse(Instant.EPOCH);
    later
        .firstWrite()
        .filter(first -> first.plus(ContinuousBackup.OVERDUE).isBefore(due))
        .filter(first -> plan.faults().isEmpty())
        .ifPresent(
            first ->
                report.fault(
                    "The backup has no increment between %s and the time that you asked for, although the node took writes from %s on"
                        .formatted(time, LocalTimes.format(first))));
    var revocations = new Revocations(node, replica, later, settings.get(RestoreSettings.REAPPLY));
    revocations.run(LaterParts.usersIn(plan.local));
    revocations.updateUsersFile(settings.get(AccessSettings.USERS_FILE), plan.local);
    revocations.report(report);
    return wentBack;
  }

  private void addSteps(RestorePlan plan, boolean wentBack) {
    if (copy) {
      report.fact("It is a test copy with a new signing key. Its sinks and its link are paused");
      report.step(
          "Guard the copy like the original, because it has the original's passwords and secrets."
              + " If you resume its link, or resume, test or define a sink, it sends to the real receivers");
      return;
    }
    boolean linked = node.applications().isLinked(settings);
    // Ask for a margin before the restored time, as a backup may lag that much without a warning.
    String from = LocalTimes.format(plan.time().minus(ContinuousBackup.OVERDUE));
    if (!settings.hazelcast().isAlone()) {
      report.fact("Its peers return the later writes that they have");
      report.step(
          "If no peer has kept its data, send the writes since %s again, and repeat later changes"
              .formatted(from));
    } else if (!wentBack) {
      report.step(
          "Let your tills and programs send their writes since %s again%s"
              .formatted(
                  from,
                  linked
                      ? ". If parley link reports lost entries, send only those with an id"
                      : ONCE));
    } else {
      report.step(
          "Send the writes since %s again%s. Repeat the later corrections and prices that you want to keep"
              .formatted(
                  from,
                  linked
                      ? ", but only those with an id, or headquarters counts them twice"
                      : ONCE));
    }
    if (linked && wentBack) {
      report.step("If parley link says forked, have headquarters run parley sites resync");
    }
    node.applications().stepsAfterRestore(node.store()).forEach(report::step);
  }

  private void finish(RestorePlan plan) {
    Map<String, String> stored = new HashMap<>();
    if (copy) {
      WriteBatch batch = replica.begin(node.time().getAsLong());
      node.applications().isolateCopy(batch, node.store());
      node.store().write(batch.changes());
      stored.put(RestoreWarning.COPY, "true");
    } else {
      stored.put(
          SettingRow.BACKUP_PARENT, new Series.Parent(plan.series(), plan.chosen.written()).text());
    }
    node.heads().force();
    String now = Long.toString(node.time().getAsLong());
    String how = "to " + LocalTimes.format(plan.time()) + (copy ? ", as a test copy" : "");
    // The original may still run, so this node begins a series of its own.
    stored.put(ContinuousBackup.ID, "");
    stored.put(SettingRow.RESTORED, now);
    stored.put(SettingRow.RESTORE_WARNING, now + " " + RestoreWarning.text(how, report.open()));
    stored.put(SettingRow.RESTORING, "");
    node.rows().set(stored);
    report.lines().forEach(Restorer::report);
  }

  /** Runs the store's maintenance at most once a second, and returns whether it ran. */
  private boolean upkeep() {
    if (System.nanoTime() - lastUpkeep < TimeUnit.SECONDS.toNanos(1)) {
      return false;
    }
    lastUpkeep = System.nanoTime();
    node.upkeep().run();
    return true;
  }

  private void progress(long count, RestorePlan plan) {
    bytesRead += count;
    if (upkeep() && ++seconds % REPORT_EVERY_SECONDS == 0) {
      report(
          String.format(
              Locale.ROOT,
              "%d%%, %,d entries",
              100 * bytesRead / plan.bytes,
              replica.state().entries()));
    }
  }

  public static void report(String text) {
    LOG.log(System.Logger.Level.INFO, "{0}", PROGRESS + text);
  }
}
