package io.parley.app.load.read;

import io.parley.app.load.option.JsonText;
import io.parley.json.JsonLibrary;
import jakarta.json.JsonException;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON into maps, lists, strings, booleans, {@link Numeral}s and {@link JsonValue#NULL}. It
 * accepts all that a stream accepts: any depth, and a name that comes twice, of which the last
 * counts.
 */
public final class JsonValues {
  private static final JsonParserFactory PARSERS =
      JsonLibrary.PROVIDER.createParserFactory(
          Map.of("org.eclipse.parsson.maxDepth", Integer.MAX_VALUE));

  /** A number as it is written. */
  public record Numeral(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  private JsonValues() {}

  /** Null unless the text is one JSON value. */
  public static @Nullable Object parse(String text) {
    List<Object> top = new ArrayList<>();
    // Each open object or array has a function here that adds a value to it. A stack is used
    // instead of recursion, so that no depth can overflow the call stack.
    Deque<BiConsumer<String, Object>> open = new ArrayDeque<>();
    open.push((name, value) -> top.add(value));
    try (JsonParser parser = PARSERS.createParser(new StringReader(text))) {
      String name = "";
      do {
        switch (parser.next()) {
          case KEY_NAME -> name = parser.getString();
          case START_OBJECT -> {
            Map<String, Object> members = new LinkedHashMap<>();
            open.element().accept(name, members);
            open.push(members::put);
          }
          case START_ARRAY -> {
            List<Object> items = new ArrayList<>();
            open.element().accept(name, items);
            open.push((none, item) -> items.add(item));
          }
          case END_OBJECT, END_ARRAY -> open.remove();
          case VALUE_STRING -> open.element().accept(name, parser.getString());
          case VALUE_NUMBER -> open.element().accept(name, new Numeral(parser.getString()));
          case VALUE_TRUE -> open.element().accept(name, true);
          case VALUE_FALSE -> open.element().accept(name, false);
          case VALUE_NULL -> open.element().accept(name, JsonValue.NULL);
        }
      } while (open.size() > 1);
      return parser.hasNext() ? null : top.get(0);
    } catch (JsonException | NoSuchElementException e) {
      return null;
    }
  }

  static boolean isScalar(@Nullable Object value) {
    return value instanceof String || value instanceof Numeral || value instanceof Boolean;
  }

  /** The reverse of {@link #parse}, without blanks. */
  public static String write(Object value) {
    if (value instanceof Map<?, ?> members) {
      StringJoiner json = new StringJoiner(",", "{", "}");
      members.forEach((name, member) -> json.add(write(name) + ":" + write(member)));
      return json.toString();
    } else if (value instanceof List<?> items) {
      StringJoiner json = new StringJoiner(",", "[", "]");
      items.forEach(item -> json.add(write(item)));
      return json.toString();
    }
    return value instanceof String text ? JsonText.quote(text) : value.toString();
  }
}
