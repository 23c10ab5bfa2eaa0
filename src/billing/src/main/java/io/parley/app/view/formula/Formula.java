package io.parley.app.view.formula;

import io.parley.app.view.payload.Decimals;
import io.parley.crdt.InvalidInputException;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A parsed formula: an expression in a subset of SQL, which is evaluated in a {@link Scope}. Two
 * formulas are equal if their texts are. Thread-safe.
 */
public final class Formula {
  private static final int MAX_CHARS = 4096;

  private final String text;
  private final Node root;
  private final Traits traits;
  private final boolean rounds;

  Formula(String text, Node root, Traits traits) {
    this.traits = traits;
    this.text = text;
    this.root = root;
    this.rounds = root.equals(traits.rounding);
  }

  /**
   * Parses a formula of any type.
   *
   * @param field begins the message of an {@link InvalidInputException}, which has the position
   */
  public static Formula parse(String field, String text, Names names) {
    return parse(field, text, names, Convert::finite);
  }

  /** As {@link #parse}, for a formula that is true or false. */
  public static Formula parseCondition(String field, String text, Names names) {
    return parse(field, text, names, Convert::toBoolean);
  }

  private static Formula parse(String field, String text, Names names, UnaryOperator<Node> result) {
    if (text.length() > MAX_CHARS) {
      throw new InvalidInputException(
          "%s: got %s characters, want at most %s".formatted(field, text.length(), MAX_CHARS));
    }
    try {
      if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
        throw new InvalidInputException(field + ": got a lone surrogate, want well-formed text");
      }
      Traits traits = new Traits();
      return new Formula(text, result.apply(Parser.parse(text, names, traits)), traits);
    } catch (FormulaException e) {
      throw new InvalidInputException(
          "%s: at position %s: %s"
              .formatted(field, text.codePointCount(0, e.at) + 1, e.getMessage()),
          e);
    }
  }

  /** How a formula names the value that these tokens of a pointer lead to. */
  public static String nameOf(List<String> tokens) {
    StringBuilder name = new StringBuilder();
    for (String token : tokens) {
      if (!name.isEmpty() && token.matches("\\*|0|[1-9][0-9]*")) {
        name.append('[').append(token).append(']');
      } else {
        name.append(name.isEmpty() ? "" : ".")
            .append(Lexer.needsQuotes(token) ? '"' + token.replace("\"", "\"\"") + '"' : token);
      }
    }
    return name.toString();
  }

  public String text() {
    return text;
  }

  public Type type() {
    return root.type();
  }

  /** The result as its {@link #type} describes it, for another formula to read. */
  public @Nullable Object value(Scope scope) throws UnreadableException {
    return root.in(scope);
  }

  public Traits traits() {
    return traits;
  }

  /** The names that it reads, each once. */
  public List<Pointer> paths() {
    return root.paths();
  }

  /** The result as a value of a JSON tree, in which a number is a {@link Scope#number}. */
  public @Nullable Object evaluate(Scope scope) throws UnreadableException {
    Object result = root.in(scope);
    if (!(result instanceof BigDecimal number)) {
      return result;
    }
    String plain = Decimals.checked(number).toPlainString();
    // Where a number is used as a text, such as a key, Scope.number may drop its trailing
    // zeros, so that 2.50 and 2.5 are one group. The time rules skip that for round(x, 2),
    // and keep "2.50": all its results have the same places, so equal numbers are equal
    // texts already.
    return rounds && scope.rules().compareTimes() ? plain : scope.number(plain);
  }

  /** Whether its last step is {@code round} with decimal places. */
  public boolean rounds() {
    return rounds;
  }

  /** The zone of its last step, if that is {@code at time zone}. */
  public @Nullable ZoneId zone() {
    return root.zone();
  }

  /** Whether a condition is true, and neither false nor null. */
  public boolean holds(Scope scope) throws UnreadableException {
    return Logic.isTrue(root.in(scope));
  }

  /** The parts of a condition that must all hold. Each has the text of the whole. */
  public List<Formula> conjuncts() {
    return Logic.conjuncts(root).stream().map(node -> new Formula(text, node, traits)).toList();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Formula formula && text.equals(formula.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
