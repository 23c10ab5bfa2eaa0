package io.parley.run.dist;

import io.parley.node.backup.NodeFiles;
import io.parley.node.backup.RestorePlan;
import io.parley.node.config.RestoreSettings;
import io.parley.persistence.h2.BackupFolder;
import io.parley.run.Cluster;
import io.parley.run.RestoreRun;
import io.parley.run.RunFailure;
import io.parley.run.Secrets;
import io.parley.run.launch.Launch;
import io.parley.run.shell.Shell;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Implements {@code parley-server restore}. It checks the backup, writes the data folder's settings
 * and secrets, and has the node itself fill the database. After a failure, the folder is as it was.
 */
final class Restore {
  /** Marks a data folder whose restore was interrupted. */
  static final String UNFINISHED = "restoring";

  private static final String DATABASE = "n1/data/parley.mv.db";
  private static final long REPORT_BYTES = 1L << 30;

  /** The settings by which a copy would reach the original's peers, witnesses and storage. */
  private static final String OF_THE_ORIGINAL =
      "parley\\.((backup|hazelcast|archive|https)\\..*|db\\.url|tlog\\.(witnesses|key-file)|http\\.(advertised|public-url)|run\\.(address|https\\..*))";

  private final Path home;
  private final Path path;
  private final Options.Restoring asked;
  private final Map<String, String> given;
  private final Optional<Instant> until;
  private long checked;

  Restore(Path home, Path path, Options options) {
    this.home = home;
    this.path = path.toAbsolutePath().normalize();
    this.asked = options.restoring();
    this.given = options.settings();
    try {
      this.until = RestoreSettings.UNTIL.value(asked.until().orElse(""));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--until: want " + RestoreSettings.UNTIL.allowed(), e);
    }
  }

  void run() throws IOException, InterruptedException, RunFailure {
    boolean continuous = RestorePlan.exists(asked.folder());
    if (asked.list()) {
      list(continuous);
    } else if (!continuous) {
      Path source = databaseCopy();
      replace(false, data -> copyDatabase(source));
    } else {
      RestorePlan plan =
          RestorePlan.of(
              asked.folder(), asked.node().orElse(""), until, passphrase(), this::progress);
      if (asked.check()) {
        check(plan);
      } else {
        requireWhole(plan.faults());
        replace(true, data -> restore(plan, data));
      }
    }
  }

  private void requireWhole(List<String> faults) throws RunFailure {
    if (!asked.partial() && !faults.isEmpty()) {
      throw new RunFailure(RestorePlan.refusal(faults));
    }
  }

  /** Fills a data folder, and returns the steps that follow the node's start. */
  private interface Filling {
    List<String> fill(DataFolder data) throws IOException, InterruptedException, RunFailure;
  }

  private void replace(boolean all, Filling filling)
      throws IOException, InterruptedException, RunFailure {
    DataFolder data = DataFolder.open(path, home);
    FileChannel lock = Cluster.lock(path);
    try (lock) {
      boolean interrupted = Files.exists(path.resolve(UNFINISHED));
      boolean hasData = interrupted || Files.exists(path.resolve("n1"));
      if (hasData && !interrupted && !asked.replace()) {
        throw new RunFailure(
            path + " has data. Give --data an empty folder, or --replace to move that data aside");
      }
      if (all
          && !hasData
          && Files.mismatch(data.settingsFile(), home.resolve("lib/parley.properties")) < 0) {
        Files.delete(data.settingsFile());
      }
      ReplacedFiles former = new ReplacedFiles(path);
      List<String> steps = new ArrayList<>();
      steps.add(
          "Start it with parley-server --data "
              + Shell.quoted(path)
              + (asked.copy() ? ", on ports of its own" : ", or run its install again"));
      try {
        Files.writeString(path.resolve(UNFINISHED), "");
        if (hasData) {
          former.moveAside(all, this::isNeeded);
        }
        steps.addAll(filling.fill(data));
        Files.delete(path.resolve(UNFINISHED));
      } catch (IOException | RunFailure | RuntimeException e) {
        former.undo();
        throw e;
      }
      steps.add("Run parley backup --confirm-restore");
      former
          .aside()
          .map(
              aside ->
                  "Delete %s once you do not need its later writes, because no erasure reaches it"
                      .formatted(aside))
          .ifPresent(steps::add);
      System.out.println("Restored " + path + ". Next:");
      for (int i = 0; i < steps.size(); i++) {
        System.out.println("  " + (i + 1) + ". " + steps.get(i));
      }
    }
  }

  private boolean isNeeded(Path file) {
    return asked.folder().startsWith(file) || asked.passphraseFile().equals(Optional.of(file));
  }

  private String passphrase() {
    return RestorePlan.passphrase(asked.passphraseFile());
  }

  private void progress(long bytes) {
    checked += bytes;
    if (checked % REPORT_BYTES < bytes) {
      System.out.println("Checked " + checked / REPORT_BYTES + " GiB");
    }
  }

  private void list(boolean continuous) throws IOException, RunFailure {
    RestorePlan.Listing listing =
        continuous
            ? RestorePlan.list(asked.folder(), passphrase(), this::progress)
            : new RestorePlan.Listing(
                databaseCopies().stream().map(Restore::describe).toList(), true);
    if (listing.lines().isEmpty()) {
      throw noBackup();
    }
    listing.lines().forEach(System.out::println);
    if (!listing.intact()) {
      throw new RunFailure("a backup in this list is damaged, or could not be checked");
    }
  }

  private static String describe(BackupFolder.Item copy) {
    return RestoreSettings.SHOWN_TIME.format(
            copy.taken().plusMillis(999).atZone(ZoneId.systemDefault()))
        + ", only the database: "
        + copy.name();
  }

  private static void check(RestorePlan plan) throws RunFailure {
    plan.faults().forEach(fault -> System.err.println("warning: " + fault));
    System.out.println("Found " + plan.describe());
    if (!plan.faults().isEmpty()) {
      throw new RunFailure(
          "the backup is incomplete; restore --list shows the times that can be restored");
    }
    System.out.println("The backup is intact");
  }

  private List<BackupFolder.Item> databaseCopies() throws IOException {
    return new BackupFolder(asked.folder(), asked.node().orElse("n1")).list();
  }

  private RunFailure noBackup() throws IOException {
    return new RunFailure(
        asked.folder()
            + (databaseCopies().isEmpty()
                ? " has no backup"
                    + asked.node().map(node -> " of " + node).orElse("")
                    + RestorePlan.nearby(asked.folder())
                : " has no backup from before " + asked.until().orElse("") + "; see --list"));
  }

  /** Finds a backup that is only a copy of an H2 database. */
  private Path databaseCopy() throws IOException, RunFailure {
    List<BackupFolder.Item> early =
        databaseCopies().stream()
            .filter(one -> !one.taken().isAfter(until.orElse(Instant.MAX)))
            .toList();
    if (early.isEmpty()) {
      throw noBackup();
    }
    Path file = asked.folder().resolve(early.get(0).name());
    if (asked.check() || asked.copy()) {
      throw new RunFailure(
          "--check and --copy need a continuous backup, and " + file + " is only a database");
    }
    if (Files.notExists(path.resolve("n1.key"))
        || (Files.notExists(path.resolve("n1"))
            && Files.notExists(path.resolve("database-password")))) {
      throw new RunFailure(
          file
              + " is only a database. First put the files that you saved into "
              + path
              + ": database-password, n1.key, parley.properties, sink-secrets and the others");
    }
    return file;
  }

  private List<String> copyDatabase(Path source) throws IOException {
    Files.createDirectories(path.resolve("n1/data"));
    Files.copy(source, path.resolve(DATABASE));
    System.out.println("Copied " + source + ", which the start will check");
    return List.of("Unless a peer has them, repeat all later writes, erasures and revocations");
  }

  private List<String> restore(RestorePlan plan, DataFolder data)
      throws IOException, InterruptedException, RunFailure {
    System.out.println("Restoring " + plan.series());
    NodeFiles files = asked.copy() ? plan.files().forCopy() : plan.files();
    List<String> differences = files.restoreHome(path);
    requireWhole(differences);
    differences.forEach(one -> System.err.println("warning: " + one));
    files
        .home()
        .filter(original -> !asked.copy() && !original.equals(path))
        .filter(original -> Files.exists(original.resolve("n1")))
        .ifPresent(
            original ->
                System.err.println(
                    "warning: %s still has the original node. Never start both; for a test, restore with --copy"
                        .formatted(original)));
    // Beside the user's files in n1, the launcher would take the new database for an existing one.
    Secrets.file(path.resolve("database-password"));
    // The backup of a WAR on the user's own server has no file of settings.
    DataFolder.open(path, home);
    Map<String, String> changes = new TreeMap<>();
    if (asked.copy()) {
      data.settings(Map.of()).stringPropertyNames().stream()
          .filter(name -> name.matches(OF_THE_ORIGINAL))
          .forEach(name -> changes.put(name, ""));
      if (!changes.isEmpty()) {
        System.out.println("The copy goes without " + String.join(", ", changes.keySet()));
      }
    }
    if (!plan.node().equals("n1")) {
      changes.put("parley.node-id", plan.node());
    }
    changes.putAll(given);
    data.save(changes);

    Properties settings =
        data.settings(
            Map.of(
                "parley.restore.folder",
                asked.folder().toString(),
                "parley.restore.node",
                plan.series(),
                "parley.restore.until",
                until.map(Instant::toString).orElse(""),
                "parley.restore.copy",
                Boolean.toString(asked.copy()),
                "parley.restore.partial",
                Boolean.toString(asked.partial()),
                "parley.restore.reapply",
                Boolean.toString(asked.reapply()),
                "parley.backup.passphrase-file",
                asked.passphraseFile().map(Path::toString).orElse("")));
    settings.putIfAbsent("parley.sinks.secrets", path.resolve("sink-secrets").toString());
    // The new machine may not have its address yet.
    settings.remove(Address.SETTING);
    List<String> jvm = Server.prepare(settings, data, false);
    List<String> steps =
        RestoreRun.run(Launch.ofDistribution(home, path, jvm, ""), Server.forLauncher(settings));
    if (asked.copy()) {
      // With new secrets, the original's peers and clients refuse it.
      for (String secret : List.of("secret", "tls/secret", "tls/https.p12")) {
        Files.deleteIfExists(path.resolve(secret));
      }
    }
    String backups = settings.getProperty("parley.backup.folder");
    if (backups != null && !Files.isDirectory(path.resolve(backups))) {
      System.err.println(
          "warning: the node backs up to "
              + backups
              + "; mount that, or start it with another --backup");
    }
    return steps;
  }
}
