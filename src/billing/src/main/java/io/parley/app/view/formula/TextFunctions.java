package io.parley.app.view.formula;

import io.parley.json.UnreadableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The functions of texts. They count code points from 1, as PostgreSQL does. */
final class TextFunctions {
  private static final int MAX_CHARS = 65_536;

  /**
   * Matches a character followed by its upper or lower case, if both are in the ranges that have
   * the cased letters of Unicode 13. Only then is the character mapped. Later versions of Unicode
   * add letters, on which nodes with different JDKs, and browsers, would disagree. A mapping to
   * several characters, as from ß to SS, does not match either.
   */
  private static final Pattern STABLE_CASE =
      Pattern.compile(
          "[A-\\u1c88\\u1c90-\\u2c2e\\u2c30-\\u2c5e\\u2c60-\\ua7bf\\ua7c2-\\ua7ca\\ua7f5\\ua7f6\\uab53"
              + "\\uab70-\\uabbf\\uff21-\\uff5a\\x{10400}-\\x{104fb}\\x{10c80}-\\x{10cf2}"
              + "\\x{118a0}-\\x{118df}\\x{16e40}-\\x{16e7f}\\x{1e900}-\\x{1e943}]{2}");

  private TextFunctions() {}

  static String lower(String text) {
    return mapped(text, one -> one.toLowerCase(Locale.ROOT));
  }

  static String upper(String text) {
    return mapped(text, one -> one.toUpperCase(Locale.ROOT));
  }

  /** Maps each code point alone, because libraries differ in what they make of its neighbours. */
  private static String mapped(String text, UnaryOperator<String> mapping) {
    if (text.chars().allMatch(one -> one < 0x80)) {
      return mapping.apply(text);
    }
    StringBuilder all = new StringBuilder(text.length());
    text.codePoints()
        .mapToObj(Character::toString)
        .forEach(
            one -> {
              String other = mapping.apply(one);
              all.append(STABLE_CASE.matcher(one + other).matches() ? other : one);
            });
    return all.toString();
  }

  static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  static String trim(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && text.charAt(from) == ' ') {
      from++;
    }
    while (from < to && text.charAt(to - 1) == ' ') {
      to--;
    }
    return text.substring(from, to);
  }

  static String join(String one, String other) throws UnreadableException {
    requireShort((long) one.length() + other.length());
    return one + other;
  }

  static String substring(String text, int start, int count) throws UnreadableException {
    if (count < 0) {
      throw UnreadableException.of(count, "a length that is not negative");
    }
    return slice(text, start - 1L, start - 1L + count);
  }

  static String left(String text, int count) {
    return slice(text, 0, count < 0 ? length(text) + count : count);
  }

  static String right(String text, int count) {
    return slice(text, count < 0 ? -count : length(text) - count, Long.MAX_VALUE);
  }

  /** The bounds count from 0, and may lie outside the text. */
  static String slice(String text, long from, long to) {
    int length = length(text);
    int first = (int) Math.max(0, Math.min(length, from));
    int end = (int) Math.max(first, Math.min(length, to));
    return text.substring(text.offsetByCodePoints(0, first), text.offsetByCodePoints(0, end));
  }

  static String replace(String text, String old, String replacement) throws UnreadableException {
    List<String> parts = split(text, old);
    requireShort(text.length() + (parts.size() - 1L) * (replacement.length() - old.length()));
    return String.join(replacement, parts);
  }

  static String part(String text, String separator, int number) throws UnreadableException {
    if (number == 0) {
      throw new UnreadableException("got the part 0, want one from 1, or from -1 for the last");
    }
    List<String> parts = split(text, separator);
    return Math.abs(number) > parts.size()
        ? ""
        : parts.get(number > 0 ? number - 1 : parts.size() + number);
  }

  private static List<String> split(String text, String separator) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (int at = separator.isEmpty() ? -1 : text.indexOf(separator);
        at >= 0;
        at = text.indexOf(separator, from)) {
      parts.add(text.substring(from, at));
      from = at + separator.length();
    }
    parts.add(text.substring(from));
    return parts;
  }

  private static void requireShort(long chars) throws UnreadableException {
    if (chars > MAX_CHARS) {
      throw new UnreadableException(
          "got a text of %s characters, want at most %s".formatted(chars, MAX_CHARS));
    }
  }
}
