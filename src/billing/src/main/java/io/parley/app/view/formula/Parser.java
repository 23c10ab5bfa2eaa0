package io.parley.app.view.formula;

import io.parley.app.view.formula.Lexer.Kind;
import io.parley.app.view.formula.Lexer.Token;
import io.parley.app.view.payload.Decimals;
import io.parley.crdt.InvalidInputException;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A recursive-descent parser of formulas, with the precedence of PostgreSQL. Each method reads one
 * level, the loosest first, and returns a {@link Node} that can be evaluated.
 *
 * <p>Operands pass through {@link Traits} on the way, which notes them for warnings and returns the
 * right operand unchanged. The web page has a second parser in JavaScript, whose errors must be the
 * same.
 */
final class Parser {
  private final String text;
  private final TokenCursor in;

  /** Resolves names. {@link #arraySum} replaces it while it parses a term. */
  private Names names;

  /** The calls of {@code sum} so far, by which a divisor is seen to contain one. */
  private int sums;

  private final Traits traits;

  private Parser(String text, Names names, Traits traits) {
    this.traits = traits;
    this.text = text;
    this.in = new TokenCursor(text);
    this.names = names;
  }

  static Node parse(String text, Names names, Traits traits) {
    Parser parser = new Parser(text, names, traits);
    Node node = parser.or();
    if (parser.in.peek().kind() != Kind.END) {
      throw parser.in.unexpected("an operator or the end");
    }
    return node;
  }

  private Node or() {
    Node node = and();
    while (in.takeOperator("or")) {
      node = Logic.either(node, and());
    }
    return node;
  }

  private Node and() {
    Node node = not();
    while (in.takeOperator("and")) {
      node = Logic.both(node, not());
    }
    return node;
  }

  private Node not() {
    return in.takeOperator("not") ? Logic.not(in.nested(this::not)) : is();
  }

  private Node is() {
    Node node = comparison();
    while (in.takeOperator("is")) {
      boolean negated = in.take("not");
      if (in.take("distinct")) {
        in.expect("from");
        node =
            Comparison.isDistinct(
                node, traits.related(node, traits.equated(node, comparison()), false));
      } else {
        in.expect("null");
        node = Comparison.isNull(node);
      }
      node = negated ? Logic.not(node) : node;
    }
    return node;
  }

  private Node comparison() {
    Node node = predicate();
    if (in.takeOperator("<>") || in.takeOperator("!=")) {
      return Logic.not(Comparison.of("=", node, traits.compared(node, predicate(), false)));
    }
    for (String operator : List.of("=", "<", "<=", ">", ">=")) {
      if (in.takeOperator(operator)) {
        Node other = traits.compared(node, predicate(), !operator.equals("="));
        return Comparison.of(
            operator, node, operator.equals("=") ? traits.equated(node, other) : other);
      }
    }
    return node;
  }

  private Node predicate() {
    Node operand = concatenation();
    boolean negated = in.take("not");
    Node node;
    if (in.takeOperator("between")) {
      Node low = traits.related(operand, concatenation(), true);
      in.expect("and");
      node = Comparison.between(operand, low, traits.related(operand, concatenation(), true));
    } else if (in.takeOperator("in")) {
      List<Node> items = arguments();
      // equated() warns that a test for '' is never true, which would be wrong for "not in".
      items.forEach(
          item -> traits.compared(operand, negated ? item : traits.equated(operand, item), false));
      node = Comparison.in(operand, items);
    } else if (in.takeOperator("like")) {
      node = Like.of(operand, concatenation(), false);
    } else if (in.takeOperator("ilike")) {
      node = Like.of(operand, concatenation(), true);
    } else if (negated) {
      throw in.unexpected("in, between, like or ilike");
    } else {
      return operand;
    }
    return negated ? Logic.not(node) : node;
  }

  private Node concatenation() {
    Node node = sum();
    while (in.takeOperator("||")) {
      node =
          Node.strict(
              Type.TEXT,
              node.at(),
              Convert.all(List.of(node, traits.joined(node, sum())), Type.TEXT),
              values -> TextFunctions.join((String) values[0], (String) values[1]));
    }
    return node;
  }

  private Node sum() {
    Node node = product();
    for (Token token = in.peek(); in.takeOperator("+") || in.takeOperator("-"); token = in.peek()) {
      node =
          Arithmetic.binary(
              token.text().charAt(0), token.at(), node, traits.calculated(node, product()));
    }
    return node;
  }

  private Node product() {
    Node node = zoned();
    for (Token token = in.peek();
        in.takeOperator("*") || in.takeOperator("/") || in.takeOperator("%");
        token = in.peek()) {
      int sumsBefore = sums;
      Node other = traits.calculated(node, zoned());
      if (token.is("/")) {
        traits.divisors.addAll(other.paths());
        traits.dividesBySum |= sums > sumsBefore;
      }
      // In a formula over totals, a division by zero gives null instead of failing the query.
      if (names instanceof TotalNames && !token.is("*")) {
        other = Arithmetic.nullIfZero(other);
      }
      node = Arithmetic.binary(token.text().charAt(0), token.at(), node, other);
    }
    return node;
  }

  private Node zoned() {
    Node node = signed();
    while (in.isAtTimeZone() && in.takeOperator("at")) {
      in.expect("time");
      in.expect("zone");
      ZoneId zone = Extract.zone(in.advance());
      traits.zones.add(zone);
      node = Extract.atZone(node, zone);
    }
    return node;
  }

  private Node signed() {
    int at = in.peek().at();
    if (in.takeOperator("-")) {
      return Arithmetic.negated(at, in.nested(this::signed));
    }
    return in.takeOperator("+") ? Convert.toNumber(in.nested(this::signed)) : operand();
  }

  private Node operand() {
    Token token = in.peek();
    if (in.take("(")) {
      Node node = in.nested(this::or);
      in.expect(")");
      return node;
    }
    in.count();
    if (in.take("case")) {
      return in.nested(() -> cases(token.at()));
    }
    if (in.take("null")) {
      return Node.constant(Type.ANY, token.at(), null);
    }
    if (in.take("true") || in.take("false")) {
      return Node.constant(Type.BOOLEAN, token.at(), token.is("true"));
    }
    if (token.kind() == Kind.SYMBOL || token.kind() == Kind.END || token.isKeyword()) {
      throw in.unexpected(
          token.is("/")
              ? "a name without a slash, such as data.amount"
              : "a name, a number or a text");
    }
    in.advance();
    return switch (token.kind()) {
      case NUMBER -> number(token);
      case TEXT -> Node.constant(Type.TEXT, token.at(), token.text());
      default -> token.kind() == Kind.WORD && in.peek().is("(") ? call(token) : name(token);
    };
  }

  private static Node number(Token token) {
    try {
      return Node.constant(Type.NUMBER, token.at(), Decimals.parse(token.text()));
    } catch (UnreadableException e) {
      throw new FormulaException(token.at(), String.valueOf(e.getMessage()));
    }
  }

  private Node cases(int at) {
    Node subject = in.peek().is("when") ? null : or();
    List<Node> conditions = new ArrayList<>();
    List<Node> results = new ArrayList<>();
    in.expect("when");
    do {
      conditions.add(
          subject == null ? or() : traits.compared(subject, traits.equated(subject, or()), false));
      in.expect("then");
      results.add(or());
    } while (in.take("when"));
    results.add(in.take("else") ? or() : Node.constant(Type.ANY, at, null));
    in.expect("end");
    return Choice.ofCase(at, subject, conditions, results);
  }

  private Node windowFunction(Token token) {
    if (!(names instanceof TotalNames totals)) {
      throw new FormulaException(
          token.at(),
          "%s reads totals, so it works only in derive and having".formatted(token.shown()));
    }
    var function = TotalNames.WindowFunction.valueOf(token.text().toUpperCase(Locale.ROOT));
    in.expect("(");
    Node argument =
        token.is("running") ? Convert.toDecimal(in.nested(this::or)) : in.nested(this::or);
    in.expect(")");
    try {
      return Node.named(
          token.at(), totals.call(function, new Formula(text, argument, traits)), argument.type());
    } catch (InvalidInputException e) {
      throw new FormulaException(token.at(), String.valueOf(e.getMessage()));
    }
  }

  private Node call(Token function) {
    if (function.is("total") || function.is("previous") || function.is("running")) {
      return windowFunction(function);
    }
    if (names instanceof TotalNames
        && Stream.of("sum", "count", "avg", "min", "max").anyMatch(function::is)) {
      throw new FormulaException(
          function.at(),
          "the view's values are totals already, so write a value's name without "
              + function.shown()
              + ". For all groups together, write total(name)");
    }
    if (!function.is("sum") && !function.is("extract")) {
      Function<List<Node>, Node> named = Functions.named(function);
      List<Node> all = arguments();
      return traits.called(function, all, named.apply(all));
    }
    in.expect("(");
    Node node = in.nested(() -> function.is("sum") ? arraySum(function.at()) : extract());
    in.expect(")");
    return node;
  }

  private Node extract() {
    Token part = in.peek();
    if (part.kind() != Kind.WORD) {
      throw in.unexpected("a part of a time, as in extract(hour from time)");
    }
    in.advance();
    in.expect("from");
    traits.extracted.add(Lexer.lowerAscii(part.text()));
    return Extract.of(part, or());
  }

  /**
   * Reads {@code sum(array)} or {@code sum(array, term)}. A term's names are an element's members.
   */
  private Node arraySum(int at) {
    sums++;
    Node array = or();
    if (!in.take(",")) {
      // sum(array) adds up the elements themselves, which a pointer without tokens reads.
      return Arithmetic.sum(
          at,
          array,
          Node.named(
              at, new Pointer(String.valueOf(array.name()), Pointer.PAYLOAD, List.of()), Type.ANY));
    }
    Names outer = names;
    names = written -> new Names.Meaning(written, Type.ANY);
    Node term = or();
    names = outer;
    return Arithmetic.sum(at, array, term);
  }

  private List<Node> arguments() {
    List<Node> all = new ArrayList<>();
    in.expect("(");
    do {
      all.add(in.nested(this::or));
    } while (in.take(","));
    in.expect(")");
    return all;
  }

  private Node name(Token first) {
    List<String> path = new ArrayList<>(List.of(first.text()));
    while (in.peek().is(".") || in.peek().is("[")) {
      // This consumes the "." or the "[", and is true for the dot.
      boolean member = in.take(".") || !in.take("[");
      Token token = in.peek();
      if (member
          ? token.kind() != Kind.WORD && token.kind() != Kind.NAME
          : !token.is(Pointer.EACH) && !token.isIndex()) {
        throw in.unexpected(
            member
                ? "a name. For the elements of an array, write [0] or [*]"
                : "an index from 0, or *");
      }
      path.add(token.text());
      in.advance();
      if (!member) {
        in.expect("]");
      }
    }
    String written = text.substring(first.at(), in.previous().end());
    if (in.peek().isName() && !in.isAtTimeZone()) {
      throw in.unexpected("an operator. A name with a space needs double quotes");
    }
    try {
      Names.Meaning meaning =
          names.resolve(new Pointer(written, Pointer.PAYLOAD, List.copyOf(path)));
      return Node.named(first.at(), meaning.pointer(), meaning.type());
    } catch (InvalidInputException e) {
      throw new FormulaException(first.at(), String.valueOf(e.getMessage()));
    }
  }
}
