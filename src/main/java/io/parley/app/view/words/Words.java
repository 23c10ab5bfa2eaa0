package io.parley.app.view.words;

import io.parley.app.view.ViewLimits;
import io.parley.json.DefinitionJson;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a search by words asks for. A <b>word</b> is a run of letters and digits, without its case
 * and its accents. Scripts without spaces have one word for each character.
 *
 * @param phrases an entry must have all of them
 */
public record Words(List<Phrase> phrases) {
  /** Parts the words of two texts, so that no phrase spans both. It is no word. */
  public static final String GAP = "|";

  private static final int MAX_WORDS = 32;

  /** The index keeps only so much of a word, so a search must ask for less. */
  private static final int WORD_CHARS = 128;

  private static final Pattern PART =
      Pattern.compile("[\"“”]([^\"“”]*+)[\"“”]|([^\\s\"“”]++)|[\"“”]");

  /**
   * Words that follow each other.
   *
   * @param prefix whether it is one word, which may go on
   */
  public record Phrase(List<String> words, boolean prefix) {}

  /** Reads the parameter {@code q}. */
  public static Words parse(String text) {
    if (text.length() > ViewLimits.TEXT_CHARS) {
      throw DefinitionJson.wrong(
          "q", text, "at most %s characters".formatted(ViewLimits.TEXT_CHARS));
    }
    List<Phrase> phrases = new ArrayList<>();
    for (Matcher part = PART.matcher(text); part.find(); ) {
      String written = part.group(1) == null ? part.group(2) : part.group(1);
      if (written == null) {
        throw DefinitionJson.wrong("q", text, "each quote closed");
      }
      List<String> words = of(written);
      boolean prefix = written.matches("(?s).*[\\p{L}\\p{M}\\p{N}]\\*");
      if (written.matches("(?s).*\\*.*[\\p{L}\\p{N}].*") || (prefix && words.size() > 1)) {
        throw DefinitionJson.wrong(
            "q", written, "a * only at the end of a single word, as in Delete*");
      }
      if (words.stream().anyMatch(word -> word.codePointCount(0, word.length()) >= WORD_CHARS)) {
        throw DefinitionJson.wrong(
            "q",
            written,
            "words of fewer than %s characters, or a prefix with *".formatted(WORD_CHARS));
      }
      if (!words.isEmpty()) {
        phrases.add(new Phrase(words, prefix));
      }
    }
    int count = phrases.stream().mapToInt(one -> one.words().size()).sum();
    if (count == 0 || count > MAX_WORDS) {
      throw DefinitionJson.wrong(
          "q", text, "1 to %s words of letters or digits".formatted(MAX_WORDS));
    }
    return new Words(List.copyOf(phrases));
  }

  /** The words of some texts, with one space after each. */
  public static String joined(List<String> texts) {
    StringBuilder all = new StringBuilder();
    for (String text : texts) {
      if (!all.isEmpty()) {
        all.append(GAP).append(' ');
      }
      append(text, all);
    }
    return all.toString();
  }

  private static List<String> of(String text) {
    String joined = joined(List.of(text));
    return joined.isEmpty() ? List.of() : List.of(joined.split(" "));
  }

  private static void append(String text, StringBuilder all) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKD);
    int length = 0;
    for (int i = 0; i <= plain.length(); ) {
      int point = i < plain.length() ? plain.codePointAt(i) : ' ';
      i += Character.charCount(point);
      if (point >= 0x300 && point <= 0x36F) {
        // These are the accents of Latin, Greek and Cyrillic letters.
        continue;
      }
      boolean inWord = Character.isLetterOrDigit(point) || isMark(point);
      if (length > 0 && (!inWord || standsAlone(point))) {
        all.append(' ');
        length = 0;
      }
      if (inWord && length++ < WORD_CHARS) {
        all.appendCodePoint(Character.toLowerCase(Character.toUpperCase(point)));
      }
      if (inWord && standsAlone(point)) {
        all.append(' ');
        length = 0;
      }
    }
  }

  private static boolean isMark(int point) {
    int type = Character.getType(point);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
  }

  private static boolean standsAlone(int point) {
    return point >= 0xE00
        && switch (Character.UnicodeScript.of(point)) {
          case HAN, HIRAGANA, KATAKANA, THAI, LAO, KHMER, MYANMAR -> true;
          default -> false;
        };
  }
}
