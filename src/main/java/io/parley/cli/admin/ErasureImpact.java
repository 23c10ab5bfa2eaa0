package io.parley.cli.admin;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.parley.cli.remote.Fields;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the node's response to an erasure or its dry run, which says what that does to views and
 * statements, and where the key is still held. An erasure may take several requests, whose
 * responses {@link #sum} merges.
 */
final class ErasureImpact {
  /** The codes of the warnings that an erasure leaves a bill or a total too high. */
  private static final Set<String> TOO_HIGH =
      Set.of("erasure-loses-credit", "erasure-stays-in-totals");

  /** These warnings are about what one request has erased, so a later one does not repeat them. */
  private static final Set<String> OF_ONE_REQUEST =
      Set.of("erasure-takes-unbilled", "erasure-loses-credit", "erasure-stays-in-totals");

  /** A later request gives these again if they still apply. */
  private static final Set<String> SUPERSEDED =
      Set.of("erasure-leaves-mentions", "erasure-mentions-unknown");

  private ErasureImpact() {}

  /** How often the key is still held in places that allow erasure. */
  static long erasable(Fields result) {
    return result.objects("remaining").stream()
        .filter(place -> place.flag("erasable"))
        .mapToLong(place -> place.number("count"))
        .sum();
  }

  /** Adds what an earlier request has erased to the result of a later one. */
  static Fields sum(Fields earlier, Fields later) {
    List.of("unbilled", "uncredited", "staysInTotals")
        .forEach(member -> sumPeriods(member, earlier, later));
    // The node finds a summary that holds the key through the key's line. The earlier request may
    // have erased that line, so the later one cannot report the summary again.
    JsonArray remaining = later.json().getAsJsonArray("remaining");
    earlier.objects("remaining").stream()
        .filter(place -> place.flag("summaries") && !remaining.contains(place.json()))
        .forEach(place -> remaining.add(place.json()));
    sumWarnings(earlier, later);
    return addEntries(earlier, later);
  }

  private static void sumWarnings(Fields earlier, Fields later) {
    JsonArray messages = new JsonArray();
    JsonArray codes = new JsonArray();
    for (Fields result : List.of(earlier, later)) {
      List<String> texts = result.texts("warnings");
      for (int i = 0; i < texts.size(); i++) {
        String code = result.texts("warningCodes").get(i);
        // That the later request found nothing is no news, because the earlier one did the work. An
        // earlier warning in SUPERSEDED is dropped, because the later response has it if it still
        // holds.
        boolean outdated =
            result.equals(later) ? code.equals("erasure-found-nothing") : SUPERSEDED.contains(code);
        if (!outdated
            && (OF_ONE_REQUEST.contains(code)
                || !messages.contains(new JsonPrimitive(texts.get(i))))) {
          messages.add(texts.get(i));
          codes.add(code);
        }
      }
    }
    later.json().add("warnings", messages);
    later.json().add("warningCodes", codes);
    if (codes.contains(new JsonPrimitive("erasure-site-versions-unknown"))) {
      later.json().addProperty("incomplete", true);
    }
  }

  private static void sumPeriods(String member, Fields earlier, Fields later) {
    Map<String, Fields> periods = new TreeMap<>();
    for (Fields result : List.of(earlier, later)) {
      for (Fields count : result.objects(member)) {
        periods.merge(
            count.text("view") + " " + count.text("period"), count, ErasureImpact::addEntries);
      }
    }
    JsonArray sums = new JsonArray();
    periods.values().forEach(count -> sums.add(count.json()));
    later.json().add(member, sums);
  }

  private static Fields addEntries(Fields from, Fields to) {
    to.json().addProperty("entries", from.number("entries") + to.number("entries"));
    return to;
  }

  /**
   * Returns the node's warnings. A response never quotes the key, so the warning about other
   * spellings of a numeric key, such as 501.0 for 501, is worded here from their numbers of
   * decimals.
   */
  static List<String> warnings(Fields result, @Nullable String key) {
    List<String> given = withCode(result, code -> !code.equals("erasure-other-decimals"));
    return Stream.concat(given.stream(), otherDecimals(result, key)).toList();
  }

  private static Stream<String> otherDecimals(Fields result, @Nullable String key) {
    if (key == null || !result.has("otherDecimals")) {
      return Stream.empty();
    }
    String whole = key.replaceFirst("\\.0+$", "");
    return result.json().getAsJsonArray("otherDecimals").asList().stream()
        .map(JsonElement::getAsInt)
        .map(decimals -> decimals == 0 ? whole : whole + "." + "0".repeat(decimals))
        .map(
            "entries with the key %1$s are not erased. If it means the same, repeat this with --key %1$s"
                ::formatted);
  }

  /** The warnings about figures that the erasure leaves too high. */
  static List<String> ofFigures(Fields result) {
    return withCode(result, TOO_HIGH::contains);
  }

  private static List<String> withCode(Fields result, Predicate<String> wanted) {
    List<String> codes = result.texts("warningCodes");
    return IntStream.range(0, codes.size())
        .filter(i -> wanted.test(codes.get(i)))
        .mapToObj(result.texts("warnings")::get)
        .toList();
  }
}
