package io.parley.app.load.table;

import io.parley.app.load.option.Option;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two ways to write a number. The other mark, a blank or an apostrophe may group thousands. */
enum DecimalMark {
  COMMA(Option.DECIMAL_COMMA, ',', '.', "-1.234,5"),
  POINT(Option.DECIMAL_POINT, '.', ',', "-1,234.5");

  /** A negative number as accountants and typesetters write it. */
  private static final Pattern NEGATIVE = Pattern.compile("\\((\\d.*)\\)|(\\d.*)-|\u2212(.*)");

  /** Matches a currency sign before the digits (group 1) or after them (group 2). */
  private static final Pattern CURRENCY =
      Pattern.compile("(?<![\\d.,])(\\p{Sc})\\h?(?=-?\\d)|(?<=\\d)\\h?(\\p{Sc})(?=[)-]?$)");

  /**
   * Matches the blanks that do not stand between digits. It also matches, without consuming
   * anything, where {@link #unpadded} has other work: at {@code $(}, at {@code )$} and at a final
   * dash.
   */
  private static final Pattern PADDING =
      Pattern.compile(
          "(?<!\\d)\\h++|\\h++(?!\\d)|(?=\\p{Sc}\\(|\\)\\p{Sc}|[-\u2013\u2014]\\p{Sc}?$)");

  final Option option;
  private final String example;
  private final Pattern form;

  DecimalMark(Option option, char mark, char other, String example) {
    this.option = option;
    this.example = example;
    // The whole part is plain digits, or groups of three with the same separator throughout.
    this.form =
        Pattern.compile(
            "(?<sign>[-+]?)(?<whole>\\d+|[1-9]\\d{0,2}(?<group>[%s'\u2019\\h])\\d{3}(?:\\k<group>\\d{3})*+)(?:[%s](?<fraction>\\d+))?(?<exponent>[eE][-+]?\\d+)?"
                .formatted(other, mark));
  }

  /** Drops the padding of an accounting format, such as {@code $ (5.00)}, whose dash means 0. */
  static String unpadded(String cell) {
    if (!PADDING.matcher(cell).find()) {
      return cell;
    }
    // After the blanks are dropped, a lone dash becomes 0, "$(5)" becomes "($5)", and "5-$" becomes
    // "5$-". The currency sign then stands next to the digits, where CURRENCY finds it.
    return PADDING
        .matcher(cell)
        .replaceAll("")
        .replaceFirst("^(\\p{Sc}?)[-\u2013\u2014](\\p{Sc}?)$", "$1\\0$2")
        .replaceFirst("^(\\p{Sc})\\(", "($1")
        .replaceFirst("([-)])(\\p{Sc})$", "$2$1");
  }

  private Matcher matcher(String cell) {
    String number = CURRENCY.matcher(cell).replaceFirst("");
    Matcher negative = NEGATIVE.matcher(number);
    // Only one of the three groups has matched, and the others are empty.
    return form.matcher(negative.matches() ? negative.replaceFirst("-$1$2$3") : number);
  }

  /** The currency sign that {@link #plain} drops; empty if there is none. */
  static String currency(String cell) {
    Matcher sign = CURRENCY.matcher(unpadded(cell));
    return sign.find() ? Objects.requireNonNullElse(sign.group(1), sign.group(2)) : "";
  }

  boolean reads(String cell) {
    return matcher(cell).matches();
  }

  /** The same digits with a leading sign and a decimal point, and without groups or a currency. */
  String plain(String cell) {
    Matcher number = matcher(unpadded(cell));
    if (!number.matches()) {
      throw new IllegalArgumentException("want a number such as " + example);
    }
    return number.group("sign")
        + number.group("whole").replaceAll("\\D", "")
        + (number.group("fraction") == null ? "" : "." + number.group("fraction"))
        + Objects.requireNonNullElse(number.group("exponent"), "");
  }
}
