package io.parley.released;

import static org.junit.jupiter.api.Assertions.assertFalse;

import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * What today's build offers to programs, one fact on each line. A release's file has the lines that
 * the same test saw in that release. They must all be seen again, except for the listed {@link
 * Breaks}. Further lines are additions.
 */
@NullMarked
public final class Observations {
  /** A run at a released commit leaves that release's files here. */
  private static final Path SAVED = Path.of("target/released");

  /** Objects whose keys depend on what happened before, or on how the server is set up. */
  private static final Set<String> VARYING = Set.of("refusedByReason", "settings");

  private final Set<String> lines = new TreeSet<>();

  public void add(String line) {
    lines.add(line.strip());
  }

  /** Adds the path and type of each field. Values are left out, because they differ by run. */
  public void fields(String name, JsonValue value) {
    switch (value.getValueType()) {
      case OBJECT -> {
        add(name + " object");
        value
            .asJsonObject()
            .forEach(
                (key, field) ->
                    fields(
                        name + "." + key,
                        VARYING.contains(key) ? JsonValue.EMPTY_JSON_ARRAY : field));
      }
      case ARRAY -> {
        add(name + " array");
        value.asJsonArray().stream()
            .filter(item -> item.getValueType() == JsonValue.ValueType.OBJECT)
            .forEach(item -> fields(name + "[]", item));
      }
      case STRING -> add(name + " string");
      case NUMBER -> add(name + " number");
      case TRUE, FALSE -> add(name + " boolean");
      case NULL -> {}
    }
  }

  /** Saves the lines under this name, and fails unless they include those of the newest release. */
  public void assertCover(String file) throws IOException {
    Files.write(Files.createDirectories(SAVED).resolve(file), lines);
    List<String> released = Files.readAllLines(Released.newest().file(file));
    assertFalse(released.isEmpty(), file);
    Breaks.assertListed(file, released.stream().filter(line -> !lines.contains(line)).toList());
  }
}
