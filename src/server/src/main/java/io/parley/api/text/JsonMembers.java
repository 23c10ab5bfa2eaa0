package io.parley.api.text;

import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The values in a JSON object or array as they were written, so that a value can be kept byte for
 * byte.
 */
public final class JsonMembers {
  private JsonMembers() {}

  /**
   * The text of each member's value, in their order.
   *
   * @param object the text of one JSON object, which {@link JsonText} has validated
   */
  public static List<String> values(String object) {
    List<String> values = new ArrayList<>();
    forEach(object, values::add);
    return values;
  }

  /** As {@link #values}, by the members' names. */
  public static Map<String, String> byName(String object) {
    Map<String, String> members = new LinkedHashMap<>();
    int at = 0;
    for (String value : values(object)) {
      int name = object.indexOf('"', at);
      int end = endOfString(object, name) + 1;
      members.put(string(object.substring(name, end)).orElseThrow(), value);
      // Skip the value. Only a colon and white space precede it, so its first character finds it.
      at = object.indexOf(value.charAt(0), end) + value.length();
    }
    return members;
  }

  /** The content of a validated value; empty if it is not a string. */
  public static Optional<String> string(String value) {
    if (!value.startsWith("\"")) {
      return Optional.empty();
    }
    if (value.indexOf('\\') < 0) {
      return Optional.of(value.substring(1, value.length() - 1));
    }
    try (JsonParser parser = Json.PROVIDER.createParser(new StringReader(value))) {
      parser.next();
      return Optional.of(parser.getString());
    }
  }

  /**
   * Passes on the text of each value in an object or array, in their order. From the first fault in
   * the JSON on, the texts are meaningless.
   */
  public static void forEach(String json, Consumer<String> action) {
    // Depth 1 is directly within the outer object or array. There, a value begins after the opening
    // bracket, a colon or a comma, and ends before a comma or the closing bracket. A member's name
    // is skipped, because the colon after it moves the start.
    int depth = 0;
    int start = 0;
    for (int i = 0; i < json.length(); i++) {
      char c = json.charAt(i);
      switch (c) {
        case '"' -> i = endOfString(json, i);
        case ':', '{', '[' -> {
          depth += c == ':' ? 0 : 1;
          if (depth == 1) {
            start = i + 1;
          }
        }
        case '}', ']', ',' -> {
          if (depth == 1) {
            String value = json.substring(start, i).strip();
            if (!value.isEmpty()) {
              action.accept(value);
            }
            start = i + 1;
          }
          depth -= c == ',' ? 0 : 1;
        }
        default -> {}
      }
    }
  }

  /** The index of the quote that ends a string. */
  private static int endOfString(String text, int quote) {
    int at = quote + 1;
    while (at < text.length() && text.charAt(at) != '"') {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return at;
  }
}
