package io.parley.json;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Describes in words how two versions of a JSON definition differ, for warnings about a change. */
public final class Differences {
  private static final int SHOWN_CHARS = 200;

  private Differences() {}

  /** Reads a stored definition. */
  public static JsonObject read(String json) {
    try (JsonReader reader = JsonTree.PROVIDER.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }

  /**
   * One clause for each member that differs, such as {@code webhook.batch changes from 1 to 5}.
   *
   * @param after null after a deletion; the clauses then say what there was
   * @param shown leaves the secrets out of a definition. Of those, a clause says only that they
   *     differ
   */
  public static List<String> between(
      JsonObject before, @Nullable JsonObject after, UnaryOperator<JsonObject> shown) {
    Map<String, String> shownBefore = places(shown.apply(before));
    List<String> clauses = new ArrayList<>();
    if (after == null) {
      shownBefore.forEach((place, text) -> clauses.add(place + " was " + cut(text)));
      return clauses;
    }
    Map<String, String> shownAfter = places(shown.apply(after));
    Map<String, String> old = places(before);
    Map<String, String> next = places(after);
    TreeSet<String> all = new TreeSet<>(old.keySet());
    all.addAll(next.keySet());
    for (String place : all) {
      if (!Objects.equals(old.get(place), next.get(place))) {
        String from = shownBefore.getOrDefault(place, "none");
        String to = shownAfter.getOrDefault(place, "none");
        clauses.add(
            from.equals(to)
                ? place + " changes"
                : "%s changes from %s to %s".formatted(place, cut(from), cut(to)));
      }
    }
    return clauses;
  }

  /**
   * Flattens nested objects into the JSON of each value, by a dotted path such as {@code
   * webhook.batch}.
   */
  private static Map<String, String> places(JsonObject json) {
    Map<String, String> places = new TreeMap<>();
    for (Map.Entry<String, JsonValue> member : json.entrySet()) {
      if (member.getValue() instanceof JsonObject inner) {
        places(inner).forEach((place, text) -> places.put(member.getKey() + "." + place, text));
      } else {
        places.put(member.getKey(), member.getValue().toString());
      }
    }
    return places;
  }

  private static String cut(String text) {
    return text.codePointCount(0, text.length()) <= SHOWN_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS)) + "…";
  }

  /** A definition without some of its members. */
  public static JsonObject without(JsonObject json, List<String> members) {
    var rest = JsonTree.PROVIDER.createObjectBuilder(json);
    members.forEach(rest::remove);
    return rest.build();
  }
}
