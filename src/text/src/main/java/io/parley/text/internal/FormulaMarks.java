package io.parley.text.internal;

import java.util.regex.Pattern;

/**
 * Keeps the inside of a CSV cell from becoming a formula. A spreadsheet that expects another
 * separator ignores the cell's quotes, and so begins a cell after each separator and line break in
 * the text. If a formula would follow there, a mark goes in front of it.
 *
 * <p>The mark looks like an apostrophe, but is the letter U+02BC. Other programs' files do not have
 * it in such a place, so a load can take it out without knowing who wrote the file.
 */
public final class FormulaMarks {
  /** East Asian versions of Excel also run formulas that begin with the full-width signs. */
  public static final String SIGN = "[=+\\-@＝＋－＠]";

  private static final String MARK = "\u02BC";
  private static final String BREAKS = ",;\\t\\r\\n";
  private static final String AFTER_BREAK = "(?<=[" + BREAKS + "])";

  /** It passes the text's own marks, so that they get one more, and what a reader may drop. */
  private static final String BEFORE_FORMULA =
      "(?=" + MARK + "*+[\"\\p{Z}\\p{C}&&[^" + BREAKS + "]]*+" + SIGN + ")";

  private static final Pattern UNMARKED = Pattern.compile(AFTER_BREAK + BEFORE_FORMULA);
  private static final Pattern MARKED = Pattern.compile(AFTER_BREAK + MARK + BEFORE_FORMULA);

  private FormulaMarks() {}

  /**
   * Marks a text. The file's own separator needs no mark, because a reader that splits at it also
   * sees the quotes. A tab is the exception, since it may count as a blank in front of a formula.
   */
  public static String add(String text, char separator) {
    return UNMARKED
        .matcher(text)
        .replaceAll(
            place ->
                text.charAt(place.start() - 1) == separator
                        && separator != '\t'
                        && !text.startsWith(MARK, place.start())
                    ? ""
                    : MARK);
  }

  /** Undoes {@link #add}. */
  public static String remove(String cell) {
    return cell.contains(MARK) ? MARKED.matcher(cell).replaceAll("") : cell;
  }
}
