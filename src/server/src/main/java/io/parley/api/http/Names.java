package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.replica.ElementCell;
import io.parley.replica.Limits;
import org.jspecify.annotations.Nullable;

/** Names of counters and registers, and prefixes of them. */
public final class Names {
  private Names() {}

  public static String check(String name) {
    return check("name", name, 1);
  }

  /** Checks a set's member or a map's key, and returns the name of its cells. */
  public static String element(String collection, String field, String key) {
    // The joined name contains one separator, which the message below does not count.
    String name = ElementCell.nameOf(check(collection), check(field, key, 1));
    if (name.length() > ElementCell.MAX_NAME_UNITS) {
      throw RequestException.invalid(
          "name and %s: got %d UTF-16 units together, want at most %d"
              .formatted(field, name.length() - 1, ElementCell.MAX_NAME_UNITS - 1));
    }
    return name;
  }

  /** Checks a prefix. Null or empty matches all names. */
  public static String prefix(@Nullable String prefix) {
    return prefix == null ? "" : check("prefix", prefix, 0);
  }

  private static String check(String what, String text, int min) {
    int characters = text.codePointCount(0, text.length());
    if (characters < min || characters > Limits.MAX_NAME_CHARS) {
      throw RequestException.invalid(
          "%s: got %s, want %d to %d characters"
              .formatted(what, Quoted.of(text), min, Limits.MAX_NAME_CHARS));
    }
    for (int i = 0; i < text.length(); ) {
      int point = text.codePointAt(i);
      boolean surrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
      if (surrogate || Character.isISOControl(point)) {
        throw RequestException.invalid(
            "%s: got U+%04X at character %d, want well-formed UTF-8 without control characters"
                .formatted(what, point, text.codePointCount(0, i)));
      }
      i += Character.charCount(point);
    }
    return text;
  }
}
