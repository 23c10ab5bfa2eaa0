package io.parley.it.server;

import static io.parley.it.support.Eventually.eventually;

import io.parley.it.support.NodeWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A Keycloak on loopback, with one realm in memory. Only the full tier unpacks it. */
@NullMarked
public final class Keycloak implements AutoCloseable {
  private final int port = Ports.reserved();
  private final String secret = UUID.randomUUID().toString();
  private @Nullable ServerProcess process;

  public String issuer() {
    return "http://127.0.0.1:" + port + "/realms/shops";
  }

  /** The client's secret, which is also the password of each user. */
  public String secret() {
    return secret;
  }

  /** Starts it with these redirect URIs, and waits until it serves. */
  public void start(List<String> pages) throws IOException {
    Path home = Path.of(System.getProperty("it.keycloak.home"));
    Files.writeString(
        Files.createDirectories(home.resolve("data/import")).resolve("shops-realm.json"),
        Files.readString(Path.of("src/it/src/test/resources/keycloak/realm.json"))
            .replace("@SECRET@", secret)
            .replace("@PAGES@", String.join("\", \"", pages)));
    // A local cache opens no cluster port. Without health and metrics there is no management port.
    ProcessBuilder builder =
        new ProcessBuilder(
            "sh",
            home.resolve("bin/kc.sh").toString(),
            "start-dev",
            "--import-realm",
            "--db=dev-mem",
            "--cache=local",
            "--http-host=127.0.0.1",
            "--http-port=" + port);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder
        .environment()
        .put(
            "JAVA_OPTS",
            "-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djava.net.preferIPv4Stack=true -Dh2.bindAddress=127.0.0.1");
    // Keycloak would look for SSSD on the machine's D-Bus.
    builder.environment().put("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=target/no-dbus");
    Path log = Nodes.folder().resolve("keycloak.log");
    ProcessHandle script =
        builder.redirectErrorStream(true).redirectOutput(log.toFile()).start().toHandle();
    process = new ServerProcess(script);
    NodeWatch.watch("Keycloak", script, log);
    eventually(
        "Keycloak listens", () -> Files.readString(log), text -> text.contains("Listening on"));
  }

  /** The JVM is the script's child, or has replaced the script. */
  @Override
  public void close() {
    if (process != null) {
      List<ProcessHandle> children =
          ProcessHandle.of(process.pid()).stream().flatMap(ProcessHandle::descendants).toList();
      process.kill();
      children.forEach(child -> new ServerProcess(child).kill());
      process = null;
    }
  }
}
