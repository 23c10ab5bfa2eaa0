package io.parley.app.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loads the exports of a simulated shop into a node in memory, between corrections, erasures,
 * undos, crashes and restores. After each load, the rows that count are those of the {@link
 * Verdict}, or the load has changed nothing. No warning makes up for a wrong total.
 */
@NullMarked
class LoadSimulationTest {
  private final Map<String, Integer> reached = new ConcurrentSkipListMap<>();

  @Test
  void theTotalIsRightOrNothingIsStored(TestInfo test, @TempDir Path folder) {
    Seeds seeds = Seeds.of(test, Math.max(20, Trials.of(200)));
    try {
      seeds.run(
          seed ->
              new LoadRun(seed, subfolder(folder), event -> reached.merge(event, 1, Integer::sum))
                  .run());
    } finally {
      reached.forEach((event, count) -> System.out.printf("Reached %6d  %s%n", count, event));
    }
    Set<String> wanted =
        Set.of(
            "answer",
            "broken file",
            "correction",
            "crash",
            "erasure",
            "pipe",
            "plain load",
            "repeat",
            "restore",
            "undo");
    assertTrue(!seeds.areFixed() || reached.keySet().containsAll(wanted), reached::toString);
  }

  private static Path subfolder(Path folder) {
    try {
      return Files.createTempDirectory(folder, "seed");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
