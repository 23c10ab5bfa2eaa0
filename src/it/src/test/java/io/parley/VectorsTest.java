package io.parley;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Formats only grow, so no vector may change once it is committed. */
class VectorsTest {
  private static final Path FOLDER = Path.of("src/test/resources/vectors");

  /** The last commit that changed a format. */
  private static final String FROZEN = "88bd0fb26b3c104d5086add412c21abce5b0c297";

  /** Canonical bytes and hashes. */
  private static final Pattern HEX = Pattern.compile("\"[0-9a-f]{16,}\"");

  @TempDir private Path scratch;

  @ParameterizedTest
  @ValueSource(strings = {"canonical.json", "checkpoint.json", "digest.json"})
  void everyCommittedVectorIsStillThere(String name) throws Exception {
    Path file = FOLDER.resolve(name);
    Set<String> committed =
        values(
            git("grep", "-h", "", FROZEN, "--", file.toString())
                + git("log", "--patch", "--format=", FROZEN + "..", "--", file.toString()));
    assertFalse(committed.isEmpty());

    committed.removeAll(values(Files.readString(file)));
    assertEquals(Set.of(), committed, "changed or removed");
  }

  private static Set<String> values(String text) {
    return HEX.matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns git's output, which is empty if git finds nothing. */
  private String git(String... arguments) throws IOException, InterruptedException {
    Path output = scratch.resolve("output");
    ProcessBuilder command = new ProcessBuilder("git").redirectOutput(output.toFile());
    command.command().addAll(List.of(arguments));
    Process git;
    try {
      git = command.start();
    } catch (IOException e) {
      return abort("git is not installed");
    }
    assertTrue(git.waitFor(1, TimeUnit.MINUTES), "git ends");
    assumeTrue(git.exitValue() <= 1, "this copy has no git history");
    return Files.readString(output);
  }
}
