package io.parley.api.text;

import java.util.ArrayList;
import java.util.List;

/** The members of a JSON object as they were written, so that a value can be kept byte for byte. */
public final class JsonMembers {
  private JsonMembers() {}

  /**
   * The text of each member's value, in their order.
   *
   * @param object the text of one JSON object, which {@link JsonText} has validated
   */
  public static List<String> values(String object) {
    List<String> values = new ArrayList<>();
    int depth = 0;
    int start = -1;
    for (int i = 0; i < object.length(); i++) {
      char c = object.charAt(i);
      if (c == '"') {
        i = endOfString(object, i);
      } else if (c == ':' && depth == 1) {
        start = i + 1;
      } else if (c == '{' || c == '[') {
        depth++;
      } else if (c == '}' || c == ']' || c == ',') {
        if (depth == 1 && start >= 0) {
          values.add(object.substring(start, i).strip());
          start = -1;
        }
        depth -= c == ',' ? 0 : 1;
      }
    }
    return values;
  }

  /** The index of the quote that ends a string. */
  private static int endOfString(String text, int quote) {
    int at = quote + 1;
    while (text.charAt(at) != '"') {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return at;
  }
}
