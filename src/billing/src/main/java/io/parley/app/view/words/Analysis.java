package io.parley.app.view.words;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.core.UpperCaseFilter;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;

/**
 * Turns texts into words, for the index and for searches alike.
 *
 * <p>Lucene finds the words by Unicode's rules (UAX #29), and folds their case and their Latin
 * letters. Those rules keep {@code ann.lee}, {@code user_id} and a run of Thai or katakana whole,
 * but people search for their parts. So the text first gets spaces in place of punctuation, and
 * around each character of a script that is written without them.
 */
public final class Analysis {
  /** Raise it when a text gives other words. Views that have words then read their rows again. */
  public static final int VERSION = 2;

  /** The index keeps only so much of a word, so a search must ask for less. */
  static final int WORD_CHARS = 128;

  /** Parts the words of two texts, so that no phrase spans both. It is no word. */
  private static final String GAP = "| ";

  /** Signs such as ™ and № decompose into letters, which must not join their neighbours. */
  private static final Pattern SIGN = Pattern.compile("[\\u2100-\\u214F&&\\p{So}]");

  /** Lucene folds no Greek or Cyrillic accents, and keeps variation selectors. */
  private static final Pattern ACCENT =
      Pattern.compile("[\\u0300-\\u036F\\uFE00-\\uFE0F\\x{E0100}-\\x{E01EF}]");

  /**
   * Soft hyphens, joiners and marks of direction are invisible, and lie within words. The
   * zero-width space parts words, and so does the non-joiner in Arabic script, where people also
   * type a space.
   */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cf}&&[^\\u200B\\u200C]]|(?<!\\p{IsArabic})\\u200C");

  /**
   * A character of a script that is written without spaces, with its marks. The lookahead only
   * saves time: it rules out the code points below Thai before the scripts are tested.
   */
  private static final Pattern UNSPACED =
      Pattern.compile(
          "(?=[^\\x00-\\u0DFF])[\\p{IsHan}\\p{IsKatakana}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}]\\p{M}*+");

  private static final Pattern PUNCTUATION = Pattern.compile("[^ \\p{L}\\p{M}\\p{N}]++");

  private Analysis() {}

  /** The words of some texts, with one space after each. */
  public static String joined(List<String> texts) {
    StringBuilder all = new StringBuilder();
    // An Analyzer would keep this in its thread, and with it words that may be erased.
    Tokenizer tokenizer = new StandardTokenizer();
    // The way through upper case makes the two Greek sigmas equal.
    TokenStream words = new ASCIIFoldingFilter(new LowerCaseFilter(new UpperCaseFilter(tokenizer)));
    for (String text : texts) {
      tokenizer.setReader(new StringReader(spaced(text)));
      try (words) {
        append(words, all.append(all.isEmpty() ? "" : GAP));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return all.toString();
  }

  /** The text without the characters that a reader does not see. */
  static String visible(String text) {
    return INVISIBLE.matcher(text).replaceAll("");
  }

  private static String spaced(String text) {
    String plain = text;
    if (text.chars().anyMatch(one -> one > 0x7F)) {
      plain =
          Normalizer.normalize(
              SIGN.matcher(visible(text)).replaceAll(" $0 "), Normalizer.Form.NFKD);
      plain = UNSPACED.matcher(ACCENT.matcher(plain).replaceAll("")).replaceAll(" $0 ");
    }
    return PUNCTUATION.matcher(plain).replaceAll(" ");
  }

  private static void append(TokenStream words, StringBuilder all) throws IOException {
    CharTermAttribute word = words.getAttribute(CharTermAttribute.class);
    OffsetAttribute place = words.getAttribute(OffsetAttribute.class);
    words.reset();
    for (int cut = -1; words.incrementToken(); ) {
      // The tokenizer divides a very long word into pieces. A piece that begins where an overlong
      // one has ended, at cut, is no word of its own.
      if (place.startOffset() != cut) {
        all.append(word.buffer(), 0, Math.min(word.length(), WORD_CHARS)).append(' ');
      }
      cut = word.length() > WORD_CHARS ? place.endOffset() : -1;
    }
    words.end();
  }
}
