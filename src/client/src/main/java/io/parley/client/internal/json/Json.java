package io.parley.client.internal.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Parses the answers of nodes one level at a time (RFC 8259). Nested values stay as raw text. Nodes
 * send well-formed JSON; other input may cause any unchecked exception.
 */
public final class Json {
  private static final String ESCAPED = "\"\\/bfnrt";
  private static final String MEANT = "\"\\/\b\f\n\r\t";

  private Json() {}

  /** The members of an object, each value as it is written. */
  public static JsonObject members(String object) {
    Map<String, String> members = new LinkedHashMap<>();
    int at = space(object, 1);
    while (object.charAt(at) != '}') {
      int end = end(object, at);
      String name = text(object.substring(at, end));
      // Skip the colon, and the white space around it.
      at = space(object, space(object, end) + 1);
      end = end(object, at);
      members.put(name, object.substring(at, end));
      at = next(object, end);
    }
    return new JsonObject(members);
  }

  /** The items of an array, each as it is written. */
  public static List<String> items(String array) {
    List<String> items = new ArrayList<>();
    int at = space(array, 1);
    while (array.charAt(at) != ']') {
      int end = end(array, at);
      items.add(array.substring(at, end));
      at = next(array, end);
    }
    return items;
  }

  /** Unquotes a JSON string. */
  public static String text(String string) {
    if (string.indexOf('\\') < 0) {
      return string.substring(1, string.length() - 1);
    }
    StringBuilder text = new StringBuilder();
    for (int i = 1; i < string.length() - 1; i++) {
      char c = string.charAt(i);
      if (c == '\\') {
        c = string.charAt(++i);
        if (c == 'u') {
          c = (char) Integer.parseInt(string.substring(i + 1, i + 5), 16);
          i += 4;
        } else {
          c = MEANT.charAt(ESCAPED.indexOf(c));
        }
      }
      text.append(c);
    }
    return text.toString();
  }

  /** Quotes text as a JSON string. */
  public static String quoted(String text) {
    return quote(text, new StringBuilder(text.length() + 2)).toString();
  }

  /** Appends text as a JSON string. */
  public static StringBuilder quote(String text, StringBuilder json) {
    json.append('"');
    int copied = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\' || c < ' ') {
        json.append(text, copied, i).append(c < ' ' ? "\\u%04x".formatted((int) c) : "\\" + c);
        copied = i + 1;
      }
    }
    // Appending a whole string is much quicker than appending a range of it.
    return (copied == 0 ? json.append(text) : json.append(text, copied, text.length())).append('"');
  }

  /** An array of these items, each converted to JSON. */
  public static <T> String array(Collection<T> items, Function<T, String> json) {
    return items.stream().map(json).collect(Collectors.joining(",", "[", "]"));
  }

  /** An object of these members, whose values print as JSON. */
  public static String object(Map<?, ?> members) {
    return members.entrySet().stream()
        .map(member -> quoted(member.getKey().toString()) + ":" + member.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** Whether nothing follows the first value of any text. A node checks the value itself. */
  public static boolean isOneValue(String text) {
    try {
      return text.substring(end(text, space(text, 0))).isBlank();
    } catch (IndexOutOfBoundsException unfinished) {
      return false;
    }
  }

  /** The index after the value that starts at {@code begin}, however deeply it nests. */
  private static int end(String json, int begin) {
    int depth = 0;
    int at = begin;
    do {
      char c = json.charAt(at);
      if (c == '"') {
        at = endOfString(json, at);
        continue;
      }
      if (c == '{' || c == '[') {
        depth++;
      } else if (c == '}' || c == ']') {
        depth--;
      } else if (depth == 0) {
        return endOfLiteral(json, at);
      }
      at++;
    } while (depth > 0);
    return at;
  }

  /**
   * The index after a string's closing quote. A quote after an odd number of backslashes is
   * escaped.
   */
  private static int endOfString(String json, int begin) {
    for (int quote = json.indexOf('"', begin + 1); ; quote = json.indexOf('"', quote + 1)) {
      int backslashes = 0;
      while (json.charAt(quote - backslashes - 1) == '\\') {
        backslashes++;
      }
      if (backslashes % 2 == 0) {
        return quote + 1;
      }
    }
  }

  private static int endOfLiteral(String json, int begin) {
    int at = begin;
    while (at < json.length() && ",]} \t\r\n".indexOf(json.charAt(at)) < 0) {
      at++;
    }
    return at;
  }

  /** The index of the next item after a value, or of the closing bracket. */
  private static int next(String json, int end) {
    int at = space(json, end);
    return json.charAt(at) == ',' ? space(json, at + 1) : at;
  }

  /** The index of the first character from here on that is not white space. */
  private static int space(String json, int from) {
    int at = from;
    while (" \t\r\n".indexOf(json.charAt(at)) >= 0) {
      at++;
    }
    return at;
  }
}
