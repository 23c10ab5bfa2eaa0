package io.parley.bench.metering;

import io.parley.it.upgrade.ReleasedWar;
import io.parley.released.Released;
import io.parley.run.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The system properties under {@code parley.bench}.
 *
 * @param other a WAR or the newest release's commit; empty if there is none
 * @param close whether to close the month
 * @param kill whether to kill a node while it upgrades
 * @param backup whether to measure only a continuous backup and its restore
 */
public record Options(
    int events,
    List<Database> databases,
    int nodes,
    String other,
    boolean close,
    boolean kill,
    boolean backup) {
  public static Options read() {
    int events = Integer.parseInt(get("events", "1000000"));
    if (events < 1 || events % UsageEvents.BATCH != 0) {
      throw invalid("events", events, "a positive multiple of " + UsageEvents.BATCH);
    }
    return new Options(
        events,
        Arrays.stream(get("databases", "h2,postgresql").split(",", -1))
            .map(Options::database)
            .toList(),
        Integer.parseInt(get("nodes", "1")),
        get("other", ""),
        Boolean.parseBoolean(get("close", "false")),
        Boolean.parseBoolean(get("kill", "false")),
        Boolean.parseBoolean(get("backup", "false")));
  }

  public static String get(String name, String otherwise) {
    return System.getProperty("parley.bench." + name, otherwise);
  }

  private static Database database(String name) {
    return switch (name.strip().toLowerCase(Locale.ROOT)) {
      case "h2" -> Database.H2;
      case "postgres", "postgresql" -> Database.POSTGRESQL;
      default -> throw invalid("databases", name, "h2 or postgresql");
    };
  }

  /**
   * Returns a WAR by its path, or the newest release's by its commit. That one is built if
   * necessary.
   */
  public static Path war(String name) throws IOException, InterruptedException {
    if (Released.newest().commit().equals(name)) {
      return ReleasedWar.of(Released.newest());
    }
    if (!Files.isRegularFile(Path.of(name))) {
      throw invalid("other", name, "a WAR, or " + Released.newest());
    }
    return Path.of(name);
  }

  static IllegalArgumentException invalid(String name, Object got, String want) {
    return new IllegalArgumentException(
        "parley.bench.%s: got %s, want %s".formatted(name, got, want));
  }
}
