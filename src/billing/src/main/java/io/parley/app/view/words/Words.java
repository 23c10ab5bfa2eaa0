package io.parley.app.view.words;

import io.parley.app.view.ViewLimits;
import io.parley.json.DefinitionJson;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a search by words asks for. {@link Analysis} says what a word is.
 *
 * @param phrases an entry must have all of them, but none that is excluded
 * @param hasNegativeNumber whether a minus sign was taken for part of a number
 */
public record Words(List<Phrase> phrases, boolean hasNegativeNumber) {

  private static final int MAX_WORDS = 32;

  /** Input methods and word processors write other spaces than that of ASCII. */
  private static final Pattern SPACE = Pattern.compile("[\\p{IsWhite_Space}\\u200B]");

  /**
   * One part of a search. Group 1 is a minus that excludes it, which must begin the part and
   * precede a letter or a quote. Group 2 is a phrase in quotes, and group 3 a word without them. If
   * neither matches, the part is a quote that is not closed.
   */
  private static final Pattern PART =
      Pattern.compile(
          "((?<!\\S)-(?=[\\p{L}\"“”]))?(?:[\"“”]([^\"“”]*+)[\"“”]|([^\\s\"“”]++)|[\"“”])");

  /**
   * Words that follow each other.
   *
   * @param prefix whether the last one may go on
   */
  public record Phrase(List<String> words, boolean prefix, boolean excluded) {}

  /** Reads the parameter {@code q}. */
  public static Words parse(String text) {
    if (text.length() > ViewLimits.TEXT_CHARS) {
      throw DefinitionJson.wrong(
          "q", text, "at most %s characters".formatted(ViewLimits.TEXT_CHARS));
    }
    List<Phrase> phrases = new ArrayList<>();
    boolean negative = false;
    String plain = SPACE.matcher(Analysis.visible(text)).replaceAll(" ");
    for (Matcher part = PART.matcher(plain); part.find(); ) {
      String written = part.group(2) == null ? part.group(3) : part.group(2);
      if (written == null) {
        throw DefinitionJson.wrong("q", text, "each quote closed");
      }
      List<String> words = of(written);
      boolean prefix = written.matches("(?s).*[\\p{L}\\p{M}\\p{N}]\\*");
      if (written.matches("(?s).*\\*.*[\\p{L}\\p{N}].*")) {
        throw DefinitionJson.wrong(
            "q", written, "a * only at the end of a word or phrase, as in Delete*");
      }
      if (words.stream().anyMatch(word -> word.length() >= Analysis.WORD_CHARS)) {
        throw DefinitionJson.wrong(
            "q",
            written,
            "words of fewer than %s characters, or a prefix with *".formatted(Analysis.WORD_CHARS));
      }
      if (!words.isEmpty()) {
        phrases.add(new Phrase(words, prefix, part.group(1) != null));
        negative |= part.group().matches("-[0-9].*");
      }
    }
    int count = phrases.stream().mapToInt(one -> one.words().size()).sum();
    if (count == 0 || count > MAX_WORDS) {
      throw DefinitionJson.wrong(
          "q", text, "1 to %s words of letters or digits".formatted(MAX_WORDS));
    }
    return new Words(List.copyOf(phrases), negative);
  }

  private static List<String> of(String text) {
    String joined = Analysis.joined(List.of(text));
    return joined.isEmpty() ? List.of() : List.of(joined.split(" "));
  }
}
