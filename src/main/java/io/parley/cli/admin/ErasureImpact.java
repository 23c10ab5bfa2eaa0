package io.parley.cli.admin;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What an erasure's result says about copies, views and statements. */
final class ErasureImpact {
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
    // A summary is found through the key's line, which the earlier request may have erased.
    JsonArray remaining = later.json().getAsJsonArray("remaining");
    earlier.objects("remaining").stream()
        .filter(place -> place.flag("summaries") && !remaining.contains(place.json()))
        .forEach(place -> remaining.add(place.json()));
    return addEntries(earlier, later);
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
   * The lines to show.
   *
   * @param mentions whether the request has asked to erase those too
   * @param oneStream whether the request was limited to a stream
   */
  static List<String> warnings(Fields result, boolean mentions, boolean oneStream) {
    List<String> lines = new ArrayList<>();
    for (String other : result.texts("otherCases")) {
      lines.add(
          "warning: entries that have this key in %s case are not erased. If it means the same, repeat this with that spelling"
              .formatted(other));
    }
    if (result.flag("copiesUnknown")) {
      lines.add(
          "warning: the entry had no body any more, or its original had none, so this could not look for its equal copies or for its original at a site");
      lines.add("note: to erase those, erase its key or a copy that still has its body");
    }
    if (result.flag("correctionsUnknown")) {
      lines.add(
          "warning: the archive could not be searched to the end for corrections of the entry. If it has any, erase its key too");
    }
    for (Fields count : result.objects("unbilled")) {
      lines.add(
          "warning: this takes %s from period %s of view %s that no statement has billed"
              .formatted(
                  Units.entries(count.number("entries")),
                  count.text("period"),
                  count.text("view")));
    }
    lines.addAll(ofFigures(result));
    result.objects("remaining").forEach(place -> lines.add("warning: " + remaining(place)));
    if ((!mentions || oneStream) && erasable(result) > 0) {
      lines.add(
          "note: to erase those too, repeat this with --mentions"
              + (oneStream ? " and without --stream" : ""));
    }
    if (result.has("numberReadAs")) {
      lines.add(
          "warning: views read such a number as %1$s, which is another key. If it means the same, repeat this with --key %1$s --mentions"
              .formatted(result.text("numberReadAs")));
    }
    List<String> incomplete = result.texts("incompleteViews");
    if (!incomplete.isEmpty()) {
      lines.add(
          "warning: these views could not be searched completely: "
              + String.join(", ", incomplete));
    }
    return lines;
  }

  /** The warnings about other spellings of a whole number, such as 501.0 for 501. */
  static List<String> ofOtherDecimals(Fields result, String key) {
    if (!result.has("otherDecimals")) {
      return List.of();
    }
    String whole = key.replaceFirst("\\.0+$", "");
    return result.json().getAsJsonArray("otherDecimals").asList().stream()
        .map(JsonElement::getAsInt)
        .map(decimals -> decimals == 0 ? whole : whole + "." + "0".repeat(decimals))
        .map(
            "warning: entries with the key %1$s are not erased. If it means the same, repeat this with --key %1$s"
                ::formatted)
        .toList();
  }

  /** The warnings about figures that the erasure leaves too high. */
  static List<String> ofFigures(Fields result) {
    List<String> lines = new ArrayList<>();
    for (Fields count : result.objects("uncredited")) {
      lines.add(
          "warning: period %s of view %s owes a credit for %s, which no statement can give after the erasure"
              .formatted(
                  count.text("period"),
                  count.text("view"),
                  Units.entries(count.number("entries"))));
    }
    for (Fields count : result.objects("staysInTotals")) {
      lines.add(
          "warning: once period %s of view %s expires, its totals include %s of this erasure again, and say includesErased"
              .formatted(
                  count.text("period"),
                  count.text("view"),
                  Units.entries(count.number("entries"))));
    }
    return lines;
  }

  private static String remaining(Fields place) {
    long count = place.number("count");
    if (place.flag("summaries")) {
      return "view %s keeps the key's text as the value %s in %s of an earlier release, which cannot be erased"
          .formatted(
              place.text("view"),
              place.text("field"),
              Units.number(count) + (count == 1 ? " statement summary" : " statement summaries"));
    }
    return "view %s still has the name as %s in %s%s"
        .formatted(
            place.text("view"),
            place.has("field") ? "the field " + place.text("field") : "its key",
            place.text("in").equals("statements")
                ? Units.number(count) + (count == 1 ? " statement line" : " statement lines")
                : Units.entries(count),
            place.flag("erasable") ? "" : ", where erasure is forbidden");
  }
}
