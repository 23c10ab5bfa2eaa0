package io.parley.json;

import jakarta.json.JsonException;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON into maps, lists, strings, booleans and null. A number stays the string that was
 * written, so no server's parser rounds it or refuses it.
 */
public final class JsonTree {
  public static final JsonProvider PROVIDER = JsonLibrary.PROVIDER;

  private static final JsonParserFactory PARSERS = PROVIDER.createParserFactory(Map.of());
  private static final int MAX_DEPTH = 128;
  private static final int SHOWN_CHARS = 60;

  private JsonTree() {}

  public static @Nullable Object parse(String text) throws UnreadableException {
    return parse(text, Selection.ALL);
  }

  /** Checks the whole text, but values outside the selection may come back as null. */
  public static @Nullable Object parse(String text, Selection wanted) throws UnreadableException {
    return parse(text, wanted, written -> written);
  }

  /**
   * As {@link #parse(String, Selection)}, with a function that may make a {@link Numeral} of each
   * number.
   */
  public static @Nullable Object parse(
      String text, Selection wanted, Function<String, Object> numbers) throws UnreadableException {
    try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
      Object value = value(parser, parser.next(), 0, wanted, numbers);
      if (!parser.hasNext()) {
        return value;
      }
    } catch (JsonException | NoSuchElementException e) {
      // The parser's message differs between servers.
    }
    throw new UnreadableException("got text that is not JSON, want one JSON value");
  }

  private static @Nullable Object value(
      JsonParser parser,
      JsonParser.Event event,
      int depth,
      Selection wanted,
      Function<String, Object> numbers)
      throws UnreadableException {
    if (depth > MAX_DEPTH) {
      throw new UnreadableException("got more than " + MAX_DEPTH + " levels of JSON, want fewer");
    }
    return switch (event) {
      case START_OBJECT -> object(parser, depth + 1, wanted, numbers);
      case START_ARRAY -> array(parser, depth + 1, wanted, numbers);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case VALUE_NUMBER -> wanted.isEmpty() ? null : numbers.apply(parser.getString());
      default -> wanted.isEmpty() ? null : parser.getString();
    };
  }

  private static Map<String, @Nullable Object> object(
      JsonParser parser, int depth, Selection wanted, Function<String, Object> numbers)
      throws UnreadableException {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    while (parser.next() == JsonParser.Event.KEY_NAME) {
      String name = parser.getString();
      if (members.containsKey(name)) {
        throw new UnreadableException("got the name " + shown(name) + " twice, want each once");
      }
      members.put(name, value(parser, parser.next(), depth, wanted.ofMember(name), numbers));
    }
    return members;
  }

  private static List<@Nullable Object> array(
      JsonParser parser, int depth, Selection wanted, Function<String, Object> numbers)
      throws UnreadableException {
    List<@Nullable Object> items = new ArrayList<>();
    for (JsonParser.Event event = parser.next();
        event != JsonParser.Event.END_ARRAY;
        event = parser.next()) {
      items.add(value(parser, event, depth, wanted.ofItem(items.size()), numbers));
    }
    return items;
  }

  public static boolean isScalar(@Nullable Object value) {
    return value instanceof String || value instanceof Boolean || value instanceof Numeral;
  }

  /** A value as a message shows it. */
  public static String shown(@Nullable Object value) {
    if (Numeral.asWritten(value) instanceof String text) {
      return text.codePointCount(0, text.length()) <= SHOWN_CHARS
          ? '"' + text + '"'
          : '"' + text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS)) + "…\"";
    }
    if (value instanceof Map) {
      return "an object";
    }
    if (value instanceof List<?> items) {
      return items.isEmpty() ? "an empty array" : "an array";
    }
    return value == null ? "nothing" : value.toString();
  }
}
