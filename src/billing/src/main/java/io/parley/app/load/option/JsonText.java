package io.parley.app.load.option;

import io.parley.json.JsonLibrary;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the JSON of entries and reports, and reads the JSON of responses. */
public final class JsonText {
  private static final JsonBuilderFactory BUILDERS =
      JsonLibrary.PROVIDER.createBuilderFactory(Map.of());
  private static final int SHOWN_CHARS = 60;

  private JsonText() {}

  /**
   * A JSON string. Stored hashes and entries depend on exactly these escapes, so no server's
   * library may choose them.
   */
  public static String quote(String text) {
    StringBuilder json = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      // The two strings are parallel: each character of the first is escaped by the letter at the
      // same index in the second.
      int named = "\"\\\t\b\n\r\f".indexOf(next);
      if (named >= 0) {
        json.append('\\').append("\"\\tbnrf".charAt(named));
      } else if (next < ' ' || next == 0x2028 || next == 0x2029) {
        json.append("\\u%04x".formatted((int) next));
      } else {
        json.append(next);
      }
    }
    return json.append('"').toString();
  }

  /** A table's record as an entry's payload. */
  public static String record(Map<String, String> cells) {
    StringJoiner json = new StringJoiner(",", "{", "}");
    cells.forEach((name, cell) -> json.add(quote(name) + ":" + quote(cell)));
    return json.toString();
  }

  /** A value in a message, in quotes. */
  public static String shown(String value) {
    return quote(cut(value));
  }

  /** Several values in a message. */
  public static String listed(Stream<String> values) {
    return String.join(", ", values.map(JsonText::shown).toList());
  }

  /** Shortens a text for a message. */
  public static String cut(String text) {
    return text.length() > SHOWN_CHARS ? text.substring(0, SHOWN_CHARS) + "..." : text;
  }

  public static JsonObjectBuilder builder() {
    return BUILDERS.createObjectBuilder();
  }

  /** The object with these names and values, in turn. A member that is null is left out. */
  public static JsonObject object(@Nullable Object... pairs) {
    JsonObjectBuilder json = builder();
    for (int i = 0; i < pairs.length; i += 2) {
      if (pairs[i + 1] != null) {
        json.add(String.valueOf(pairs[i]), value(pairs[i + 1]));
      }
    }
    return json.build();
  }

  /** The members of all these objects. Of those with one name, the last counts. */
  public static JsonObject merged(JsonObject... objects) {
    JsonObjectBuilder json = builder();
    Stream.of(objects).forEach(object -> object.forEach(json::add));
    return json.build();
  }

  public static JsonObject parse(String object) {
    try (JsonReader reader = JsonLibrary.PROVIDER.createReader(new StringReader(object))) {
      return reader.readObject();
    }
  }

  public static JsonArray array(Collection<?> items) {
    JsonArrayBuilder json = BUILDERS.createArrayBuilder();
    items.forEach(item -> json.add(value(item)));
    return json.build();
  }

  static JsonValue value(@Nullable Object value) {
    return switch (value) {
      case JsonValue json -> json;
      case Boolean flag -> flag ? JsonValue.TRUE : JsonValue.FALSE;
      case Number number -> JsonLibrary.PROVIDER.createValue(number.longValue());
      case Collection<?> items -> array(items);
      case null -> JsonValue.NULL;
      default -> JsonLibrary.PROVIDER.createValue(value.toString());
    };
  }

  /** Also reads a number in a string. It is 0 if the member is absent. */
  public static long number(JsonObject json, String name) {
    if (json.get(name) instanceof JsonString text) {
      return Long.parseLong(text.getString());
    }
    return json.get(name) instanceof JsonNumber number ? number.longValue() : 0;
  }

  public static JsonObject member(JsonObject json, String name) {
    return json.get(name) instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
  }

  public static List<JsonObject> objects(JsonObject json, String name) {
    return json.get(name) instanceof JsonArray items
        ? items.getValuesAs(JsonObject.class)
        : List.of();
  }

  public static List<String> texts(JsonObject json, String name) {
    return json.get(name) instanceof JsonArray items
        ? items.getValuesAs(JsonString::getString)
        : List.of();
  }
}
