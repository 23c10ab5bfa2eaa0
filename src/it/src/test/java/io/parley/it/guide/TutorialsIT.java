package io.parley.it.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.it.Tier;
import io.parley.it.server.Nodes;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.support.Program;
import io.parley.postgres.PostgresServer;
import io.parley.run.Cluster;
import io.parley.run.ParentWatchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the commands of the README and the tutorials as printed, and compares their output. */
@NullMarked
@Tag(Tier.FULL)
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class TutorialsIT {
  private static final Path TUTORIALS = Path.of("src/docs/tutorials");
  private static final Path BILLING = Path.of("src/docs/billing");
  private static final Pattern FIRST_COMMAND = Pattern.compile("(?m)^mvn .*-Prun package(.*)$");

  @Test
  void theReadmeAndThreeTutorialsWorkInTurnOnOneCluster() throws Exception {
    assumeTrue(
        io.parley.Program.works("bash", "-c", "curl --version && jq --version"),
        "needs curl and jq");
    follow(
        Path.of("README.md"),
        TUTORIALS.resolve("replication.md"),
        TUTORIALS.resolve("audit-trail.md"),
        BILLING.resolve("usage-metering.md"));
  }

  @Test
  void branchSales() throws Exception {
    // Skips the test where PostgreSQL does not run.
    var _ = PostgresServer.binaries();
    follow(BILLING.resolve("branch-sales.md"));
  }

  private static void follow(Path... pages) throws Exception {
    Path checkout = Nodes.folder().resolve("guide-" + pages[0].getFileName()).toAbsolutePath();
    Server.delete(checkout);
    Files.createDirectories(checkout.resolve("target"));
    Files.createSymbolicLink(checkout.resolve("src"), Path.of("src").toAbsolutePath());
    try (Program cluster = start(parameters(pages[0]), checkout)) {
      try {
        cluster.awaitLine("Stop:  Ctrl-C");
        for (Path page : pages) {
          assertEquals(parameters(pages[0]), parameters(page), page.toString());
          Tutorial.followInCheckout(page, checkout);
        }
      } finally {
        cluster.stop();
      }
    }
  }

  private static List<String> parameters(Path page) throws IOException {
    Matcher command = FIRST_COMMAND.matcher(Files.readString(page));
    assertTrue(command.find(), page + " starts no cluster");
    return command.group(1).isBlank() ? List.of() : List.of(command.group(1).strip().split(" "));
  }

  /** Starts what the first command starts after its build, on free ports. */
  private static Program start(List<String> parameters, Path checkout) throws IOException {
    int port = Ports.reserved(9);
    List<String> arguments = new ArrayList<>(parameters);
    arguments.addAll(
        List.of(
            "-Dparley.run.http.port=" + port,
            "-Dparley.run.management.port=" + (port + 3),
            "-Dparley.run.hazelcast.port=" + (port + 6),
            "-Dparley.run.port.step=1",
            "-cp",
            System.getProperty("java.class.path"),
            ParentWatchdog.class.getName(),
            Long.toString(ProcessHandle.current().pid()),
            Cluster.class.getName(),
            System.getProperty("it.wildfly.home"),
            Path.of("server-config/wildfly").toAbsolutePath().toString(),
            System.getProperty("it.war"),
            checkout.resolve("target/cluster").toString()));
    return new Program(checkout.resolve("run.log"), arguments.toArray(String[]::new));
  }
}
