package io.parley.api.text;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.nio.charset.StandardCharsets;

/**
 * Builds JSON field by field, so every server sends the same bytes regardless of its object
 * binding.
 */
public final class Json {
  /** Cached, because looking up the provider scans the class path. */
  public static final JsonProvider PROVIDER = JsonProvider.provider();

  private Json() {}

  public static JsonObjectBuilder object() {
    return PROVIDER.createObjectBuilder();
  }

  public static JsonArrayBuilder array() {
    return PROVIDER.createArrayBuilder();
  }

  /** The value in UTF-8. A lone surrogate, which UTF-8 cannot hold, is written as an escape. */
  public static byte[] bytes(JsonValue value) {
    String text = value.toString();
    return StrictText.encode(text, StandardCharsets.UTF_8)
        .orElseGet(() -> escapeLoneSurrogates(text).getBytes(StandardCharsets.UTF_8));
  }

  public static byte[] bytes(JsonObjectBuilder builder) {
    JsonObject object = builder.build();
    return bytes(object);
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
