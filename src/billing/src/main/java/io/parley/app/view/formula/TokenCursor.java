package io.parley.app.view.formula;

import io.parley.app.view.formula.Lexer.Token;
import java.util.List;
import java.util.function.Supplier;

/**
 * The {@link Parser}'s position among the tokens of a formula. It also counts nodes and nesting, so
 * that a formula can neither overflow the stack nor take long to evaluate.
 */
final class TokenCursor {
  private static final int MAX_NODES = 256;
  private static final int MAX_DEPTH = 32;

  private final List<Token> tokens;
  private int next;
  private int nodes;
  private int depth;

  TokenCursor(String formula) {
    this.tokens = Lexer.tokens(formula);
  }

  /** Consumes the next token, whatever it is. */
  Token advance() {
    return tokens.get(next++);
  }

  /** The token that was consumed last. */
  Token previous() {
    return tokens.get(next - 1);
  }

  /**
   * Whether {@code at time} follows. The two words cannot be reserved as keywords, because formulas
   * in signed statements already use them as names.
   */
  boolean isAtTimeZone() {
    return peek().is("at") && tokens.get(next + 1).is("time");
  }

  /** Parses a part one level deeper, within the limit on nesting. */
  Node nested(Supplier<Node> part) {
    if (++depth > MAX_DEPTH) {
      throw new FormulaException(
          peek().at(), "got more than %s levels, want fewer".formatted(MAX_DEPTH));
    }
    Node node = part.get();
    depth--;
    return node;
  }

  /** Counts an operator or operand against the limit. */
  void count() {
    if (++nodes > MAX_NODES) {
      throw new FormulaException(
          peek().at(), "got more than %s operators and operands, want fewer".formatted(MAX_NODES));
    }
  }

  Token peek() {
    return tokens.get(next);
  }

  /** Consumes the next token if it is this symbol or keyword. */
  boolean take(String wanted) {
    boolean found = peek().is(wanted);
    next += found ? 1 : 0;
    return found;
  }

  /** As {@link #take}, and counts the token against the limit. */
  boolean takeOperator(String wanted) {
    if (peek().is(wanted)) {
      count();
    }
    return take(wanted);
  }

  void expect(String wanted) {
    if (!take(wanted)) {
      throw unexpected('"' + wanted + '"');
    }
  }

  FormulaException unexpected(String want) {
    return new FormulaException(peek().at(), "got %s, want %s".formatted(peek().shown(), want));
  }
}
