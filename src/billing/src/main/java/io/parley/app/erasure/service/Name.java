package io.parley.app.erasure.service;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Compares texts with the name that is being erased. Immutable. */
final class Name {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");
  private static final Pattern WHOLE = Pattern.compile("^(-?[0-9]+)\\.0+$");
  private static final Pattern EXPONENT = Pattern.compile("[:,\\[]\\s*+-?[0-9.]++e");
  private static final Pattern SPACE = Pattern.compile("[\\s\\h]+");

  /** How a text has the name. */
  enum Match {
    NONE,
    /** As whole words of a longer text. */
    WITHIN,
    /** In another case, with other spaces inside, or as 501.0 for 501. */
    SPELLING,
    SAME
  }

  private final String text;
  private final String plain;
  private final List<String> words;
  private final boolean number;
  private final boolean mayBeEscaped;

  Name(String text) {
    this.text = text;
    this.number = NUMBER.matcher(text).matches();
    this.plain = plain(text);
    this.words = List.of(plain.split(" ", -1));
    this.mayBeEscaped = text.chars().anyMatch(one -> one < ' ' || "\"\\/".indexOf(one) >= 0);
  }

  /** Whether an amount or a quantity can equal it by chance. */
  boolean isNumber() {
    return number;
  }

  Match in(String value) {
    if (value.equals(text) || value.strip().equals(text)) {
      return Match.SAME;
    }
    String other = plain(value);
    if (plain.isEmpty() || !hasWord(other, plain)) {
      return Match.NONE;
    }
    return other.equals(plain) ? Match.SPELLING : Match.WITHIN;
  }

  /** A quick test, which spares the parsing of most payloads. */
  boolean mayBeIn(String payload) {
    String lower = lower(payload);
    // A view may read 4.2e1 as 42.
    if (number && EXPONENT.matcher(lower).find()) {
      return true;
    }
    if (payload.indexOf('\\') < 0) {
      return words.stream().allMatch(word -> hasWord(lower, word));
    }
    // An escape can stand for a part of the name, or hide where a word begins.
    return mayBeEscaped || lower.contains("\\u") || words.stream().allMatch(lower::contains);
  }

  private static String lower(String value) {
    return Normalizer.normalize(value, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }

  private static String plain(String value) {
    return WHOLE.matcher(SPACE.matcher(lower(value)).replaceAll(" ").strip()).replaceFirst("$1");
  }

  private static boolean hasWord(String value, String word) {
    if (word.isEmpty()) {
      return true;
    }
    for (int at = value.indexOf(word); at >= 0; at = value.indexOf(word, at + 1)) {
      if (!continuesWord(value, at - 1) && !continuesWord(value, at + word.length())) {
        return true;
      }
    }
    return false;
  }

  /** A hyphen does, so that customer-4 is not found in customer-4-b. */
  private static boolean continuesWord(String value, int at) {
    char next = at < 0 || at >= value.length() ? ' ' : value.charAt(at);
    return next == '-'
        || next == '_'
        || (Character.isLetterOrDigit(next) && !Character.isIdeographic(next));
  }
}
