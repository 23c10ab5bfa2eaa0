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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Parses a formula with the precedence that PostgreSQL has. Each method reads one level, the
 * loosest first.
 */
final class Parser {
  private static final int MAX_NODES = 256;
  private static final int MAX_DEPTH = 32;

  private final String text;
  private final List<Token> tokens;
  private Names names;
  private int next;
  private int nodes;
  private int depth;
  private int sums;
  private final Traits traits;

  private Parser(String text, Names names, Traits traits) {
    this.traits = traits;
    this.text = text;
    this.tokens = Lexer.tokens(text);
    this.names = names;
  }

  static Node parse(String text, Names names, Traits traits) {
    Parser parser = new Parser(text, names, traits);
    Node node = parser.or();
    if (parser.peek().kind() != Kind.END) {
      throw parser.unexpected("an operator or the end");
    }
    return node;
  }

  private Node or() {
    Node node = and();
    while (takeOperator("or")) {
      node = Logic.either(node, and());
    }
    return node;
  }

  private Node and() {
    Node node = not();
    while (takeOperator("and")) {
      node = Logic.both(node, not());
    }
    return node;
  }

  private Node not() {
    return takeOperator("not") ? Logic.not(nested(this::not)) : is();
  }

  private Node is() {
    Node node = comparison();
    while (takeOperator("is")) {
      boolean negated = take("not");
      if (take("distinct")) {
        expect("from");
        node =
            Comparison.isDistinct(
                node, traits.related(node, traits.equated(node, comparison()), false));
      } else {
        expect("null");
        node = Comparison.isNull(node);
      }
      node = negated ? Logic.not(node) : node;
    }
    return node;
  }

  private Node comparison() {
    Node node = predicate();
    if (takeOperator("<>") || takeOperator("!=")) {
      return Logic.not(Comparison.of("=", node, traits.compared(node, predicate(), false)));
    }
    for (String operator : List.of("=", "<", "<=", ">", ">=")) {
      if (takeOperator(operator)) {
        Node other = traits.compared(node, predicate(), !operator.equals("="));
        return Comparison.of(
            operator, node, operator.equals("=") ? traits.equated(node, other) : other);
      }
    }
    return node;
  }

  private Node predicate() {
    Node operand = concatenation();
    boolean negated = take("not");
    Node node;
    if (takeOperator("between")) {
      Node low = traits.related(operand, concatenation(), true);
      expect("and");
      node = Comparison.between(operand, low, traits.related(operand, concatenation(), true));
    } else if (takeOperator("in")) {
      List<Node> items = arguments();
      items.forEach(
          item -> traits.compared(operand, negated ? item : traits.equated(operand, item), false));
      node = Comparison.in(operand, items);
    } else if (takeOperator("like")) {
      node = Like.of(operand, concatenation(), false);
    } else if (takeOperator("ilike")) {
      node = Like.of(operand, concatenation(), true);
    } else if (negated) {
      throw unexpected("in, between, like or ilike");
    } else {
      return operand;
    }
    return negated ? Logic.not(node) : node;
  }

  private Node concatenation() {
    Node node = sum();
    while (takeOperator("||")) {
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
    for (Token token = peek(); takeOperator("+") || takeOperator("-"); token = peek()) {
      node =
          Arithmetic.binary(
              token.text().charAt(0), token.at(), node, traits.calculated(node, product()));
    }
    return node;
  }

  private Node product() {
    Node node = zoned();
    for (Token token = peek();
        takeOperator("*") || takeOperator("/") || takeOperator("%");
        token = peek()) {
      int sumsBefore = sums;
      Node other = traits.calculated(node, zoned());
      if (token.is("/")) {
        traits.divisors.addAll(other.paths());
        traits.dividesBySum |= sums > sumsBefore;
      }
      if (names instanceof TotalNames && !token.is("*")) {
        other = Arithmetic.nullIfZero(other);
      }
      node = Arithmetic.binary(token.text().charAt(0), token.at(), node, other);
    }
    return node;
  }

  private Node zoned() {
    Node node = signed();
    while (isAtTimeZone() && takeOperator("at")) {
      expect("time");
      expect("zone");
      ZoneId zone = Extract.zone(tokens.get(next++));
      traits.zones.add(zone);
      node = Extract.atZone(node, zone);
    }
    return node;
  }

  /** These words are no keywords, because signed formulas have them as names. */
  private boolean isAtTimeZone() {
    return peek().is("at") && tokens.get(next + 1).is("time");
  }

  private Node signed() {
    int at = peek().at();
    if (takeOperator("-")) {
      return Arithmetic.negated(at, nested(this::signed));
    }
    return takeOperator("+") ? Convert.toNumber(nested(this::signed)) : operand();
  }

  private Node operand() {
    Token token = peek();
    if (take("(")) {
      Node node = nested(this::or);
      expect(")");
      return node;
    }
    count();
    if (take("case")) {
      return nested(() -> cases(token.at()));
    }
    if (take("null")) {
      return Node.constant(Type.ANY, token.at(), null);
    }
    if (take("true") || take("false")) {
      return Node.constant(Type.BOOLEAN, token.at(), token.is("true"));
    }
    if (token.kind() == Kind.SYMBOL || token.kind() == Kind.END || isKeyword(token)) {
      throw unexpected(
          token.is("/")
              ? "a name without a slash, such as data.amount"
              : "a name, a number or a text");
    }
    next++;
    return switch (token.kind()) {
      case NUMBER -> number(token);
      case TEXT -> Node.constant(Type.TEXT, token.at(), token.text());
      default -> token.kind() == Kind.WORD && peek().is("(") ? call(token) : name(token);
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
    Node subject = peek().is("when") ? null : or();
    List<Node> conditions = new ArrayList<>();
    List<Node> results = new ArrayList<>();
    expect("when");
    do {
      conditions.add(
          subject == null ? or() : traits.compared(subject, traits.equated(subject, or()), false));
      expect("then");
      results.add(or());
    } while (take("when"));
    results.add(take("else") ? or() : Node.constant(Type.ANY, at, null));
    expect("end");
    return Choice.ofCase(at, subject, conditions, results);
  }

  private Node windowFunction(Token token) {
    if (!(names instanceof TotalNames totals)) {
      throw new FormulaException(
          token.at(),
          "%s reads totals, so it works only in derive and having".formatted(token.shown()));
    }
    var function = TotalNames.WindowFunction.valueOf(token.text().toUpperCase(Locale.ROOT));
    expect("(");
    Node argument = token.is("running") ? Convert.toDecimal(nested(this::or)) : nested(this::or);
    expect(")");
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
    expect("(");
    Node node = nested(() -> function.is("sum") ? arraySum(function.at()) : extract());
    expect(")");
    return node;
  }

  private Node extract() {
    Token part = peek();
    if (part.kind() != Kind.WORD) {
      throw unexpected("a part of a time, as in extract(hour from time)");
    }
    next++;
    expect("from");
    traits.extracted.add(Lexer.lowerAscii(part.text()));
    return Extract.of(part, or());
  }

  private Node arraySum(int at) {
    sums++;
    Node array = or();
    if (!take(",")) {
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
    expect("(");
    do {
      all.add(nested(this::or));
    } while (take(","));
    expect(")");
    return all;
  }

  private Node name(Token first) {
    List<String> path = new ArrayList<>(List.of(first.text()));
    while (peek().is(".") || peek().is("[")) {
      boolean member = take(".") || !take("[");
      Token token = peek();
      if (member
          ? token.kind() != Kind.WORD && token.kind() != Kind.NAME
          : !token.is(Pointer.EACH) && !isIndex(token)) {
        throw unexpected(
            member
                ? "a name. For the elements of an array, write [0] or [*]"
                : "an index from 0, or *");
      }
      path.add(token.text());
      next++;
      if (!member) {
        expect("]");
      }
    }
    String written = text.substring(first.at(), tokens.get(next - 1).end());
    if (isName(peek()) && !isAtTimeZone()) {
      throw unexpected("an operator. A name with a space needs double quotes");
    }
    try {
      Names.Meaning meaning =
          names.resolve(new Pointer(written, Pointer.PAYLOAD, List.copyOf(path)));
      return Node.named(first.at(), meaning.pointer(), meaning.type());
    } catch (InvalidInputException e) {
      throw new FormulaException(first.at(), String.valueOf(e.getMessage()));
    }
  }

  static boolean needsQuotes(String name) {
    return !Lexer.WORD.matcher(name).matches() || Lexer.KEYWORDS.contains(Lexer.lowerAscii(name));
  }

  private static boolean isIndex(Token token) {
    return token.kind() == Kind.NUMBER && token.text().matches("0|[1-9][0-9]*");
  }

  private static boolean isName(Token token) {
    return token.kind() == Kind.WORD && !isKeyword(token);
  }

  private static boolean isKeyword(Token token) {
    return token.kind() == Kind.WORD && Lexer.KEYWORDS.contains(Lexer.lowerAscii(token.text()));
  }

  private Node nested(Supplier<Node> part) {
    if (++depth > MAX_DEPTH) {
      throw new FormulaException(
          peek().at(), "got more than %s levels, want fewer".formatted(MAX_DEPTH));
    }
    Node node = part.get();
    depth--;
    return node;
  }

  private void count() {
    if (++nodes > MAX_NODES) {
      throw new FormulaException(
          peek().at(), "got more than %s operators and operands, want fewer".formatted(MAX_NODES));
    }
  }

  private Token peek() {
    return tokens.get(next);
  }

  private boolean take(String wanted) {
    boolean found = peek().is(wanted);
    next += found ? 1 : 0;
    return found;
  }

  private boolean takeOperator(String wanted) {
    if (peek().is(wanted)) {
      count();
    }
    return take(wanted);
  }

  private void expect(String wanted) {
    if (!take(wanted)) {
      throw unexpected('"' + wanted + '"');
    }
  }

  private FormulaException unexpected(String want) {
    return new FormulaException(peek().at(), "got %s, want %s".formatted(peek().shown(), want));
  }
}
