package io.parley.app.view.payload;

import io.parley.json.Numeral;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads exact numbers, which may be in strings. */
public final class Decimals {
  /** The most digits before the decimal point, and also after it. */
  public static final int DIGITS = 38;

  private static final int MAX_CHARS = 3 * DIGITS;

  /** Any number of up to 18 digits fits a long. */
  private static final int MAX_SMALL_CHARS = 18;

  private static final String WANT_FEWER =
      "at most " + DIGITS + " digits before the decimal point, and after it";
  private static final Pattern FORM =
      Pattern.compile("[+-]?+(?:[0-9]++(?:\\.[0-9]*+)?+|\\.[0-9]++)(?:[eE][+-]?+([0-9]++))?+");

  private Decimals() {}

  /** The number, with the decimal places that were written and without an exponent. */
  public static BigDecimal parse(@Nullable Object value) throws UnreadableException {
    BigDecimal number = orNull(value);
    if (number != null) {
      return number;
    }
    String text = Numeral.asWritten(value) instanceof String written ? written.strip() : "";
    if (FORM.matcher(text).matches()) {
      throw UnreadableException.of(value, WANT_FEWER);
    }
    throw UnreadableException.of(
        value, text.contains(",") ? "a number with a decimal point and no separators" : "a number");
  }

  /** As {@link #parse}, but null for a value that is no number. */
  public static @Nullable BigDecimal orNull(@Nullable Object value) {
    String text = Numeral.asWritten(value) instanceof String written ? written.strip() : "";
    BigDecimal small = small(text);
    // A number begins with a digit, a sign or a point, none of which is above '9'. So ordinary
    // words are refused without the regular expression.
    if (small != null || text.isEmpty() || text.charAt(0) > '9' || text.length() > MAX_CHARS) {
      return small;
    }
    Matcher form = FORM.matcher(text);
    // A huge exponent would stall every sum.
    if (!form.matches() || (form.group(1) != null && form.group(1).length() > 3)) {
      return null;
    }
    BigDecimal number = new BigDecimal(text);
    return fits(number) ? number.setScale(Math.max(0, number.scale())) : null;
  }

  /** The fast path for short, plain numbers, without a regular expression; null for all others. */
  private static @Nullable BigDecimal small(String text) {
    int first = text.startsWith("-") ? 1 : 0;
    if (text.length() == first || text.length() > MAX_SMALL_CHARS) {
      return null;
    }
    long unscaled = 0;
    int point = -1;
    for (int i = first; i < text.length(); i++) {
      char one = text.charAt(i);
      if (one >= '0' && one <= '9') {
        unscaled = 10 * unscaled + (one - '0');
      } else if (one == '.' && point < 0 && i > first) {
        point = i;
      } else {
        return null;
      }
    }
    return BigDecimal.valueOf(
        first == 0 ? unscaled : -unscaled, point < 0 ? 0 : text.length() - point - 1);
  }

  private static boolean fits(BigDecimal number) {
    return number.scale() <= DIGITS && number.precision() - number.scale() <= DIGITS;
  }

  /** Refuses a computed number that has too many digits. */
  public static BigDecimal checked(BigDecimal number) throws UnreadableException {
    if (!fits(number)) {
      throw UnreadableException.of(number.toPlainString(), WANT_FEWER);
    }
    return number;
  }

  /** A number without an exponent or trailing zeros. Any other text stays as it is. */
  public static String canonical(String written) {
    BigDecimal number = orNull(written);
    return number == null ? written : number.stripTrailingZeros().toPlainString();
  }
}
