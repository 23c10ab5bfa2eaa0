package io.parley.app.view.payload;

import io.parley.json.Numeral;

/**
 * Makes the JSON numbers of one entry. Under the canonical rules, equal numbers such as 42.0 and 42
 * give equal texts. This class wraps each number that is written otherwise in a {@link Numeral}.
 * For one thread.
 */
public final class Numerals {
  private final boolean canonical;

  /**
   * @param canonical otherwise each number stays the string that was written
   */
  public Numerals(boolean canonical) {
    this.canonical = canonical;
  }

  /** The value of a JSON number in a tree. */
  public Object of(String written) {
    if (!canonical || isCanonical(written)) {
      return written;
    }
    return new Numeral(written, () -> Decimals.canonical(written));
  }

  private static boolean isCanonical(String number) {
    return number.indexOf('e') < 0
        && number.indexOf('E') < 0
        && !(number.endsWith("0") && (number.contains(".") || number.equals("-0")));
  }
}
