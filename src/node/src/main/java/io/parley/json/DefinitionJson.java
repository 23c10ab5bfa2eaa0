package io.parley.json;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Helps to read the JSON with which a user defines something, such as a view or a sink. Numbers are
 * strings, as in {@link JsonTree}. Each error is an {@link InvalidInputException} that names the
 * field.
 */
public final class DefinitionJson {
  private static final int MAX_STREAMS = 32;

  private DefinitionJson() {}

  public static Map<String, @Nullable Object> parse(String json, List<String> known) {
    return only("", parse(json), known);
  }

  public static Map<String, @Nullable Object> parse(String json) {
    try {
      return members("definition", JsonTree.parse(json), Integer.MAX_VALUE);
    } catch (UnreadableException e) {
      throw new InvalidInputException("definition: " + e.getMessage(), e);
    }
  }

  /** Refuses other members than the known ones. */
  public static Map<String, @Nullable Object> only(
      String prefix, Map<String, @Nullable Object> all, List<String> known) {
    for (String name : all.keySet()) {
      if (!known.contains(name)) {
        throw new InvalidInputException(
            "field %s: unknown, want only %s".formatted(JsonTree.shown(prefix + name), known));
      }
    }
    return all;
  }

  public static JsonObjectBuilder object() {
    return JsonTree.PROVIDER.createObjectBuilder();
  }

  public static JsonArrayBuilder strings(List<String> texts) {
    return JsonTree.PROVIDER.createArrayBuilder(texts);
  }

  public static List<StreamPattern> streams(@Nullable Object value) {
    List<StreamPattern> patterns = new ArrayList<>();
    for (String text : texts("streams", value, MAX_STREAMS, "names or patterns")) {
      try {
        patterns.add(new StreamPattern(text));
      } catch (InvalidInputException e) {
        throw new InvalidInputException("streams: " + e.getMessage().replace("stream: ", ""), e);
      }
    }
    return List.copyOf(patterns);
  }

  /** An absent object counts as an empty one. */
  public static Map<String, @Nullable Object> members(
      String field, @Nullable Object value, int max) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> object) {
      object.forEach((name, member) -> members.put(String.valueOf(name), member));
    } else if (value != null) {
      throw wrong(field, value, "an object");
    }
    if (members.size() > max) {
      throw new InvalidInputException(
          "%s: got %d, want at most %d".formatted(field, members.size(), max));
    }
    return members;
  }

  /** A single value counts as an array of one. */
  public static List<String> texts(String field, @Nullable Object value, int max, String what) {
    List<?> items = value instanceof List<?> array ? array : Collections.singletonList(value);
    if (items.isEmpty() || items.size() > max) {
      throw new InvalidInputException(
          "%s: got %d %s, want 1 to %d".formatted(field, items.size(), what, max));
    }
    for (Object item : items) {
      if (!JsonTree.isScalar(item)) {
        throw wrong(field, item, "an array of " + what);
      }
    }
    return items.stream().map(String::valueOf).distinct().toList();
  }

  public static InvalidInputException wrong(String field, @Nullable Object got, String want) {
    return new InvalidInputException(
        "%s: got %s, want %s".formatted(field, JsonTree.shown(got), want));
  }
}
