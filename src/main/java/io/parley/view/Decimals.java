package io.parley.view;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads exact numbers, which may be in strings. */
final class Decimals {
  private static final int MAX_CHARS = 3 * ViewLimits.DIGITS;
  private static final Pattern FORM =
      Pattern.compile("[+-]?+(?:[0-9]++(?:\\.[0-9]*+)?+|\\.[0-9]++)(?:[eE][+-]?+([0-9]++))?+");

  private Decimals() {}

  /** Most values are, and they need no regular expression. */
  private static boolean isSmallCount(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= 18;
  }

  /** The number, with the decimal places that were written and without an exponent. */
  static BigDecimal parse(@Nullable Object value) throws UnreadableException {
    String text = value instanceof String written ? written.strip() : "";
    if (isSmallCount(text)) {
      return BigDecimal.valueOf(Long.parseLong(text));
    }
    var form = FORM.matcher(text);
    if (!form.matches()) {
      throw UnreadableException.of(
          value,
          text.contains(",") ? "a number with a decimal point and no separators" : "a number");
    }
    // A huge exponent would stall every sum.
    if (text.length() <= MAX_CHARS && (form.group(1) == null || form.group(1).length() <= 3)) {
      BigDecimal number = new BigDecimal(text);
      if (number.scale() <= ViewLimits.DIGITS
          && number.precision() - number.scale() <= ViewLimits.DIGITS) {
        return number.scale() < 0 ? number.setScale(0) : number;
      }
    }
    throw UnreadableException.of(
        value, "at most " + ViewLimits.DIGITS + " digits before the decimal point, and after it");
  }
}
