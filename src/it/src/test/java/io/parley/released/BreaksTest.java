package io.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BreaksTest {
  private static final Path CHANGELOG = Path.of("src/docs/reference/changelog.md");

  @Test
  void theChangelogsFirstReleaseHasAnEntryForEachBreak() throws IOException {
    List<String> lines = Breaks.lines();
    assertTrue(lines.isEmpty() || lines.get(0).startsWith(Breaks.ENTRY), "a break has no entry");
    String release = Files.readString(CHANGELOG).split("(?m)^## ", -1)[1].replaceAll("\\s+", " ");

    assertEquals(
        List.of(),
        lines.stream()
            .filter(line -> line.startsWith(Breaks.ENTRY))
            .map(line -> line.substring(Breaks.ENTRY.length()))
            .filter(words -> words.isBlank() || !release.contains(words))
            .toList(),
        "words of " + Breaks.FILE + " that are not under the first release of " + CHANGELOG);
  }

  @Test
  void anUnlistedBreakFailsWithTheLineToAdd() {
    AssertionError failure =
        assertThrows(AssertionError.class, () -> Breaks.assertListed("any.txt", List.of("a line")));

    assertTrue(String.valueOf(failure.getMessage()).contains("\nany.txt: a line\n"));
  }
}
