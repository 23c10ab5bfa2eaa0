package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.text.JsonString;
import io.parley.api.text.JsonText;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.math.BigDecimal;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One spelling for all JSON texts with the same meaning. Stored fingerprints depend on it, so it
 * must not change. It checks the rules of {@link JsonText} as it reads, which saves a pass.
 */
final class CanonicalJson {
  /** Longer numbers are compared as text, because normalising them is slow or overflows. */
  private static final Pattern SHORT_NUMBER =
      Pattern.compile("[-.0-9]{1,100}([eE][+-]?[0-9]{1,8})?");

  private CanonicalJson() {}

  /** Empty if the text is not valid. */
  static Optional<String> of(String json) {
    try (JsonParser parser = JsonText.parser(json)) {
      String canonical = read(parser, parser.next(), 0);
      return parser.hasNext() ? Optional.empty() : Optional.of(canonical);
    } catch (JsonException | NoSuchElementException e) {
      return Optional.empty();
    }
  }

  /**
   * Reads the value that has just begun.
   *
   * @param depth the number of objects and arrays around it
   * @throws JsonException if it is not valid
   */
  static String read(JsonParser parser, JsonParser.Event start, int depth) {
    return switch (start) {
      case START_OBJECT -> readObject(parser, deeper(depth));
      case START_ARRAY -> readArray(parser, deeper(depth));
      case VALUE_STRING -> quoted(parser.getString());
      case VALUE_NUMBER -> number(parser.getString());
      case VALUE_TRUE -> "true";
      case VALUE_FALSE -> "false";
      case VALUE_NULL -> "null";
      default -> throw new JsonException("no value");
    };
  }

  private static int deeper(int depth) {
    if (depth == JsonText.MAX_DEPTH) {
      throw new JsonException("nested too deeply");
    }
    return depth + 1;
  }

  private static String readObject(JsonParser parser, int depth) {
    SortedMap<String, String> members = new TreeMap<>();
    while (parser.next() == JsonParser.Event.KEY_NAME) {
      if (members.put(parser.getString(), read(parser, parser.next(), depth)) != null) {
        throw new JsonException("a name occurs twice");
      }
    }
    StringBuilder out = new StringBuilder(128).append('{');
    members.forEach((name, json) -> appendName(out, name).append(json));
    return out.append('}').toString();
  }

  private static String readArray(JsonParser parser, int depth) {
    StringBuilder out = new StringBuilder().append('[');
    for (var next = parser.next(); next != JsonParser.Event.END_ARRAY; next = parser.next()) {
      out.append(out.length() > 1 ? "," : "").append(read(parser, next, depth));
    }
    return out.append(']').toString();
  }

  /**
   * Gives equal numbers one spelling, so that 1.50 and 15e-1 both become 1.5, and 100 becomes 1E+2.
   * An integer that does not end in 0 already has that form, and needs no parsing.
   */
  static String number(String text) {
    boolean integer = text.indexOf('.') < 0 && text.indexOf('e') < 0 && text.indexOf('E') < 0;
    return (integer && !text.endsWith("0")) || !SHORT_NUMBER.matcher(text).matches()
        ? text
        : new BigDecimal(text).stripTrailingZeros().toString();
  }

  /** An object whose values are strings. */
  static String ofStrings(SortedMap<String, String> members) {
    StringBuilder out = new StringBuilder(256).append('{');
    members.forEach((name, text) -> appendQuoted(appendName(out, name), text));
    return out.append('}').toString();
  }

  private static StringBuilder appendName(StringBuilder object, String name) {
    return appendQuoted(object.length() > 1 ? object.append(',') : object, name).append(':');
  }

  static String quoted(String text) {
    return appendQuoted(new StringBuilder(text.length() + 2), text).toString();
  }

  private static StringBuilder appendQuoted(StringBuilder out, String text) {
    return JsonString.isPlain(text)
        ? out.append('"').append(text).append('"')
        : out.append(new String(JsonString.of(text), UTF_8));
  }
}
