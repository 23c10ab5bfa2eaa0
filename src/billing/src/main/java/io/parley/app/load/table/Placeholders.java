package io.parley.app.load.table;

import java.util.regex.Pattern;

/** Recognises what exporters write into a cell that has no value, such as {@code --} or n/a. */
public final class Placeholders {
  /** Stored ids depend on it. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "(?i)\\h*(\\p{Pd}++|\\?++|#?n/a|#nv|[nk]\\. ?a\\.|null|none|nan|\\(none\\)|\\\\N)\\h*");

  private Placeholders() {}

  public static boolean is(String cell) {
    return PLACEHOLDER.matcher(cell).matches();
  }
}
