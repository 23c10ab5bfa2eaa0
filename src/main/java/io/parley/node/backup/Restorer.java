package io.parley.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import io.parley.checkpoint.ChunkStore;
import io.parley.export.ExportException;
import io.parley.export.Importer;
import io.parley.head.HeadsState;
import io.parley.head.SignedLog;
import io.parley.node.checkpoint.StateWriter;
import io.parley.node.config.BackupSettings;
import io.parley.node.config.LinkSettings;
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
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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

  /** The last of them, once the database is closed. */
  public static final String FINISHED = "finished";

  private static final System.Logger LOG = System.getLogger(Restorer.class.getName());
  private static final int REPORT_EVERY_SECONDS = 5;
  private static final String WITH_ARCHIVE = " with its archive";

  /**
   * The node's database.
   *
   * @param upkeep does the store's work of one second
   * @param isolate stages what keeps a copy away from the original's sinks and headquarters
   */
  public record Parts(
      Settings settings,
      Store store,
      JpaHeadStore heads,
      ChunkStore chunks,
      LocalRows rows,
      Runnable upkeep,
      BiConsumer<WriteBatch, Store> isolate,
      LongSupplier time) {}

  private final Parts node;
  private final Settings settings;
  private final Replica replica;
  private HeadsState signed = HeadsState.EMPTY;
  private List<String> state = List.of();
  private long read;
  private long seconds;
  private long lastUpkeep = System.nanoTime();

  private Restorer(Parts node) {
    this.node = node;
    this.settings = node.settings();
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
    RestorePlan plan =
        RestorePlan.of(
            folder,
            settings.get(RestoreSettings.NODE).orElse(id),
            settings.get(RestoreSettings.UNTIL),
            RestorePlan.passphrase(settings.get(BackupSettings.PASSPHRASE_FILE)),
            count -> upkeep());
    if (!plan.node().equals(id)) {
      throw new IOException(
          "the backup is of the node " + plan.node() + "; set parley.node-id to that");
    }
    if (!unfinished.orElse(plan.toString()).startsWith(plan.toString())) {
      throw new IOException("the database has a part of " + unfinished.get() + "; empty it first");
    }
    Optional<Path> archive = ChainWriter.archiveFolder(settings);
    // An archive that has survived is newer, and older objects would bring erased bodies back.
    boolean withArchive =
        unfinished
            .map(mark -> mark.endsWith(WITH_ARCHIVE))
            .orElseGet(
                () ->
                    archive.isEmpty() || new FolderStore(archive.get()).list("", "", 1).isEmpty());
    DataInputStream local = new DataInputStream(new ByteArrayInputStream(plan.local));
    NodeFiles files = NodeFiles.read(local);
    List<String> differences = files.restore(settings);
    differences.forEach(Restorer::report);
    node.rows().set(Map.of(SettingRow.RESTORING, plan + (withArchive ? WITH_ARCHIVE : "")));
    for (long part = 0; part <= plan.last; part++) {
      try (ZipInputStream zip = plan.chain.read(part, count -> progress(count, plan))) {
        merge(zip, withArchive);
      } catch (ExportException e) {
        throw new IOException(plan.chain.file(part) + ": " + e.getMessage(), e);
      }
    }
    node.rows().restore(local);
    if (settings.get(SigningSettings.KEY_FILE).isEmpty()) {
      files.signingKey().ifPresent(seed -> node.heads().saveSeed(id, seed));
    }
    List<String> faults = new ArrayList<>(plan.faults());
    if (!replica.digest().stateDigest().hex().equals(state.get(0))) {
      faults.add("The restored state has another digest than the node had");
    }
    if (settings.get(LinkSettings.URL).isPresent()
        && (!plan.faults().isEmpty() || settings.get(RestoreSettings.UNTIL).isPresent())) {
      faults.add(
          "Headquarters may have later entries, so send again only those with an id, or they count twice");
    }
    if (!differences.isEmpty()) {
      faults.add(
          "Some settings or files are not as in the backup, and the server's log names them");
    }
    finish(plan.time(), faults);
  }

  private void merge(ZipInputStream zip, boolean withArchive) throws IOException {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      String[] name = entry.getName().split("/", 2);
      if (name[0].equals("export")) {
        signed =
            Importer.restore(
                zip, replica, (head, chunks) -> StateWriter.restore(node.chunks(), head, chunks));
      } else if (name[0].equals("rows")) {
        node.rows().restore(zip);
      } else if (name[0].equals("state")) {
        state = new String(zip.readAllBytes(), UTF_8).lines().toList();
      } else if (name.length == 2 && withArchive) {
        ObjectStore archive =
            new FolderStore(
                ChainWriter.archiveFolder(settings)
                    .orElseThrow(
                        () ->
                            new IOException(
                                "the backup has an archive; set parley.archive.url to an empty folder")));
        archive.delete(name[1]);
        if (name[0].equals("archive")) {
          archive.put(name[1], zip.readAllBytes(), null);
        }
      }
    }
  }

  private void finish(Instant reached, List<String> faults) {
    // The node signs the entries that it had appended since its last head, or a shop could not send
    // them.
    node.heads().saveKeys(signed.keys());
    node.heads()
        .save(
            replica.state().origins().keySet().stream()
                .map(
                    one ->
                        new SignedLog(
                            one,
                            signed.log(one).heads(),
                            state.contains(one.toString()),
                            List.of()))
                .toList(),
            true);
    if (settings.get(RestoreSettings.COPY)) {
      WriteBatch batch = replica.begin(node.time().getAsLong());
      node.isolate().accept(batch, node.store());
      node.store().write(batch.changes());
      node.rows().set(Map.of(ContinuousBackup.ID, ""));
      faults.add("It is a copy, so its sinks and its link are paused");
    }
    node.heads().force();
    String now = Long.toString(node.time().getAsLong());
    String warning = RestoreWarning.text("to " + reached, faults);
    node.rows()
        .set(
            Map.of(
                SettingRow.RESTORED,
                now,
                SettingRow.RESTORE_WARNING,
                now + " " + warning,
                SettingRow.RESTORING,
                ""));
    report(String.format(Locale.ROOT, "100%%, %,d entries", replica.state().entries()));
    report(warning);
  }

  private boolean upkeep() {
    if (System.nanoTime() - lastUpkeep < TimeUnit.SECONDS.toNanos(1)) {
      return false;
    }
    lastUpkeep = System.nanoTime();
    node.upkeep().run();
    return true;
  }

  private void progress(long count, RestorePlan plan) {
    read += count;
    if (upkeep() && ++seconds % REPORT_EVERY_SECONDS == 0) {
      report(
          String.format(
              Locale.ROOT,
              "%d%%, %,d entries",
              100 * read / plan.bytes,
              replica.state().entries()));
    }
  }

  public static void report(String text) {
    LOG.log(System.Logger.Level.INFO, "{0}", PROGRESS + text);
  }
}
