package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.MediaTypes;
import io.parley.api.text.Json;
import io.parley.api.text.JsonString;
import io.parley.api.text.Rfc3339;
import io.parley.merkle.Hash;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A hash of an event's meaning, equal for all its modes and spellings. Entries store it, so a
 * change here would turn repeats into conflicts.
 */
final class EventFingerprint {
  /** Longer numbers are compared as text, because normalising them is slow or overflows. */
  private static final Pattern SHORT_NUMBER =
      Pattern.compile("[-.0-9]{1,100}([eE][+-]?[0-9]{1,8})?");

  private EventFingerprint() {}

  static Hash of(Map<String, String> attributes, EventData data) {
    SortedMap<String, String> members = new TreeMap<>(attributes);
    members.computeIfPresent(
        ContextAttributes.TIME, (name, time) -> Rfc3339.parse(time).orElseThrow().toString());
    members.compute(
        ContextAttributes.CONTENT_TYPE,
        (name, type) -> type == null ? MediaTypes.JSON : mediaType(type));
    members.replaceAll((name, value) -> quoted(value));
    String content =
        switch (data.form()) {
          case JSON -> "json " + canonical(data.value());
          case TEXT -> "text " + quoted(data.value());
          case BASE64 -> "base64 " + data.value();
        };
    return Hash.sha256(object(members).getBytes(UTF_8), content.getBytes(UTF_8));
  }

  /** Without the charset: text is compared decoded, and HTTP clients add one on their own. */
  private static String mediaType(String type) {
    SortedMap<String, String> parameters = new TreeMap<>(MediaTypes.parameters(type));
    parameters.remove("charset");
    parameters.replaceAll((name, value) -> quoted(value));
    return MediaTypes.essence(type) + (parameters.isEmpty() ? "" : object(parameters));
  }

  private static String canonical(String json) {
    try (JsonParser parser = Json.PROVIDER.createParser(new StringReader(json))) {
      return canonical(parser, parser.next());
    }
  }

  /** Validation has limited the depth. */
  private static String canonical(JsonParser parser, JsonParser.Event start) {
    return switch (start) {
      case START_OBJECT -> {
        SortedMap<String, String> members = new TreeMap<>();
        while (parser.next() == JsonParser.Event.KEY_NAME) {
          members.put(parser.getString(), canonical(parser, parser.next()));
        }
        yield object(members);
      }
      case START_ARRAY -> {
        StringJoiner items = new StringJoiner(",", "[", "]");
        for (var next = parser.next(); next != JsonParser.Event.END_ARRAY; next = parser.next()) {
          items.add(canonical(parser, next));
        }
        yield items.toString();
      }
      case VALUE_STRING -> quoted(parser.getString());
      case VALUE_NUMBER -> number(parser.getString());
      default -> parser.getValue().toString();
    };
  }

  private static String number(String text) {
    return SHORT_NUMBER.matcher(text).matches()
        ? new BigDecimal(text).stripTrailingZeros().toString()
        : text;
  }

  private static String object(SortedMap<String, String> members) {
    StringJoiner object = new StringJoiner(",", "{", "}");
    members.forEach((name, json) -> object.add(quoted(name) + ":" + json));
    return object.toString();
  }

  private static String quoted(String text) {
    return new String(JsonString.of(text), UTF_8);
  }
}
