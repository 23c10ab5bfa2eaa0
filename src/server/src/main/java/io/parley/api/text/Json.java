package io.parley.api.text;

import io.parley.json.JsonLibrary;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Function;

/**
 * Builds JSON field by field, so every server sends the same bytes regardless of its object
 * binding.
 */
public final class Json {
  public static final JsonProvider PROVIDER = JsonLibrary.PROVIDER;

  private Json() {}

  public static JsonObjectBuilder object() {
    return PROVIDER.createObjectBuilder();
  }

  public static JsonArrayBuilder array() {
    return PROVIDER.createArrayBuilder();
  }

  /** An array with one object for each item. */
  public static <T> JsonArrayBuilder array(
      Collection<T> items, Function<T, JsonObjectBuilder> json) {
    JsonArrayBuilder array = array();
    items.forEach(item -> array.add(json.apply(item)));
    return array;
  }

  public static JsonArrayBuilder strings(Collection<String> strings) {
    return PROVIDER.createArrayBuilder(strings);
  }

  /** How the API spells a constant. */
  public static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** The value in UTF-8. A lone surrogate, which UTF-8 cannot hold, is written as an escape. */
  public static byte[] bytes(JsonValue value) {
    String text = value.toString();
    return StrictText.encode(text, StandardCharsets.UTF_8)
        .orElseGet(() -> escapeLoneSurrogates(text).getBytes(StandardCharsets.UTF_8));
  }

  public static byte[] bytes(JsonObjectBuilder builder) {
    return bytes(builder.build());
  }

  private static String escapeLoneSurrogates(String text) {
    StringBuilder escaped = new StringBuilder(text.length() + 16);
    for (int i = 0; i < text.length(); ) {
      int point = text.codePointAt(i);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        escaped.append("\\u%04x".formatted(point));
      } else {
        escaped.appendCodePoint(point);
      }
      i += Character.charCount(point);
    }
    return escaped.toString();
  }
}
