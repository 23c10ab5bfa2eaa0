package io.parley.api.csv;

import io.parley.text.internal.FormulaMarks;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a spreadsheet from running or converting a text. CSV quotes do not prevent that, so a text
 * that looks like a formula, a number or a date gets an apostrophe in front. A text that begins
 * with an apostrophe gets one too, which makes the change reversible.
 */
final class SpreadsheetText {
  private static final Pattern FORMULA =
      Pattern.compile("['\\t\\r\\n]|[\\p{Z}\\p{C}]*+" + FormulaMarks.SIGN);

  /** These are shown as written. Longer ones are shown with an exponent, or rounded. */
  private static final Pattern SHORT_INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,10}");

  /** In the languages of {@link #MONTHS}. */
  private static final String BOOLEANS =
      "true|false|wahr|falsch|verdadero|falso|vrai|faux|vero|waar|onwaar|verdadeiro";

  private static final Pattern CONSTANT =
      Pattern.compile(
          "\\s*+(?:" + BOOLEANS + "|#N/A|#[A-Z/0]++[!?])\\s*+", Pattern.CASE_INSENSITIVE);

  /**
   * Matches a text with at least one digit, and only the characters of numbers, amounts, dates and
   * times. That includes letters, which {@link #hasOnlyWordsOfDates} checks further.
   */
  private static final Pattern NUMERIC =
      Pattern.compile("(?=\\P{Nd}*+\\p{Nd})[\\p{Nd}\\p{L}\\p{Sc}\\p{Z}\\s.,:/%()'+\\-]++");

  private static final Pattern WORD = Pattern.compile("\\p{L}++");

  /** As in 1e5, 2027-01-31T09:00Z and 9 pm. */
  private static final Set<String> INFIXES = Set.of("e", "t", "z", "a", "p", "am", "pm");

  private static final Set<String> MONTHS = months();

  private SpreadsheetText() {}

  static String of(String text) {
    return needsApostrophe(text) ? "'" + text : text;
  }

  private static boolean needsApostrophe(String text) {
    return !SHORT_INTEGER.matcher(text).matches()
        && (FORMULA.matcher(text).lookingAt()
            || CONSTANT.matcher(text).matches()
            || (NUMERIC.matcher(text).matches() && hasOnlyWordsOfDates(text)));
  }

  private static boolean hasOnlyWordsOfDates(String text) {
    for (Matcher words = WORD.matcher(text); words.find(); ) {
      String word = words.group().toLowerCase(Locale.ROOT);
      if (!MONTHS.contains(word) && !(words.start() > 0 && INFIXES.contains(word))) {
        return false;
      }
    }
    return true;
  }

  /** Names and their abbreviations, as in MARCH1 and Sept 2. */
  private static Set<String> months() {
    // These German and Dutch abbreviations of March are not prefixes of its name.
    Set<String> names = new HashSet<>(Set.of("mrz", "mrt"));
    for (String language : List.of("en", "de", "es", "fr", "it", "nl", "pt")) {
      for (Month month : Month.values()) {
        String name = month.getDisplayName(TextStyle.FULL, Locale.forLanguageTag(language));
        for (int length = 3; length <= name.length(); length++) {
          names.add(name.substring(0, length).toLowerCase(Locale.ROOT));
        }
      }
    }
    return Set.copyOf(names);
  }
}
