package io.parley.it.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs projects outside the checkout that embed a node. */
@Tag(Tier.FULL)
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class EmbeddedGuestIT {
  private static final String EXAMPLE = "src/examples/three-nodes";

  @TempDir private Path folder;

  @Test
  void theExampleRunsInTheDistributionAndCountsOnInItsSecondRun() throws Exception {
    try (Host host = new Host(folder)) {
      host.unpack(DistributionIT.archive(host), "parley");
      assertConverges(host, "cd parley/" + EXAMPLE, 2);
      assertConverges(host, "cd parley/" + EXAMPLE, 4);
    }
  }

  @Test
  void theExampleRunsAfterAnInstallFromAGitUrl() throws Exception {
    try (Host host = new Host(folder)) {
      host.maven(
          """
          git clone -q "file://%s" clone; cp -R clone/%s project
          (cd clone; mvn -B -q -Pclient install); rm -rf clone
          """
              .formatted(Path.of("").toAbsolutePath(), EXAMPLE));
      assertConverges(host, "cd project", 2);
    }
  }

  private static void assertConverges(Host host, String enter, int visits) throws Exception {
    List<String> lines =
        host.maven(enter + "; mvn -B -q -Dport=" + Ports.reserved(3)).lines().toList();
    String all = "visits %d, visitors [ann, bob], in sync with ".formatted(visits);
    assertEquals(
        List.of(
            "  n1: " + all + "[n2, n3]", "  n2: " + all + "[n1, n3]", "  n3: " + all + "[n1, n2]"),
        lines.subList(lines.size() - 3, lines.size()));
    assertTrue(
        lines.get(lines.size() - 5).startsWith("  n3: visits " + (visits - 1)), lines::toString);
  }

  @Test
  void nodesRunBesideOtherVersionsOfTheirLibraries() throws Exception {
    try (Host host = new Host(folder)) {
      host.unpack(DistributionIT.archive(host), "parley");
      host.run("cp -R \"$1\" project", Path.of("src/test/guest").toAbsolutePath());
      String output =
          host.maven(
              "cd project; mvn -B -q compile exec:exec -Dparley.home=$PWD/../parley -Dparley.version=$3 -Dport="
                  + Ports.reserved(3));
      assertTrue(output.endsWith("Nobody was disturbed"), output);
    }
  }
}
