package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.server.Deployments;
import io.parley.it.server.Nodes;
import io.parley.it.server.PayaraDeployments;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerProcess;
import io.parley.it.server.WildFlyDeployments;
import io.parley.it.support.Eventually;
import io.parley.it.support.NodeWatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A server fresh from its distribution, started by its own script. It differs only in that it uses
 * free ports on loopback and calls no other host.
 */
public final class StockServer implements AutoCloseable {
  private static final String JVM_OPTIONS =
      "-XX:TieredStopAtLevel=1 -Djava.net.preferIPv4Stack=true -Duser.language=en";

  public final Path home;
  public final int http = Ports.reserved();
  public final int management = Ports.reserved();
  public final int member = Ports.reserved();
  private final boolean payara;
  private ServerProcess process;

  /** Unpacks "wildfly" or "payara". */
  public StockServer(String product) throws IOException {
    payara = product.equals("payara");
    home = Nodes.folder().resolve("stock-" + product).toAbsolutePath();
    Server.delete(home);
    try (ZipFile zip = new ZipFile(System.getProperty("it." + product + ".zip"))) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path file = home.resolve(entry.getName().substring(entry.getName().indexOf('/') + 1));
        Files.createDirectories(entry.isDirectory() ? file : file.getParent());
        if (!entry.isDirectory()) {
          try (InputStream content = zip.getInputStream(entry)) {
            Files.copy(content, file);
          }
          file.toFile().setExecutable(file.getParent().endsWith("bin"));
        }
      }
    }
    if (payara) {
      confinePayara();
    }
  }

  /** The data grid stays on, because its Hazelcast must not disturb Parley's. */
  private void confinePayara() throws IOException {
    Path file = base().resolve("config/domain.xml");
    String xml = Files.readString(file);
    xml = replace(xml, "\"0\\.0\\.0\\.0\"", "\"127.0.0.1\"");
    xml = replace(xml, "<network-listener (?=port)", "$0address=\"127.0.0.1\" ");
    for (int port : List.of(8080, 4848, 8181, 3700, 3820, 3920, 8686, 7676, 6666)) {
      int free = port == 8080 ? http : port == 4848 ? management : Ports.reserved();
      xml = replace(xml, "(?<=[\"=])" + port + "\\b", Integer.toString(free));
    }
    xml =
        replace(
            xml,
            "<hazelcast-runtime-configuration [^>]*>",
            """
            <hazelcast-runtime-configuration start-port="%1$d" das-port="%1$d" auto-increment-port="false"
                interface="127.0.0.1" discovery-mode="tcpip" tcpip-members="127.0.0.1:%1$d">"""
                .formatted(Ports.reserved()));
    xml =
        replace(
            xml,
            "<hazelcast-config-specific-configuration>",
            """
            <phone-home-runtime-configuration enabled="false"/>
            <jms-service type="DISABLED" default-jms-host="default_JMS_host">
              <jms-host name="default_JMS_host" host="localhost" port="\\${JMS_PROVIDER_PORT}"/>
            </jms-service>$0""");
    String options =
        JVM_OPTIONS
            + " -Dh2.bindAddress=127.0.0.1 -Dhazelcast.socket.bind.any=false"
            + " -Dhazelcast.phone.home.enabled=false";
    xml =
        replace(
            xml,
            "</java-config>",
            options.replaceAll("\\S+", "<jvm-options>$0</jvm-options>") + "$0");
    Files.writeString(file, xml);
  }

  private static String replace(String xml, String pattern, String replacement) {
    String replaced = xml.replaceAll(pattern, replacement);
    assertTrue(!replaced.equals(xml), "domain.xml has " + pattern);
    return replaced;
  }

  /** The folder with the server's configuration and data. */
  public Path base() {
    return home.resolve(payara ? "glassfish/domains/domain1" : "standalone");
  }

  public Deployments deployments() {
    return payara
        ? new PayaraDeployments(management, base(), logFile())
        : new WildFlyDeployments(management);
  }

  private Path logFile() {
    return base().resolve(payara ? "logs/server.log" : "log/server.log");
  }

  /** The log since the last start. */
  public String log() throws IOException {
    return Files.readString(logFile());
  }

  public void start() throws Exception {
    Files.deleteIfExists(logFile());
    if (payara) {
      run(0, home.resolve("bin/asadmin"), "start-domain");
      long pid = Long.parseLong(Files.readString(base().resolve("config/pid")).strip());
      watch(ProcessHandle.of(pid).orElseThrow());
      return;
    }
    Process script =
        launch(
            home.resolve("console.log"),
            home.resolve("bin/standalone.sh"),
            "-Djboss.http.port=" + http,
            "-Djboss.https.port=" + Ports.reserved(),
            "-Djboss.management.http.port=" + management);
    // The script starts other JVMs first.
    eventually("the server's log", () -> Files.exists(logFile()) || !script.isAlive(), is -> is);
    Optional<ProcessHandle> java =
        script.descendants().filter(p -> p.info().command().orElse("").endsWith("java")).findAny();
    watch(java.orElseThrow());
  }

  private void watch(ProcessHandle started) {
    process = new ServerProcess(started);
    NodeWatch.watch(home.getFileName().toString(), started, logFile());
  }

  /** Runs a command with this server's environment, checks its exit code and returns its output. */
  public String run(int exitCode, Object... command) throws Exception {
    Path file = Files.createTempFile(home, "command", ".log");
    Process running = launch(file, command);
    try {
      assertTrue(running.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
    } finally {
      running.destroy();
    }
    String output = Files.readString(file);
    assertEquals(exitCode, running.exitValue(), output);
    return output;
  }

  private Process launch(Path output, Object... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(Stream.of(command).map(Object::toString).toList());
    Map<String, String> environment = builder.environment();
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("AS_JAVA", System.getProperty("java.home"));
    environment.put("AS_ADMIN_PORT", Integer.toString(management));
    environment.put("JBOSS_HOME", home.toString());
    environment.put("JAVA_OPTS", "-Xmx512m " + JVM_OPTIONS);
    environment.put("PARLEY_HAZELCAST_PORT", Integer.toString(member));
    return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  public void stop() throws Exception {
    ProcessHandle running = ProcessHandle.of(process.pid()).orElseThrow();
    NodeWatch.release(running);
    if (payara) {
      run(0, home.resolve("bin/asadmin"), "stop-domain");
    } else {
      running.destroy();
    }
    eventually("the server's end", process::isAlive, alive -> !alive);
  }

  /** SIGKILL. */
  public void kill() {
    process.kill();
  }

  @Override
  public void close() {
    if (process != null) {
      kill();
    }
  }
}
