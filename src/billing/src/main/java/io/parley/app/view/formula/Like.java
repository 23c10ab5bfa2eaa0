package io.parley.app.view.formula;

import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;

/** Matches a text with a pattern of SQL. It never backtracks further than to the last {@code %}. */
final class Like {
  private static final int ANY_RUN = -1;
  private static final int ANY_ONE = -2;

  private Like() {}

  static Node of(Node operand, Node pattern, boolean ignoresCase) {
    if (!(pattern.literal() instanceof String text)) {
      throw new FormulaException(
          pattern.at(), "want a pattern in single quotes, such as 'Delete%'");
    }
    int[] parts = parts(ignoresCase ? TextFunctions.lower(text) : text);
    Node subject = Convert.finite(operand);
    Comparison.Test test =
        value -> {
          if (value == null) {
            return null;
          }
          String whole = Convert.text(value);
          return matches(parts, ignoresCase ? TextFunctions.lower(whole) : whole);
        };
    return Node.of(
        Type.BOOLEAN,
        operand.at(),
        List.of(subject),
        scope -> Comparison.any(subject.in(scope), test));
  }

  /**
   * The pattern's code points, with {@link #ANY_RUN} for % and {@link #ANY_ONE} for _. A backslash
   * makes the next character literal.
   */
  private static int[] parts(String pattern) {
    IntStream.Builder parts = IntStream.builder();
    for (PrimitiveIterator.OfInt points = pattern.codePoints().iterator(); points.hasNext(); ) {
      int point = points.nextInt();
      parts.add(
          switch (point) {
            case '%' -> ANY_RUN;
            case '_' -> ANY_ONE;
            case '\\' -> points.hasNext() ? points.nextInt() : point;
            default -> point;
          });
    }
    return parts.build().toArray();
  }

  /** On a mismatch, the last {@code %} takes one more character, and the rest is tried again. */
  private static boolean matches(int[] parts, String text) {
    int part = 0;
    // afterRun is the part that follows the last %, or -1 before the first. runEnd is where the
    // text that this % has taken ends.
    int afterRun = -1;
    int runEnd = 0;
    for (int at = 0; at < text.length(); ) {
      int point = text.codePointAt(at);
      if (part < parts.length && parts[part] == ANY_RUN) {
        afterRun = ++part;
        runEnd = at;
      } else if (part < parts.length && (parts[part] == ANY_ONE || parts[part] == point)) {
        part++;
        at += Character.charCount(point);
      } else if (afterRun < 0) {
        return false;
      } else {
        runEnd += Character.charCount(text.codePointAt(runEnd));
        at = runEnd;
        part = afterRun;
      }
    }
    while (part < parts.length && parts[part] == ANY_RUN) {
      part++;
    }
    return part == parts.length;
  }
}
