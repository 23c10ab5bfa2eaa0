package io.parley.it.server;

import static io.parley.it.support.Eventually.eventually;

import io.parley.it.support.Eventually;
import io.parley.it.support.NodeWatch;
import io.parley.run.NodeSpec;
import io.parley.run.Port;
import io.parley.run.RunFailure;
import io.parley.run.ServerProduct;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.spi.client.container.DeployableContainer;
import org.jboss.arquillian.container.spi.client.container.LifecycleException;
import org.jboss.arquillian.container.spi.client.protocol.ProtocolDescription;
import org.jboss.arquillian.container.spi.client.protocol.metadata.ProtocolMetaData;
import org.jboss.shrinkwrap.api.Archive;

/**
 * Starts and stops servers of any product for Arquillian, as the run command does. A test first
 * sets what each container in arquillian.xml starts. {@link Deployments} handles deployment.
 */
public final class NodeContainer implements DeployableContainer<NodeContainerConfiguration> {
  /**
   * A server to start.
   *
   * @param scripts the configuration scripts
   * @param environment variables to add to the inherited environment
   * @param deployed archives that are already deployed at startup, as after a restart
   */
  record Launch(
      ServerProduct product,
      Path scripts,
      NodeSpec node,
      Deployments deployments,
      Map<String, String> environment,
      List<Path> deployed) {}

  /**
   * Options for short-lived servers. They pick a simple collector, avoid collections during class
   * loading, and skip class verification.
   */
  public static final List<String> SHORT_LIVED =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=256m",
          // Simple code has a small cache by default, which each redeployment would fill and sweep.
          "-XX:ReservedCodeCacheSize=240m",
          "-XX:-MethodFlushing",
          // Some systems and JDKs lack the following options.
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UseTransparentHugePages",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:SymbolTableSize=1048576",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  /**
   * A server that lives for some minutes would spend half of its time on optimising code. Only
   * cryptography is worth it, and needs no profiles.
   */
  private static final List<String> COMPILATION =
      List.of(
          "@" + Path.of("src/test/jvm.options").toAbsolutePath(),
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:CompilerDirectivesFile="
              + Path.of("src/it/src/test/server.directives").toAbsolutePath(),
          "-XX:-C1ProfileBranches",
          "-XX:-C1ProfileCalls",
          "-XX:-C1ProfileCheckcasts",
          "-XX:-C1ProfileInlinedCalls",
          "-XX:-C1ProfileVirtualCalls");

  private static final Map<String, Launch> LAUNCHES = new ConcurrentHashMap<>();
  private static final Map<String, Process> PROCESSES = new ConcurrentHashMap<>();

  private String name;

  /** Sets the server that the named container starts from now on. */
  static void use(String container, Launch launch) {
    LAUNCHES.put(container, launch);
  }

  /** The process that this container has started last. */
  static Process process(String container) {
    return PROCESSES.get(container);
  }

  @Override
  public Class<NodeContainerConfiguration> getConfigurationClass() {
    return NodeContainerConfiguration.class;
  }

  @Override
  public void setup(NodeContainerConfiguration configuration) {
    name = configuration.getNode();
  }

  @Override
  public void start() throws LifecycleException {
    Launch launch = LAUNCHES.get(name);
    NodeSpec node = launch.node();
    try {
      for (Port port : node.ports()) {
        if (!port.isFree()) {
          throw new LifecycleException(name + " does not start: something listens on " + port);
        }
      }
      alone(
          launch.scripts().getFileName().toString(),
          () -> launch.product().configure(launch.scripts()));
      launch.product().prepare(node);
      for (Path war : launch.deployed()) {
        Files.copy(war, launch.product().deployments(node).resolve(war.getFileName()));
      }
      Files.createDirectories(node.data());
      Files.createDirectories(node.log().getParent());
      List<String> line = new ArrayList<>(launch.product().command(node));
      line.addAll(1, SHORT_LIVED);
      // The server's default thresholds suit a node that runs for months.
      line.removeIf(option -> option.startsWith("-XX:CompileCommand"));
      line.addAll(1, COMPILATION);
      ProcessBuilder command =
          new ProcessBuilder(line)
              .directory(node.directory().toFile())
              .redirectErrorStream(true)
              .redirectOutput(node.console().toFile());
      command.environment().putAll(launch.environment());
      long logged = node.log().toFile().length();
      Process process = command.start();
      process.getOutputStream().close();
      PROCESSES.put(name, process);
      try {
        eventually(
            name + " is started",
            () ->
                !process.isAlive()
                    || launch.deployments().isStarted()
                    || launch.deployments().needsRestart(logged),
            done -> done);
      } catch (AssertionError e) {
        process.destroyForcibly();
        throw e;
      }
      if (!process.isAlive()) {
        throw new LifecycleException(
            name + " ended by itself: " + Files.readString(node.console()));
      }
      if (launch.deployments().needsRestart(logged)) {
        System.out.println(name + " is started again, because its administration has failed");
        process.destroy();
        process.waitFor();
        start();
        return;
      }
      NodeWatch.watch(name, process.toHandle(), node.console());
    } catch (IOException | RunFailure e) {
      throw new LifecycleException(name + " does not start", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LifecycleException(name + " was not waited for", e);
    }
  }

  /** A change to an unpacked server that other tests share. */
  public interface Change {
    void run() throws IOException, InterruptedException, RunFailure;
  }

  /** One JVM at a time for each product. */
  public static void alone(String product, Change change)
      throws IOException, InterruptedException, RunFailure {
    Path lock = Path.of(System.getProperty("it.war")).resolveSibling(product + ".lock");
    try (FileChannel file =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.lock();
      change.run();
    }
  }

  @Override
  public void stop() throws LifecycleException {
    Process process = PROCESSES.get(name);
    NodeWatch.release(process.toHandle());
    process.destroy();
    try {
      if (!process.waitFor(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS)) {
        throw new LifecycleException(
            name + " was asked to stop, and killed after " + Eventually.DEADLINE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly();
    }
  }

  @Override
  public ProtocolDescription getDefaultProtocol() {
    return ProtocolDescription.DEFAULT;
  }

  @Override
  public ProtocolMetaData deploy(Archive<?> archive) {
    throw new UnsupportedOperationException("deploy by " + Deployments.class.getSimpleName());
  }

  @Override
  public void undeploy(Archive<?> archive) {
    throw new UnsupportedOperationException("undeploy by " + Deployments.class.getSimpleName());
  }
}
