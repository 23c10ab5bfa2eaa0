package io.parley.cli.remote;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Terminal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node has refused a formula. The user sees the formula with a caret under the mistake. */
public final class FormulaException extends CommandException {
  private static final Pattern DETAIL =
      Pattern.compile(
          "(filter|having|computed|derive|formula)(?:\\.(.+?))?: at position ([1-9][0-9]{0,5}):");

  /** The characters shown on each side of the mistake. A line that wraps misplaces the caret. */
  private static final int CONTEXT = 36;

  private final String formula;
  private final int position;

  private FormulaException(ApiException refusal, String formula, int position) {
    super(refusal.exit, String.valueOf(refusal.getMessage()), refusal);
    this.formula = formula;
    this.position = position;
  }

  /**
   * Returns the refusal itself unless it is about one of these formulas.
   *
   * @param formulas under the names that errors give them, such as {@code filter} and {@code
   *     computed}
   */
  public static CommandException explain(ApiException refusal, Fields formulas) {
    Matcher detail = DETAIL.matcher(refusal.problem.text("detail"));
    if (!detail.lookingAt()) {
      return refusal;
    }
    String member = detail.group(1);
    String name = detail.group(2);
    String formula = name == null ? formulas.text(member) : formulas.object(member).text(name);
    return formula.isEmpty()
        ? refusal
        : new FormulaException(refusal, formula, Integer.parseInt(detail.group(3)));
  }

  @Override
  public List<String> details() {
    int[] characters = formula.replaceAll("[\t\r\n]", " ").codePoints().toArray();
    int at = Math.min(position - 1, characters.length);
    int from = Math.max(0, at - CONTEXT);
    int to = Math.min(characters.length, from + 2 * CONTEXT);
    String before =
        Terminal.escaped((from > 0 ? "  ..." : "  ") + new String(characters, from, at - from));
    return List.of(
        before + new String(characters, at, to - at) + (to < characters.length ? "..." : ""),
        " ".repeat(before.codePointCount(0, before.length())) + "^");
  }
}
