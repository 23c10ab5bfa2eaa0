package io.parley.run.dist;

import io.parley.persistence.h2.BackupFolder;
import io.parley.run.Cluster;
import io.parley.run.RunFailure;
import io.parley.run.Secrets;
import io.parley.run.launch.Launch;
import io.parley.run.shell.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The main class of {@code parley-server}. It runs the launcher with the distribution's files and
 * the settings of a {@link DataFolder}.
 */
public final class Server {
  private static final String JVM = "parley.run.jvm";
  private static final int DISK_WAIT_SECONDS = 3;

  /** The launcher has defaults for these settings, which a node would prefer to a variable. */
  private static final Pattern OVERRIDDEN =
      Pattern.compile(
          "PARLEY_((DB|CLUSTER|RUN)_.*|NODE_ID|HAZELCAST_(BIND|PORT|MEMBERS)|ARCHIVE_URL"
              + "|BACKUP_FOLDER|(ADMIN_PASSWORD|USERS|TLOG_KEY)_FILE|HTTP_ADVERTISED|SINKS_SECRETS)");

  private Server() {}

  /** Takes the distribution's folder, and then the user's arguments. */
  public static void main(String[] arguments) throws InterruptedException {
    List<String> given = List.of(arguments).subList(1, arguments.length);
    try {
      if (given.contains("--help") || given.contains("-h")) {
        System.out.print(Options.USAGE);
      } else if (given.contains("--version") || given.contains("-V")) {
        System.out.println(release());
      } else {
        run(Path.of(arguments[0]), Options.parse(given));
      }
    } catch (RunFailure | IOException | IllegalArgumentException e) {
      // The message of a FileSystemException may be only a path.
      System.err.println("error: " + (e instanceof FileSystemException ? e : e.getMessage()));
      System.exit(1);
    }
  }

  private static String release() {
    return "Parley " + Server.class.getPackage().getImplementationVersion();
  }

  private static void run(Path home, Options options)
      throws IOException, InterruptedException, RunFailure {
    Path path =
        options
            .data()
            .or(() -> variable(Launch.DATA_VARIABLE))
            .or(() -> variable("HOME").map(user -> user.resolve("parley-data")))
            .orElseThrow(() -> new RunFailure("HOME is not set, so give --data FOLDER"));
    switch (options.command()) {
      case START -> start(home, path, options);
      case INSTALL -> install(home, DataFolder.open(path, home), options);
      case INVITE -> Invitation.write(options, DataFolder.open(path, home));
      case RESTORE -> new Restore(home, path, options).run();
    }
  }

  private static void start(Path home, Path path, Options options)
      throws IOException, InterruptedException, RunFailure {
    DataFolder data = DataFolder.open(path, home);
    if (Files.exists(data.path().resolve(Restore.UNFINISHED))) {
      throw new RunFailure("the restore of " + data.path() + " has not finished; restore again");
    }
    FileChannel lock = Cluster.lock(data.path());
    try (lock) {
      SavedOptions.save(options, data);
      Properties settings = data.settings(options.settings());
      List<String> jvm = prepare(settings, data, true);
      String command = Shell.quoted(home.resolve("bin/parley"));
      if (options.data().isPresent()) {
        command = Launch.DATA_VARIABLE + "=" + Shell.quoted(data.path()) + " " + command;
      }
      boolean fresh = Files.notExists(data.path().resolve("n1"));
      System.out.printf(
          "Starting %s with %s data in %s%n", release(), fresh ? "new" : "the", data.path());
      if (settings.containsKey(Address.SETTING)) {
        Secrets.file(Files.createDirectories(data.path().resolve("tls")).resolve("secret"));
      }
      Address.explain(settings, data, System.out);
      diskWarning(settings, data).ifPresent(System.err::println);
      Cluster.run(Launch.ofDistribution(home, data.path(), jvm, command), forLauncher(settings));
    }
  }

  /**
   * Saves the options and prints the unit. {@code lib/install.sh} runs it as the folder's owner.
   */
  private static void install(Path home, DataFolder data, Options options)
      throws IOException, RunFailure {
    if (System.getProperty("service.program") == null) {
      throw new RunFailure("put install before its options");
    }
    boolean stopped = !Boolean.getBoolean("service.running");
    if (stopped) {
      Cluster.lock(data.path()).close();
    }
    SavedOptions.save(options, data);
    Properties settings = data.settings(Map.of());
    prepare(settings, data, false);
    Cluster.check(forLauncher(settings), stopped);
    Address.explain(settings, data, System.err);
    diskWarning(settings, data).ifPresent(System.err::println);
    System.out.print(ServiceUnit.of(home, data, settings));
  }

  /** A share that is down must not hold the start up, and the node's status warns too. */
  static Optional<String> diskWarning(Properties settings, DataFolder data) {
    boolean scheduled =
        Boolean.parseBoolean(settings.getProperty("parley.backup.continuous", "").strip())
            || !settings.getProperty("parley.backup.interval", "").isBlank();
    if (!scheduled
        || Boolean.parseBoolean(settings.getProperty("parley.backup.same-disk", "").strip())) {
      return Optional.empty();
    }
    Path folder = data.path().resolve(settings.getProperty("parley.backup.folder", "").strip());
    return CompletableFuture.supplyAsync(
            () ->
                new BackupFolder(folder, "")
                    .unsafeDisk(Optional.of(data.path()))
                    .map(one -> "warning: " + one),
            Server::inBackground)
        .completeOnTimeout(Optional.empty(), DISK_WAIT_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work);
    thread.setDaemon(true);
    thread.start();
  }

  /** Completes and checks the settings, and returns the options of the node's JVM. */
  static List<String> prepare(Properties settings, DataFolder data, boolean starting)
      throws IOException, RunFailure {
    check(settings, System.getenv().keySet(), data);
    List<String> jvm = jvmOptions(settings.getProperty(JVM, ""));
    Address address = Address.of(settings).orElse(null);
    if (address != null) {
      InetAddress bind = address.apply(settings, data);
      Address.requireFree(bind, starting ? address.port() : 0);
      jvm.add("-Dserver.https.address=" + bind.getHostAddress());
      jvm.add("-Dserver.https.port=" + address.port());
      jvm.add("-Djdk.tls.rejectClientInitiatedRenegotiation=true");
    }
    Cluster.check(forLauncher(settings), false);
    return jvm;
  }

  static Properties forLauncher(Properties settings) {
    Properties rest = (Properties) settings.clone();
    rest.keySet().removeAll(Set.of(JVM, Address.SETTING, Address.BIND));
    return rest;
  }

  private static Optional<Path> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty()).map(Path::of);
  }

  /** Refuses what the launcher would ignore, and what the distribution does not include. */
  static void check(Properties settings, Set<String> variables, DataFolder data) throws RunFailure {
    for (String name : settings.stringPropertyNames()) {
      if (!name.startsWith("parley.")) {
        throw new RunFailure(
            name + ": want a setting that begins with \"parley.\"; Java's options go in " + JVM);
      }
    }
    for (String name : variables) {
      if (OVERRIDDEN.matcher(name).matches()) {
        throw new RunFailure(
            name + ": unset this variable, and put the setting in " + data.settingsFile());
      }
    }
    if (!settings.getProperty("parley.run.server", "wildfly").equals("wildfly")) {
      throw new RunFailure("parley.run.server: the distribution includes only wildfly");
    }
    for (String name : List.of("parley.run.database", "parley.run.dwh")) {
      // The folder of a local cluster may have PostgreSQL's programs.
      if (settings.getProperty(name, "").strip().equals("postgresql")
          && Files.notExists(data.path().resolve("postgresql/binaries"))) {
        throw new RunFailure(
            name
                + ": the distribution includes no PostgreSQL; put the JDBC URL of your own in "
                + (name.endsWith("dwh") ? name : "parley.db.url"));
      }
    }
  }

  private static List<String> jvmOptions(String given) {
    // As on an installed node, headquarters can be reached over IPv6.
    List<String> options =
        new ArrayList<>(List.of("-Djava.net.preferIPv4Stack=false", "-Dh2.bindAddress=127.0.0.1"));
    if (!given.isBlank()) {
      options.addAll(List.of(given.strip().split("\\s+")));
    }
    return options;
  }
}
