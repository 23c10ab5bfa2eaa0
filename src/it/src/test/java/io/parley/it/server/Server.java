package io.parley.it.server;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.joining;

import io.parley.it.openapi.ResponseCheck;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SinkTargets;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.released.Released;
import io.parley.run.Database;
import io.parley.run.NodeSpec;
import io.parley.run.Port;
import io.parley.run.Secrets;
import io.parley.run.ServerProduct;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.ContainerController;

/**
 * One of the servers in arquillian.xml: its process, its deployments and its database. Only the
 * test's thread may use it, unless a method says otherwise.
 */
public final class Server {
  private final String name;
  private final ServerSetup setup;
  private final ContainerController containers;
  private final NodeSpec node;
  private final NodeClient client;
  private final Deployments deployments;
  private ServerProcess process;
  private Optional<ShiftedClock> clock = Optional.empty();
  private Path war = Deployments.WAR;

  public Server(String name, ServerSetup setup, ContainerController containers) {
    this.name = name;
    this.setup = setup;
    this.containers = containers;
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.putIfAbsent(
        "parley.hazelcast.members",
        Stream.of("n1", "n2", "n3")
            .map(member -> "127.0.0.1:" + Ports.of(member, "hazelcast"))
            .collect(joining(",")));
    settings.putIfAbsent("parley.http.advertised", "http://127.0.0.1:" + Ports.of(name, "http"));
    settings.put(
        "parley.http.playground",
        Stream.of("n1", "n2", "n3")
            .map(member -> "http://127.0.0.1:" + Ports.of(member, "http"))
            .collect(joining(",")));
    settings.putIfAbsent("parley.cluster.secret-file", linkToSecret(name).toString());
    // These tests only kill processes, which loses nothing without a sync either.
    settings.putIfAbsent("parley.db.sync", "false");
    settings.putIfAbsent("parley.archive.url", archive().toString());
    if (setup.installation().database() == Database.H2) {
      settings.putIfAbsent("parley.backup.folder", Nodes.folder("backups").toString());
      settings.putIfAbsent("parley.backup.unencrypted", "true");
    }
    if (setup.installation().sinks().isPresent()) {
      SinkTargets.settings().forEach(settings::putIfAbsent);
    }
    if (!settings.containsKey("parley.admin-password-file")) {
      // Otherwise each start would hash the password at full cost.
      settings.putIfAbsent("parley.users-file", Admin.users().toString());
    }
    this.node = new NodeSpec(name, Nodes.folder().resolve(name), ports(name), settings, true);
    ServerProduct product = setup.server();
    int management = node.management().number();
    this.client = new NodeClient(node.http().number(), product.health(node).number());
    this.deployments =
        setup.isPayara()
            ? new PayaraDeployments(management, node.directory(), node.log())
            : new WildFlyDeployments(management);
  }

  /** Returns the secret file that all test clusters share. */
  public static Path secret() {
    try {
      return Secrets.file(Nodes.folder().resolve("secret"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The folder that all servers of this JVM archive to, unless their setup names another archive.
   */
  public static Path archive() {
    return Nodes.folder("archive");
  }

  /** The file from which this node reads the secret. A test may replace it. */
  public static Path secretOf(String name) {
    return Nodes.folder().resolve("secret." + name);
  }

  private static Path linkToSecret(String name) {
    try {
      Files.deleteIfExists(secretOf(name));
      return Files.createSymbolicLink(secretOf(name), secret().getFileName());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives the server its own wall clock from the next boot, where possible. */
  public Server withItsOwnClock() {
    try {
      clock = Optional.of(new ShiftedClock(Nodes.folder().resolve("clock." + name)));
    } catch (IOException e) {
      return this;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    return this;
  }

  /** Deploys another WAR from now on. */
  public Server withWar(Path war) {
    this.war = war;
    ResponseCheck.setReleased(node.http().number(), !war.equals(Deployments.WAR));
    return this;
  }

  /** Returns the server's own wall clock, or empty if it uses the machine's. */
  public Optional<ShiftedClock> clock() {
    return clock;
  }

  /** Where its Hazelcast member listens. */
  public String memberAddress() {
    return "127.0.0.1:" + Ports.of(name, "hazelcast");
  }

  /** The node's id. */
  public String name() {
    return name;
  }

  /** Returns the server's product and settings. */
  public ServerSetup setup() {
    return setup;
  }

  /** Returns the root HTTP URL. */
  public String url() {
    return "http://127.0.0.1:" + node.http().number();
  }

  public NodeClient client() {
    return client;
  }

  public Deployments deployments() {
    return deployments;
  }

  public ServerProcess process() {
    return process;
  }

  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Whether the WAR is deployed. A call to it costs much less than one to the management port. */
  public boolean isDeployed() {
    return responds() || deployments.isDeployed("parley.war");
  }

  private boolean responds() {
    try {
      return client.call("GET", "", null, null).status() == 200;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  /** The ports of a node, in the order of {@link NodeSpec#ports}. */
  public static List<Port> ports(String name) {
    return Stream.of("http", "management", "hazelcast")
        .map(purpose -> new Port(Ports.of(name, purpose), purpose + " of " + name, "it.nodes"))
        .toList();
  }

  /** The names of today's settings that a release's nodes would refuse as unknown. */
  private static Set<String> unknownSettings(Released release) {
    Properties known = new Properties();
    try (Reader text = Files.newBufferedReader(release.file("settings.properties"))) {
      known.load(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Settings.ALL.stream()
        .map(Setting::name)
        .filter(name -> !known.containsKey(name))
        .collect(Collectors.toSet());
  }

  private NodeContainer.Launch launch(List<Path> deployed) {
    Map<String, String> settings = new HashMap<>(node.given());
    if (war.startsWith(Released.newest().cache())) {
      settings.keySet().removeAll(unknownSettings(Released.newest()));
    }
    return new NodeContainer.Launch(
        setup.server(),
        setup.scripts(),
        new NodeSpec(name, node.directory(), node.ports(), settings, true),
        deployments,
        clock.map(ShiftedClock::environment).orElse(Map.of()),
        deployed);
  }

  /** Starts the server, without the WAR. */
  public void boot() {
    boot(launch(List.of()));
  }

  private void boot(NodeContainer.Launch launch) {
    if (containers.isStarted(name)) {
      // The server exited by itself, but the controller thinks it still runs.
      containers.stop(name);
    }
    NodeContainer.use(name, launch);
    containers.start(name);
    process = new ServerProcess(NodeContainer.process(name).toHandle());
  }

  /** Deploys the WAR and waits until the node takes requests. Any thread. */
  public void deploy() {
    deployments.deploy(war);
    awaitReady();
  }

  public void awaitReady() {
    eventually(name + " is ready", client::health, health -> health.status() == 200);
    // Other callers may fill the queue of password checks at a node that has just started.
    eventually(name + " accepts the login", client::replica);
  }

  /** Starts the server with the database it has, and deploys the WAR. */
  public void start() {
    boot();
    deploy();
  }

  /** Starts the server with the WAR already deployed, as after a reboot. */
  public void restart() {
    boot(launch(List.of(war)));
    awaitReady();
  }

  public void stop() {
    process.thaw();
    containers.stop(name);
  }

  /** SIGKILL. */
  public void kill() {
    process.kill();
    // The controller finds the process gone, and lets it be started again.
    containers.stop(name);
  }

  /** Where the node's database is. */
  public Path data() {
    return node.data();
  }

  /** Returns the configuration of a server that Parley shares with others. */
  public ConfigurationFile configuration() throws IOException {
    return ConfigurationFile.read(
        node.server()
            .resolve(setup.isPayara() ? "config/domain.xml" : "configuration/parley-shared.xml"));
  }

  /** Returns the server's log. */
  public String log() throws IOException {
    return Files.readString(node.log());
  }

  /** Deletes the database; the server must be down. */
  public void wipe() throws IOException {
    delete(data());
  }

  /** Moves the database, the configuration and the logs into a folder. The server must be down. */
  public void moveTo(Path folder) throws IOException {
    if (Files.exists(node.directory())) {
      Files.move(node.directory(), folder.resolve(name));
    }
  }

  /** Freezes the process and takes a consistent copy of the database. */
  public void copyDatabase(Path to) throws IOException {
    process.freeze();
    try {
      delete(to);
      copy(data(), to);
    } finally {
      process.thaw();
    }
  }

  /** Replaces the database with a copy. The server must be down. */
  public void restoreDatabase(Path from) throws IOException {
    wipe();
    copy(from, data());
  }

  /**
   * As {@link #restoreDatabase}, but the node cannot tell, as with a snapshot of its disk. It must
   * not have started since the copy was made.
   */
  public void restoreSnapshot(Path from) throws IOException {
    Files.deleteIfExists(from.resolve("parley.start"));
    try (var files = Files.list(data())) {
      for (Path file : files.filter(one -> !one.endsWith("parley.start")).toList()) {
        delete(file);
      }
    }
    copy(from, data());
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (var files = Files.list(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  public static void delete(Path directory) throws IOException {
    if (Files.notExists(directory)) {
      return;
    }
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes a) throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path d, IOException e) throws IOException {
            Files.delete(d);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  @Override
  public String toString() {
    return name;
  }
}
