package io.parley.node.state;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Concurrent changes that gave one definition or user different texts. The texts may hold secrets.
 *
 * @param kept the change that applies
 * @param lost the others, the earliest first
 */
public record DefinitionConflict(String kind, String name, Change kept, List<Change> lost) {
  /** The kind of a user's changes. */
  public static final String USER = "user";

  /** Begins each warning of the status about a conflict. */
  public static final String WARNING = "conflict: ";

  public static final String WARNING_CODE = "definition-conflict";

  private static final int SHOWN = 10;

  /**
   * What one node has made of a definition.
   *
   * @param time in microseconds since the epoch
   * @param json null for a deletion
   */
  public record Change(String node, long time, @Nullable String json) {
    /** It leaves the text out. */
    @Override
    public String toString() {
      return "the %s at %s of %s"
          .formatted(
              json == null ? "deletion" : "change",
              node,
              Instant.EPOCH.plus(time, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS));
    }
  }

  /** The time of the earliest of the changes. */
  public long since() {
    return Math.min(kept.time(), lost.get(0).time());
  }

  /**
   * Says which changes have lost, and what they had.
   *
   * @param differences compares a lost text with the kept one, which is null after a deletion
   */
  public String describe(BiFunction<String, @Nullable String, List<String>> differences) {
    return lost.stream()
        .map(
            one -> {
              String json = one.json();
              List<String> all = json == null ? List.of() : differences.apply(json, kept.json());
              return "%s lost to %s%s".formatted(one, kept, details(all));
            })
        .collect(Collectors.joining(", and "));
  }

  private static String details(List<String> all) {
    if (all.isEmpty()) {
      return "";
    }
    return " (%s%s)"
        .formatted(
            String.join("; ", all.subList(0, Math.min(all.size(), SHOWN))),
            all.size() > SHOWN ? "; and %d more".formatted(all.size() - SHOWN) : "");
  }
}
