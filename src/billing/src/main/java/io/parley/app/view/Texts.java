package io.parley.app.view;

import io.parley.app.view.payload.Payload;
import io.parley.json.JsonTree;
import io.parley.json.Numeral;
import io.parley.json.UnreadableException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Makes the texts of a key, a field or a value from what a payload has there. */
public final class Texts {
  private static final char ELLIPSIS = '…';
  private static final int HASH_DIGITS = 16;
  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private Texts() {}

  /** The text of a scalar as a list of one; an empty list if the value is absent. */
  static List<String> single(Payload payload, @Nullable Object value) throws UnreadableException {
    if (payload.isAbsent(value)) {
      return List.of();
    }
    if (!JsonTree.isScalar(value)) {
      throw UnreadableException.of(value, "a string, a number or a boolean");
    }
    String text = Numeral.textOf(value);
    boolean tooLong = isTooLong(text);
    if (tooLong && !payload.isLenient()) {
      throw UnreadableException.of(value, "at most " + ViewLimits.TEXT_CHARS + " characters");
    }
    if (hasLoneSurrogate(text)) {
      throw new UnreadableException("got a lone surrogate, want well-formed text");
    }
    return List.of(tooLong ? shortened(text) : text);
  }

  /** As {@link #single}, or the distinct texts of an array in order. */
  static List<String> several(Payload payload, @Nullable Object value) throws UnreadableException {
    if (!(value instanceof List<?> items)) {
      return single(payload, value);
    }
    SortedSet<String> texts = new TreeSet<>();
    for (Object item : items) {
      texts.addAll(single(payload, item));
      if (texts.size() > ViewLimits.ELEMENTS) {
        throw UnreadableException.of(value, "at most " + ViewLimits.ELEMENTS + " elements");
      }
    }
    return List.copyOf(texts);
  }

  /** Adds all strings and numbers within a value, for a search by words. */
  static void collect(@Nullable Object value, List<String> found) {
    if (Numeral.asWritten(value) instanceof String text) {
      found.add(text);
    } else if (value instanceof Map<?, ?> members) {
      members.values().forEach(member -> collect(member, found));
    } else if (value instanceof List<?> items) {
      items.forEach(item -> collect(item, found));
    }
  }

  private static boolean isTooLong(String text) {
    return text.length() > ViewLimits.TEXT_CHARS
        && text.codePointCount(0, text.length()) > ViewLimits.TEXT_CHARS;
  }

  /**
   * A text within the limit. A longer one ends with a hash of the whole, which keeps it apart from
   * others.
   */
  public static String shortened(String text) {
    if (!isTooLong(text)) {
      return text;
    }
    long hash = FNV_BASIS;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * FNV_PRIME;
    }
    return text.substring(0, text.offsetByCodePoints(0, ViewLimits.TEXT_CHARS - HASH_DIGITS - 1))
        + ELLIPSIS
        + HexFormat.of().toHexDigits(hash);
  }

  public static boolean isShortened(String text) {
    return text.length() >= ViewLimits.TEXT_CHARS
        && text.charAt(text.length() - HASH_DIGITS - 1) == ELLIPSIS;
  }

  private static boolean hasLoneSurrogate(String text) {
    for (int i = 0; i < text.length(); ) {
      int point = text.codePointAt(i);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        return true;
      }
      i += Character.charCount(point);
    }
    return false;
  }
}
