package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of erasing payloads with {@link Erasures}. The responding node has stored the erasure,
 * which reaches the other nodes as any write does.
 *
 * @param time when it was recorded
 * @param reason as recorded
 * @param entries how many payloads that node has dropped at once
 * @param more whether it drops more in the background
 * @param skippedStreams the streams that forbid erasure, and so keep their entries
 * @param skippedPatterns the patterns that forbid erasure, also in streams that the node lacks
 * @param unbilled by view, how many of the erased entries no statement had billed
 * @param remaining by view, how often entries and statement lines still have the key as the view's
 *     key or as a field's value; see {@link Erasures#allowPartial}
 * @param incompleteViews the views that could not be searched to the end, so that their counts may
 *     be too low
 * @param copiesUnknown whether the entry had no body any more, so that equal entries could not be
 *     recognised and may remain
 * @param correctionsUnknown whether the archive could not be searched to the end for other versions
 *     of the erased events. Unless it is {@code incomplete}, the node does that later. Since 1.2.0
 * @param incomplete whether something was left or could not be searched, so that data may remain
 *     after the erasure has finished. Since 1.2.0
 * @param warnings what remains, and what the erasure does to bills. Since 1.2.0
 * @param warningCodes the stable code of each warning, in the same order. Since 1.2.0
 * @since 1.0.0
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
    boolean copiesUnknown,
    boolean correctionsUnknown,
    boolean incomplete,
    List<String> warnings,
    List<String> warningCodes) {
  /**
   * Copies the collections.
   *
   * @since 1.2.0
   */
  public Erasure {
    skippedStreams = List.copyOf(skippedStreams);
    skippedPatterns = List.copyOf(skippedPatterns);
    unbilled = Map.copyOf(unbilled);
    remaining = Map.copyOf(remaining);
    incompleteViews = List.copyOf(incompleteViews);
    warnings = List.copyOf(warnings);
    warningCodes = List.copyOf(warningCodes);
  }

  /** An erasure without warnings, whose corrections are known. */
  public Erasure(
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
        copiesUnknown,
        false,
        false,
        List.of(),
        List.of());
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
        erasure.isTrue("copiesUnknown"),
        erasure.isTrue("correctionsUnknown"),
        erasure.isTrue("incomplete"),
        erasure.texts("warnings"),
        erasure.texts("warningCodes"));
  }

  private static Map<String, Long> byView(JsonObject erasure, String list, String count) {
    return erasure.objects(list, item -> item).stream()
        .collect(
            Collectors.toMap(item -> item.text("view"), item -> item.number(count), Long::sum));
  }
}
