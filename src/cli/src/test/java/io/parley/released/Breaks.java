package io.parley.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What the newest release offered to programs, and today's build has changed on purpose. */
@NullMarked
public final class Breaks {
  static final Path FILE = Path.of("src/test/resources/released/breaks.txt");

  /** Begins a line with words of the changelog's entry for the breaks below it. */
  static final String ENTRY = "changelog: ";

  private Breaks() {}

  /** Fails unless the list has exactly these differences for the check. */
  public static void assertListed(String check, Collection<String> differences) throws IOException {
    String prefix = check + ": ";
    List<String> found = differences.stream().map(one -> prefix + one).distinct().toList();
    List<String> listed = lines().stream().filter(line -> line.startsWith(prefix)).toList();
    String report =
        section(
                "These break programs for %s. Undo the change, or list it in %s"
                    .formatted(Released.newest(), FILE),
                found,
                listed)
            + section("These are no breaks. Remove them from " + FILE, listed, found);
    assertTrue(report.isEmpty(), report);
  }

  static List<String> lines() throws IOException {
    return Files.readAllLines(FILE).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  private static String section(String heading, List<String> lines, List<String> except) {
    String text =
        lines.stream().filter(line -> !except.contains(line)).collect(Collectors.joining("\n"));
    return text.isEmpty() ? "" : heading + ":\n" + text + "\n";
  }
}
