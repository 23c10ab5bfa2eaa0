package io.parley.client;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An erasure that a node has stored. It reaches the others as any write does.
 *
 * @param time when it was recorded
 * @param reason as recorded
 * @param entries how many payloads that node has dropped at once
 * @param more whether it drops more in the background
 * @param skippedStreams the streams that forbid erasure, and so keep their entries
 * @param skippedPatterns the patterns that forbid erasure, also in streams that the node lacks
 * @param unbilled by view, how many of the erased entries no statement had billed
 * @param remaining by view, how often entries and statement lines still have the key as the view's
 *     key or as a field's value; see {@link Erasures#withMentions}
 * @param incompleteViews the views that could not be searched to the end, so that their counts may
 *     be too low
 * @param copiesUnknown whether the entry had no body any more, so that equal entries could not be
 *     recognised and may remain
 */
public record Erasure(
    Instant time,
    String reason,
    long entries,
    boolean more,
    List<String> skippedStreams,
    List<String> skippedPatterns,
    Map<String, Long> unbilled,
    Map<String, Long> remaining,
    List<String> incompleteViews,
    boolean copiesUnknown) {
  /** Copies the collections. */
  public Erasure {
    skippedStreams = List.copyOf(skippedStreams);
    skippedPatterns = List.copyOf(skippedPatterns);
    unbilled = Map.copyOf(unbilled);
    remaining = Map.copyOf(remaining);
    incompleteViews = List.copyOf(incompleteViews);
  }

  /** An erasure whose copies are known. */
  public Erasure(
      Instant time,
      String reason,
      long entries,
      boolean more,
      List<String> skippedStreams,
      List<String> skippedPatterns,
      Map<String, Long> unbilled,
      Map<String, Long> remaining,
      List<String> incompleteViews) {
    this(
        time,
        reason,
        entries,
        more,
        skippedStreams,
        skippedPatterns,
        unbilled,
        remaining,
        incompleteViews,
        false);
  }

  /** An erasure that concerns no view. */
  public Erasure(
      Instant time,
      String reason,
      long entries,
      boolean more,
      List<String> skippedStreams,
      List<String> skippedPatterns) {
    this(
        time,
        reason,
        entries,
        more,
        skippedStreams,
        skippedPatterns,
        Map.of(),
        Map.of(),
        List.of());
  }

  /** An erasure that has skipped no pattern. */
  public Erasure(
      Instant time, String reason, long entries, boolean more, List<String> skippedStreams) {
    this(time, reason, entries, more, skippedStreams, List.of());
  }

  static Erasure of(JsonObject erasure) {
    return new Erasure(
        Instant.parse(erasure.text("time")),
        erasure.text("reason"),
        erasure.number("entries"),
        erasure.isTrue("more"),
        erasure.items("skippedStreams").stream().map(Json::text).toList(),
        erasure.items("skippedPatterns").stream().map(Json::text).toList(),
        byView(erasure, "unbilled", "entries"),
        byView(erasure, "remaining", "count"),
        erasure.texts("incompleteViews"),
        erasure.isTrue("copiesUnknown"));
  }

  private static Map<String, Long> byView(JsonObject erasure, String list, String count) {
    return erasure.objects(list, item -> item).stream()
        .collect(
            Collectors.toMap(item -> item.text("view"), item -> item.number(count), Long::sum));
  }

  /** Adds what an earlier request for the same key has erased. */
  Erasure plus(Erasure earlier) {
    Map<String, Long> both = new HashMap<>(unbilled);
    earlier.unbilled.forEach((view, count) -> both.merge(view, count, Long::sum));
    return new Erasure(
        time,
        reason,
        entries + earlier.entries,
        more || earlier.more,
        skippedStreams,
        skippedPatterns,
        both,
        remaining,
        incompleteViews);
  }
}
