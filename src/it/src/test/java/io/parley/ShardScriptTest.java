package io.parley;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/full} in a small repository, with a script in place of Maven. */
@Tag(Tier.FULL)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class ShardScriptTest {
  /**
   * It notes the class and the state of the sources. The variables FAILS and HANGS name a class.
   */
  private static final String MAVEN =
      """
      #!/bin/sh
      for argument; do
        case $argument in
          -Dtest.reports=*) reports=${argument#*=}/failsafe-reports ;;
          -Dit.test=*) class=${argument#*=} ;;
        esac
      done
      [ -n "$class" ] || exit 0
      echo "$class $(cat state)" >> "$RUNS"
      [ "$class" != "$HANGS" ] || exit 124
      [ "$class" != "$FAILS" ] || failure='<failure>wrong</failure>'
      mkdir "$reports"
      echo "<testcase classname='io.parley.it.$class' name='works'>$failure</testcase>" > "$reports/TEST-a.xml"
      """;

  private static final String SHELL =
      """
      export PATH="$PWD/bin:$1/bin:$PATH" RUNS="$PWD/runs" FAILS= HANGS=
      unset $(git rev-parse --local-env-vars)
      export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
      commit() {
        echo "$1" > state
        git add --all
        git -c user.name=Test -c user.email=test@example.org commit -qm "$1"
      }
      cd repository
      """;

  @TempDir Path folder;

  @BeforeEach
  void createRepository() throws Exception {
    Path scripts = Files.createDirectories(folder.resolve("repository/.ci"));
    for (String name : List.of("full", "CheckReports.java", "skips")) {
      Files.copy(Path.of(".ci", name), scripts.resolve(name));
    }
    Files.writeString(
        scripts.resolve("shards"), "# A comment.\n\na failsafe AIT\nb failsafe BIT\n");
    Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("mvn"), MAVEN);
    shell(
        0,
        """
        touch .ci/install ../bin/npm ../runs
        chmod +x ../bin/* .ci/full
        echo target > .gitignore
        echo '  <version>2.0.0</version>' > pom.xml
        git init -q
        commit first
        """);
  }

  @Test
  void eachShardRunsOnceOnTheCandidateWhileTheWorkGoesOn() throws Exception {
    shell(0, ".ci/full --candidate; commit second; .ci/full --release b");
    assertTrue(shell(1, ".ci/full --status").contains("Shards yet to run: a."));

    shell(
        0, "echo 'c failsafe CIT' > .ci/shards; commit third; rm -rf target; echo edited > state");
    shell(0, ".ci/full --release; .ci/full --release; .ci/full --status");

    assertEquals(List.of("BIT first", "AIT first"), runs());
    assertEquals(List.of("2.0.0 candidate", "2.0.0 b passed", "2.0.0 a passed"), results());
  }

  @Test
  void nothingErasesAFailure() throws Exception {
    shell(1, ".ci/full --candidate; FAILS=AIT .ci/full --release");
    shell(0, "commit fixed; .ci/full --release; .ci/full --release a; .ci/full a");
    assertTrue(shell(2, ".ci/full --candidate").contains("already has its candidate"));
    assertTrue(shell(0, ".ci/full --status").contains("Runs that did not pass: 1."));

    shell(0, "sed -i s/2.0.0/2.1.0/ pom.xml; commit next; .ci/full --candidate");
    assertTrue(shell(1, ".ci/full --status").contains("pass: 0. Shards yet to run: a b."));

    assertEquals(List.of("AIT first", "BIT first", "AIT first", "AIT fixed"), runs());
    assertEquals(
        List.of(
            "2.0.0 candidate",
            "2.0.0 a failed: AIT",
            "2.0.0 b passed",
            "2.0.0 a passed",
            "2.1.0 candidate"),
        results());
  }

  @Test
  void aShardThatTimedOutHasYetToRun() throws Exception {
    shell(1, ".ci/full --candidate; HANGS=AIT .ci/full --release a");

    assertTrue(shell(1, ".ci/full --status").contains("pass: 1. Shards yet to run: a b."));
    assertEquals(List.of("2.0.0 candidate", "2.0.0 a timed out"), results());
  }

  @Test
  void aFixRunsFourShardsOnHeadAndRecordsNothing() throws Exception {
    shell(
        0,
        """
        .ci/full --candidate
        for shard in failures releases restores links; do echo "$shard failsafe $shard"; done >> .ci/shards
        commit fixed
        """);
    shell(1, "FAILS=releases .ci/full --fix");

    assertEquals(
        List.of("failures fixed", "releases fixed", "restores fixed", "links fixed"), runs());
    assertEquals(List.of("2.0.0 candidate"), results());
  }

  @Test
  void allShardsRunOnHeadWithoutACandidate() throws Exception {
    shell(0, ".ci/full");

    assertEquals(List.of("AIT first", "BIT first"), runs());
    assertFalse(Files.exists(folder.resolve("repository/.ci/candidate")));
  }

  @Test
  void aWrongCallRunsNothing() throws Exception {
    assertTrue(shell(2, ".ci/full --release").contains("no candidate"));
    assertTrue(shell(2, ".ci/full a c").contains("no shard \"c\""));
    assertTrue(shell(2, ".ci/full --fix a").contains("Want:"));
    assertTrue(shell(2, "echo edited > state; .ci/full a").contains("commit these changes"));
    assertTrue(shell(2, ".ci/full --candidate").contains("commit these changes"));
    assertEquals(List.of(), runs());
  }

  @Test
  void aFailedBuildRunsNoShard() throws Exception {
    shell(1, "echo 'exit 1' > ../bin/npm; .ci/full --candidate; .ci/full --release");

    assertEquals(List.of(), runs());
  }

  /** Runs commands until one fails, and returns their output. */
  private String shell(int status, String commands) throws Exception {
    String script = "%s(set -e; %s\n)\n[ $? = %s ]".formatted(SHELL, commands, status);
    return Program.output(folder, "bash", "-c", script, "bash", System.getProperty("java.home"));
  }

  private List<String> runs() throws IOException {
    return Files.readAllLines(folder.resolve("runs"));
  }

  /** Returns the lines of the record without their commits and times. */
  private List<String> results() throws IOException {
    return Files.readAllLines(folder.resolve("repository/.ci/candidate")).stream()
        .map(line -> line.replaceFirst(" after \\d+ min \\d+ s| \\p{XDigit}{40}", ""))
        .toList();
  }
}
