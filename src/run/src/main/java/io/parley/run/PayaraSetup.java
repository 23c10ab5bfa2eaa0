package io.parley.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Builds Parley's domain from a fresh Payara domain. Starts it once on free ports and runs the
 * scripts with {@code asadmin}, as an administrator would.
 */
final class PayaraSetup {
  private static final int ADMINISTRATION = 4848;

  /** Everything that a fresh domain listens on. */
  private static final List<Integer> PORTS =
      List.of(ADMINISTRATION, 8080, 8181, 3700, 3820, 3920, 8686);

  /** A start takes about 10 s, and the commands take another 10 s. A busy machine needs longer. */
  private static final long DEADLINE_SECONDS = 240;

  private final Payara payara;
  private final Path domain;

  PayaraSetup(Payara payara) {
    this.payara = payara;
    this.domain = payara.domain();
  }

  void run(Scripts scripts) throws IOException, InterruptedException, RunFailure {
    Directories.delete(domain);
    Directories.copy(payara.domains().resolve("domain1"), domain);
    copyLibraries();
    Map<Integer, Integer> ports = freePorts();
    int administration = Objects.requireNonNull(ports.get(ADMINISTRATION));
    DomainXml xml = DomainXml.of(domain);
    xml.movePorts(ports);
    xml.listenLocally();
    xml.write();

    Path output = domain.resolve("logs").resolve("setup.log");
    List<String> launch = new ArrayList<>(payara.launch(javaArguments(), domain));
    launch.add(1, Program.BRIEF);
    Process server =
        new ProcessBuilder(launch)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      server.getOutputStream().close();
      awaitAdministration(server, administration, output);
      apply(scripts, administration);
      server.destroy();
      if (!server.waitFor(DEADLINE_SECONDS, TimeUnit.SECONDS)) {
        throw new RunFailure("Payara does not stop after it was configured; see " + output);
      }
    } finally {
      server.destroyForcibly();
    }
    Files.write(payara.launchArguments(), javaArguments());
  }

  /**
   * Installs Hibernate globally on a dedicated server, and otherwise only for applications that ask
   * for it.
   */
  private void copyLibraries() throws IOException {
    Installation installation = payara.installation();
    Path all = domain.resolve("lib");
    Directories.copyFiles(installation.libraries("payara"), hibernateFolder());
    if (installation.needsPostgresDriver()) {
      Directories.copyFiles(installation.libraries("postgresql"), all);
    }
  }

  private Path hibernateFolder() {
    return domain.resolve(payara.installation().dedicated() ? "lib" : "lib/applibs");
  }

  /** Whether the domain was made with another version of Hibernate. */
  boolean lacksLibraries() throws IOException {
    try (Stream<Path> jars = Files.list(payara.installation().libraries("payara"))) {
      return jars.anyMatch(jar -> Files.notExists(hibernateFolder().resolve(jar.getFileName())));
    }
  }

  private static Map<Integer, Integer> freePorts() throws IOException {
    Map<Integer, Integer> free = new HashMap<>();
    List<ServerSocket> held = new ArrayList<>();
    try {
      for (int port : PORTS) {
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        held.add(socket);
        free.put(port, socket.getLocalPort());
      }
    } finally {
      for (ServerSocket socket : held) {
        socket.close();
      }
    }
    return free;
  }

  private static void awaitAdministration(Process server, int port, Path output)
      throws IOException, InterruptedException, RunFailure {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_SECONDS);
    while (!accepts(port)) {
      if (!server.isAlive() || System.nanoTime() > deadline) {
        throw new RunFailure(
            "Payara did not start to be configured" + Program.end(Files.readAllLines(output)));
      }
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }

  private static boolean accepts(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Runs the scripts and searches the output for failures. A failed command neither stops the
   * others nor changes the exit code.
   */
  private void apply(Scripts scripts, int port)
      throws IOException, InterruptedException, RunFailure {
    Path all = Files.createTempFile("parley", ".asadmin");
    try {
      Files.write(all, scripts.lines());
      List<String> said =
          asadmin(
              "--port", Integer.toString(port), "--echo", "multimode", "--file", all.toString());
      if (said.stream().anyMatch(line -> line.matches("Command \\S+ failed\\."))) {
        throw new RunFailure("Payara refused a command" + aroundFailures(said));
      }
    } finally {
      Files.delete(all);
    }
  }

  private static String aroundFailures(List<String> said) {
    List<String> shown = new ArrayList<>();
    int begun = 0;
    for (int i = 0; i < said.size(); i++) {
      if (said.get(i).startsWith("asadmin ")) {
        begun = i;
      } else if (said.get(i).matches("Command \\S+ failed\\.")) {
        shown.addAll(said.subList(begun, i + 1));
      }
    }
    return Program.end(shown);
  }

  /** The arguments of {@code java} with which the server's own start command starts the domain. */
  private List<String> javaArguments() throws IOException, InterruptedException, RunFailure {
    List<String> said =
        asadmin(
            "start-domain",
            "--dry-run",
            "--domaindir",
            payara.domains().toString(),
            domain.getFileName().toString());
    int java = 0;
    while (java < said.size() && !said.get(java).matches(".*[/\\\\]java(\\.exe)?")) {
      java++;
    }
    int end = java;
    while (end < said.size() && !said.get(end).isEmpty()) {
      end++;
    }
    if (java + 1 >= end) {
      throw new RunFailure("Payara does not say how its domain is started" + Program.end(said));
    }
    return said.subList(java + 1, end);
  }

  private List<String> asadmin(String... arguments)
      throws IOException, InterruptedException, RunFailure {
    List<String> command = new ArrayList<>();
    command.addAll(
        // We parse the output, so force English.
        List.of(
            payara.installation().java(),
            Program.BRIEF,
            "-Duser.language=en",
            "-jar",
            payara.asadmin().toString()));
    command.addAll(List.of(arguments));
    return Program.run(
        "asadmin " + arguments[0],
        command,
        Map.of("AS_JAVA", payara.installation().javaHome().toString()),
        DEADLINE_SECONDS);
  }
}
