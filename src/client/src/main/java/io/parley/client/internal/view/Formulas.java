package io.parley.client.internal.view;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts arguments into the formula of a filter as literals. */
public final class Formulas {
  /** A quoted text or name, or a placeholder. A doubled quote reads as two neighbouring texts. */
  private static final Pattern QUOTED_OR_PLACEHOLDER =
      Pattern.compile("'[^']*+'?|\"[^\"]*+\"?|\\?");

  /** The digits that a formula's number may have on each side of its point. */
  private static final int DIGITS = 38;

  private Formulas() {}

  public static String bind(String formula, Object[] arguments) {
    if (Objects.requireNonNull(formula, "formula").isBlank()) {
      throw new IllegalArgumentException("filter: got a blank text, want a formula");
    }
    Matcher token = QUOTED_OR_PLACEHOLDER.matcher(formula);
    StringBuilder bound = new StringBuilder();
    int placeholders = 0;
    while (token.find()) {
      // Quoted parts are skipped, and copied by the next append. Surplus placeholders are only
      // counted, for the message below.
      if (token.group().equals("?") && placeholders++ < arguments.length) {
        token.appendReplacement(
            bound, Matcher.quoteReplacement(literal(arguments[placeholders - 1])));
      }
    }
    if (placeholders != arguments.length) {
      throw new IllegalArgumentException(
          "filter: got %s arguments, want %s, one for each ? outside quotes"
              .formatted(arguments.length, placeholders));
    }
    return token.appendTail(bound).toString();
  }

  private static String literal(Object argument) {
    Objects.requireNonNull(argument, "filter: got a null argument; write \"is null\" instead");
    return switch (argument) {
      case CharSequence text -> "'" + text.toString().replace("'", "''") + "'";
      case Number number -> decimal(number);
      case Boolean _ -> argument.toString();
      default ->
          throw new IllegalArgumentException(
              "filter: got an argument of %s, want a string, a number or a boolean"
                  .formatted(argument.getClass()));
    };
  }

  private static String decimal(Number number) {
    String wrong =
        "filter: got %s, want a number with at most %s digits on each side of the point"
            .formatted(number, DIGITS);
    BigDecimal exact;
    try {
      exact = new BigDecimal(number.toString());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(wrong, e);
    }
    if (exact.scale() > DIGITS || (long) exact.precision() - exact.scale() > DIGITS) {
      throw new IllegalArgumentException(wrong);
    }
    // A negative number gets parentheses, because "a -?" would otherwise have "--", a comment.
    return exact.signum() < 0 ? "(" + exact.toPlainString() + ")" : exact.toPlainString();
  }
}
