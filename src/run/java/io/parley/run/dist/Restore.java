package io.parley.run.dist;

import io.parley.node.backup.RestorePlan;
import io.parley.node.config.RestoreSettings;
import io.parley.persistence.h2.BackupFolder;
import io.parley.run.Cluster;
import io.parley.run.Directories;
import io.parley.run.RestoreRun;
import io.parley.run.RunFailure;
import io.parley.run.launch.Launch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code parley-server restore}. It checks the backup, writes the data folder's settings and
 * secrets, and has the node itself fill the database. After a failure, the folder is as it was.
 */
final class Restore {
  /** Marks a data folder whose restore was interrupted. */
  static final String UNFINISHED = "restoring";

  private static final String DATABASE = "n1/data/parley.mv.db";
  private static final long REPORT_BYTES = 1L << 30;

  /** The settings by which a copy would reach the original's peers, witnesses and storage. */
  private static final String OF_THE_ORIGINAL =
      "parley\\.((backup|hazelcast|archive|https)\\..*|db\\.url|tlog\\.witnesses|http\\.(advertised|public-url)|run\\.(address|https\\..*))";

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
    this.until = RestoreSettings.UNTIL.value(asked.until().orElse(""));
  }

  void run() throws IOException, InterruptedException, RunFailure {
    boolean continuous = !RestorePlan.list(asked.folder()).isEmpty();
    RestorePlan plan = continuous ? check() : null;
    if (plan != null && asked.check()) {
      if (!plan.faults().isEmpty()) {
        throw new RunFailure("the backup is incomplete");
      }
      System.out.println("The backup is intact");
      return;
    }
    Path source = continuous ? asked.folder() : databaseCopy();
    DataFolder data = DataFolder.open(path, home);
    FileChannel lock = Cluster.lock(path);
    try (lock) {
      Path aside = path.resolve("replaced-" + Instant.now().getEpochSecond());
      setAside(aside, continuous);
      if (continuous
          && Files.exists(data.settingsFile())
          && Files.mismatch(data.settingsFile(), home.resolve("lib/parley.properties")) < 0) {
        Files.delete(data.settingsFile());
      }
      List<Path> kept = contents(path);
      try {
        Files.writeString(path.resolve(UNFINISHED), "");
        if (plan != null) {
          restore(plan, data);
        } else {
          Files.createDirectories(path.resolve("n1/data"));
          Files.copy(source, path.resolve(DATABASE));
          System.out.println(
              "Copied "
                  + source
                  + ", which the start will check. Unless a peer has them, all later changes are lost");
        }
        Files.delete(path.resolve(UNFINISHED));
      } catch (IOException | RunFailure | RuntimeException e) {
        for (Path made : contents(path)) {
          if (!kept.contains(made)) {
            Directories.delete(made);
          }
        }
        move(contents(aside), path);
        Files.deleteIfExists(aside);
        throw e;
      }
      if (Files.exists(aside)) {
        System.out.println(
            "Delete the former data in "
                + aside
                + " once the node runs, because no erasure reaches it");
      }
      System.out.println("Restored " + path + ". Start parley-server, or run its install again");
    }
  }

  private RestorePlan check() throws IOException {
    RestorePlan plan =
        RestorePlan.of(
            asked.folder(),
            asked.node().orElse(""),
            until,
            RestorePlan.passphrase(asked.passphraseFile()),
            bytes -> {
              checked += bytes;
              if (checked % REPORT_BYTES < bytes) {
                System.out.println("Checked " + checked / REPORT_BYTES + " GiB");
              }
            });
    plan.faults().forEach(fault -> System.err.println("warning: " + fault));
    System.out.println("Found " + plan);
    return plan;
  }

  /** Finds a backup that is only a copy of an H2 database. */
  private Path databaseCopy() throws IOException, RunFailure {
    String node = asked.node().orElse("n1");
    Path file =
        new BackupFolder(asked.folder(), node)
            .list().stream()
                .filter(one -> !one.taken().isAfter(until.orElse(Instant.MAX)))
                .map(one -> asked.folder().resolve(one.name()))
                .findFirst()
                .orElseThrow(
                    () ->
                        new RunFailure(
                            asked.folder()
                                + " has no backup of "
                                + node
                                + until.map(time -> " from before " + time).orElse("")));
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

  private void setAside(Path aside, boolean all) throws IOException, RunFailure {
    if (Files.exists(path.resolve("n1")) || Files.exists(path.resolve(UNFINISHED))) {
      if (!asked.replace() && Files.notExists(path.resolve(UNFINISHED))) {
        throw new RunFailure(
            path + " has data. Give --data an empty folder, or --replace to move that data aside");
      }
      Predicate<Path> needed =
          one ->
              one.endsWith("lock")
                  || one.endsWith("lost+found")
                  || asked.folder().startsWith(one)
                  || asked.passphraseFile().filter(file -> file.startsWith(one)).isPresent();
      move(
          contents(path).stream()
              .filter(all ? needed.negate() : one -> one.endsWith("n1"))
              .toList(),
          aside);
    }
  }

  private static List<Path> contents(Path folder) {
    return Stream.ofNullable(folder.toFile().list())
        .flatMap(Stream::of)
        .map(folder::resolve)
        .toList();
  }

  private static void move(List<Path> all, Path to) throws IOException {
    for (Path one : all) {
      Files.move(one, Files.createDirectories(to).resolve(one.getFileName()));
    }
  }

  private void restore(RestorePlan plan, DataFolder data)
      throws IOException, InterruptedException, RunFailure {

    plan.files().restoreHome(path).forEach(one -> System.err.println("warning: " + one));
    // The backup of a WAR on the user's own server has no file of settings.
    DataFolder.open(path, home);
    Map<String, String> changes = new TreeMap<>();
    if (asked.copy()) {
      data.settings(Map.of()).stringPropertyNames().stream()
          .filter(name -> name.matches(OF_THE_ORIGINAL))
          .forEach(name -> changes.put(name, ""));
      System.out.println("The copy goes without the settings " + changes.keySet());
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
                "parley.backup.passphrase-file",
                asked.passphraseFile().map(Path::toString).orElse("")));
    settings.putIfAbsent("parley.sinks.secrets", path.resolve("sink-secrets").toString());
    // The new machine may not have its address yet.
    settings.remove(Address.SETTING);
    List<String> jvm = Server.prepare(settings, data, false);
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
  }
}
