package io.parley.run;

import io.parley.node.backup.ContinuousBackup;
import io.parley.node.backup.RestoreWarning;
import io.parley.node.config.Settings;
import io.parley.run.launch.Launch;
import io.parley.run.postgres.PostgresBinaries;
import io.parley.run.shell.Shell;
import io.parley.run.shop.Api;
import io.parley.run.shop.Demonstration;
import io.parley.run.shop.Shop;
import io.parley.run.shop.Tills;
import io.parley.text.TextFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/**
 * The run command: starts a cluster of servers on this machine, says when it is ready, and runs
 * until it is told to end. No server outlives it.
 */
public final class Cluster {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** A shutdown takes about a second, but a node may wait 20 s for its writer. */
  private static final Duration STOP_DEADLINE = Duration.ofSeconds(60);

  /** Covers several backoffs of a link, and the first call to a node on a busy machine. */
  private static final Duration LINK_DEADLINE = Duration.ofMinutes(2);

  private final Launch launch;
  private final RunSettings settings;
  private final Layout layout;
  private final String loadShell;
  private final boolean ownAdmin;
  private final List<NodeProcess> nodes;
  private final List<LocalPostgres> databases;
  private final LocalSinks sinks;
  private final StartupWatch startup;
  private boolean stopping;

  private Cluster(RunSettings settings, ServerProduct product, Launch launch)
      throws IOException, RunFailure {
    Path directory = launch.data();
    Path war = launch.war();
    Path drivers = launch.libraries().resolve("postgresql-lib");
    this.launch = launch;
    this.settings = settings;
    this.startup = new StartupWatch(settings, this::isStopping);
    this.layout = new Layout(settings, directory);
    this.ownAdmin = layout.hasOwnAdmin();
    List<NodeSpec> specs = layout.create();
    this.databases = startDatabases(settings, directory, specs);
    this.sinks = new LocalSinks(settings, directory, System.getenv());
    Path home = directory.toAbsolutePath();
    Shell shell =
        new Shell(
            settings.addresses(),
            home,
            war.toAbsolutePath().resolveSibling(""),
            ownAdmin ? Optional.of(layout.adminPassword()) : Optional.empty());
    shell.export("TUTORIALS", launch.tutorials());
    sinks
        .url()
        .ifPresent(
            url -> shell.addSql(url, LocalPostgres.USER, LocalSinks.password(home), drivers));
    this.loadShell = shell.write();
    this.nodes = new ArrayList<>();
    for (int index = 0; index < specs.size(); index++) {
      NodeSpec spec = specs.get(index);
      Map<String, String> own = new HashMap<>(spec.given());
      own.putAll(sinks.settings());
      if (!databases.isEmpty()) {
        own.putAll(databases.get(index).settings());
      }
      NodeSpec whole = new NodeSpec(spec.id(), spec.directory(), spec.ports(), own, false);
      String name = own.getOrDefault("parley.node-id", settings.name(index));
      nodes.add(new NodeProcess(name, whole, product, launch, specs.size() == 1));
    }
  }

  /** Starts a PostgreSQL server for each node; none for H2. */
  private static List<LocalPostgres> startDatabases(
      RunSettings settings, Path directory, List<NodeSpec> nodes) throws RunFailure {
    List<LocalPostgres> started = new ArrayList<>();
    if (settings.database() == Database.POSTGRESQL) {
      try {
        PostgresBinaries binaries =
            PostgresBinaries.in(directory.toAbsolutePath().normalize().resolve("postgresql"));
        Path password = Secrets.file(directory.resolve("postgresql-password"));
        for (int node = 0; node < nodes.size(); node++) {
          LocalPostgres server =
              LocalPostgres.start(binaries, nodes.get(node).directory(), password);
          started.add(server);
          System.out.println(
              "Database of " + settings.name(node) + ": " + server.settings().get("parley.db.url"));
        }
      } catch (IOException | UnsupportedOperationException e) {
        started.forEach(LocalPostgres::stop);
        throw new RunFailure(e.getMessage() + " (" + RunSettings.DATABASE + "=postgresql)");
      }
    }
    return started;
  }

  /**
   * Runs a cluster until this JVM is told to end.
   *
   * @param arguments the unpacked server, the directory of its scripts, the WAR, the directory of
   *     the nodes
   */
  public static void main(String[] arguments) throws Exception {
    if (arguments.length != 4) {
      throw new IllegalArgumentException("want <server> <scripts> <war> <nodes>");
    }
    Launch launch = Launch.ofBuild(arguments);
    FileChannel lock = lock(Files.createDirectories(launch.data()));
    try (lock) {
      run(launch, System.getProperties());
    }
  }

  /** Keeps other launchers out of a data folder until the channel is closed. */
  public static FileChannel lock(Path data) throws IOException, RunFailure {
    FileChannel channel =
        FileChannel.open(data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      throw new RunFailure("Parley is already running on " + data + "; stop it first");
    }
    return channel;
  }

  /** Runs a cluster in a folder that the caller has locked. */
  public static void run(Launch launch, Properties properties)
      throws IOException, InterruptedException, RunFailure {
    RunSettings settings = settings(properties, true);
    ServerProduct product = product(settings, launch.server(), launch.scripts());
    product.configure(launch.scripts());
    new Cluster(settings, product, launch).run();
  }

  static ServerProduct product(RunSettings settings, Path home, Path scripts) throws RunFailure {
    String name = settings.server();
    try {
      Installation plain =
          Installation.of(home)
              .on(settings.databaseInUse())
              .withHttps(settings.passedOn().containsKey("parley.https.key-store"));
      return ServerProduct.of(
          name, settings.hasDwh() ? plain.withSinks(scripts.resolve("sinks")) : plain);
    } catch (IllegalArgumentException e) {
      throw new RunFailure(e.getMessage() + " (" + RunSettings.SERVER + "=" + name + ")");
    }
  }

  /**
   * Checks the settings as a start would. Ports can be checked only while the nodes are stopped.
   */
  public static void check(Properties properties, boolean ports) throws RunFailure {
    settings(properties, ports);
  }

  static RunSettings settings(Properties properties, boolean ports) throws RunFailure {
    try {
      RunSettings settings = RunSettings.from(properties);
      Map<String, String> variables = new HashMap<>(System.getenv());
      variables.remove(Launch.DATA_VARIABLE);
      Settings.check(settings.passedOn(), variables);
      if (ports) {
        settings.checkPorts();
      }
      return settings;
    } catch (IllegalArgumentException e) {
      throw new RunFailure(e.getMessage());
    }
  }

  private void run() throws IOException, InterruptedException, RunFailure {
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "parley-stop"));
    try {
      for (NodeProcess node : nodes) {
        start(node);
      }
      startup.awaitReady(nodes);
      printInstructions();
      // The systemd unit waits for this file.
      String ready = System.getenv("SERVICE_READY_FILE");
      if (ready != null) {
        Files.writeString(Path.of(ready), "");
      }
      if (settings.demo()) {
        demonstrate();
      }
      if (settings.sites() > 0 && settings.link()) {
        openShops();
      }
      supervise();
    } finally {
      stop();
    }
  }

  private synchronized void start(NodeProcess node) throws IOException {
    if (!stopping) {
      node.start();
    }
  }

  private void printInstructions() {
    StringBuilder text = new StringBuilder("\n");
    for (NodeProcess node : nodes) {
      text.append(
          "  %-6s %s   (process %d, log %s)%n"
              .formatted(node.id(), node.url(), node.process().pid(), node.log()));
    }
    for (NodeProcess node : nodes) {
      node.logged(ContinuousBackup.FAILING).forEach(one -> text.append("\nWarning: " + one + "\n"));
      node.logged(RestoreWarning.PREFIX).forEach(one -> text.append("\nWarning: " + one + "\n"));
    }
    if (ownAdmin) {
      text.append("\nSee:   ")
          .append(nodes.get(0).page())
          .append("\n       Log in as admin, with the password in ")
          .append(layout.adminPassword())
          .append(" unless you have changed it\n");
    }
    System.out.println(text + "\n" + launch.hints(loadShell, ownAdmin) + "\nStop:  Ctrl-C\n");
  }

  private void demonstrate() throws IOException, RunFailure {
    if (!ownAdmin) {
      throw new RunFailure(
          RunSettings.DEMO
              + ": needs the admin that the run command creates; leave out "
              + RunSettings.USERS_FILE
              + " and "
              + Layout.ADMIN_PASSWORD);
    }
    List<String> urls = nodes.stream().limit(settings.nodes()).map(NodeProcess::url).toList();
    inBackground(new Demonstration(urls, TextFile.read(layout.adminPassword())));
  }

  private static void inBackground(Runnable demonstration) {
    Thread thread = new Thread(demonstration, "parley-demonstration");
    thread.setDaemon(true);
    thread.start();
  }

  private void openShops() throws InterruptedException, RunFailure {
    try {
      String password = TextFile.read(layout.adminPassword());
      Api headquarters = new Api(nodes.get(0).url(), password, LINK_DEADLINE);
      List<Shop> shops = new ArrayList<>();
      for (NodeProcess node : nodes.subList(settings.nodes(), nodes.size())) {
        Api api = new Api(node.url(), password, LINK_DEADLINE);
        Shop shop = new Shop(node.id(), api, layout.tokenFile(node.id()));
        shop.invite(headquarters);
        shops.add(shop);
        System.out.printf("Shop:  %s (%s)%n", node.page(), shop.name());
      }
      for (Shop shop : shops) {
        System.out.println(shop.name() + " is " + shop.awaitLink(headquarters, LINK_DEADLINE));
      }
      if (settings.demo()) {
        Tills.prepare(headquarters);
        inBackground(new Tills(shops));
      }
    } catch (IOException e) {
      pause();
      if (!isStopping()) {
        throw new RunFailure("%s (%s)".formatted(e.getMessage(), RunSettings.SITES));
      }
    }
  }

  /**
   * Restarts nodes that exit. Returns when the cluster is told to stop, and fails when no node is
   * left.
   */
  private void supervise() throws IOException, InterruptedException, RunFailure {
    List<NodeProcess> up = new ArrayList<>(nodes);
    while (!isStopping()) {
      pause();
      for (NodeProcess node : List.copyOf(up)) {
        if (node.process().isAlive() || isStopping()) {
          continue;
        }
        pause();
        if (!isStopping() && !restart(node)) {
          up.remove(node);
        }
      }
      if (up.isEmpty()) {
        throw new RunFailure(
            "no node is left, because none could be restarted; the causes are above");
      }
    }
  }

  private boolean restart(NodeProcess node) throws IOException, InterruptedException {
    System.out.printf(
        "%s ended, exit code %d: starting it again%n", node.id(), node.process().exitValue());
    try {
      start(node);
      startup.awaitReady(List.of(node));
      System.out.printf("%s is back (process %d)%n", node.id(), node.process().pid());
      return true;
    } catch (RunFailure e) {
      System.out.println(e.getMessage() + "\n" + node.id() + " stays down; the others go on");
      node.process().destroyForcibly();
      return false;
    }
  }

  private synchronized boolean isStopping() {
    return stopping;
  }

  private synchronized void stop() {
    stopping = true;
    stopNodes();
    nodes.forEach(NodeProcess::deleteScratch);
    databases.forEach(LocalPostgres::stop);
    sinks.stop();
  }

  /** Ends every node: asks, waits, then kills. */
  private void stopNodes() {
    List<Process> alive =
        nodes.stream().filter(NodeProcess::isAlive).map(NodeProcess::process).toList();
    if (alive.isEmpty()) {
      return;
    }
    System.out.println("\nStopping " + alive.size() + (alive.size() == 1 ? " node" : " nodes"));
    alive.forEach(Process::destroy);
    long deadline = System.nanoTime() + STOP_DEADLINE.toNanos();
    boolean interrupted = false;
    for (Process process : alive) {
      try {
        process.waitFor(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
      process.destroyForcibly();
    }
    System.out.println("Stopped");
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sleeps between two polls of the nodes. */
  static void pause() throws InterruptedException {
    Thread.sleep(POLL_INTERVAL.toMillis());
  }
}
