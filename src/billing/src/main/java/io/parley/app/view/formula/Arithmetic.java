package io.parley.app.view.formula;

import io.parley.app.view.payload.Decimals;
import io.parley.app.view.payload.Payload;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operators and functions of numbers in formulas. All are exact, and only the rounding
 * functions round. A division whose decimals may not end gives a {@link Fraction}, which the
 * formula must round before it can be a result.
 */
final class Arithmetic {
  private Arithmetic() {}

  static Node binary(char operator, int at, Node one, Node other) {
    List<Node> operands = List.of(Convert.toNumber(one), Convert.toNumber(other));
    Node fraction =
        operands.stream().filter(node -> node.type() == Type.FRACTION).findFirst().orElse(null);
    if (fraction != null || (operator == '/' && !alwaysEnds(other.literal()))) {
      // An error about a missing rounding points to the division.
      return Node.strict(
          Type.FRACTION,
          fraction == null ? at : fraction.at(),
          operands,
          values -> apply(operator, Fraction.of(values[0]), Fraction.of(values[1])));
    }
    return Node.strict(
        Type.NUMBER,
        one.at(),
        operands,
        values -> apply(operator, (BigDecimal) values[0], (BigDecimal) values[1]));
  }

  /** Whether every division by this constant has finite decimals: its only factors are 2 and 5. */
  private static boolean alwaysEnds(@Nullable Object divisor) {
    if (!(divisor instanceof BigDecimal number) || number.signum() == 0) {
      return false;
    }
    BigInteger digits = number.unscaledValue().abs();
    // A number has fewer factors 2 or 5 than bits, so it divides this power of ten exactly if it
    // has no other prime factor.
    return BigInteger.TEN.pow(digits.bitLength()).mod(digits).signum() == 0;
  }

  private static BigDecimal apply(char operator, BigDecimal one, BigDecimal other)
      throws UnreadableException {
    return switch (operator) {
      case '+' -> one.add(other);
      case '-' -> one.subtract(other);
      case '*' -> one.multiply(other);
      case '/' -> quotient(one, other);
      default -> one.remainder(divisor(other)).setScale(Math.max(one.scale(), other.scale()));
    };
  }

  /**
   * Divides by a constant that {@link #alwaysEnds}. The result keeps at least the dividend's
   * places, so 10.00 / 4 is 2.50.
   */
  private static BigDecimal quotient(BigDecimal one, BigDecimal other) {
    BigDecimal exact = one.divide(other).stripTrailingZeros();
    return exact.setScale(Math.max(one.scale(), exact.scale()));
  }

  private static Fraction apply(char operator, Fraction one, Fraction other)
      throws UnreadableException {
    if (operator == '/' || operator == '%') {
      // This only throws for a divisor of zero.
      divisor(other.numerator());
    }
    return switch (operator) {
      case '+' -> one.plus(other);
      case '-' -> one.minus(other);
      case '*' -> one.times(other);
      case '/' -> one.over(other);
      default -> one.remainder(other);
    };
  }

  private static BigDecimal divisor(BigDecimal number) throws UnreadableException {
    if (number.signum() == 0) {
      throw new UnreadableException(
          "got a division by zero; nullif(divisor, 0) gives no value instead");
    }
    return number;
  }

  /** Turns a divisor of zero into null, so that one empty group does not fail a table of ratios. */
  static Node nullIfZero(Node divisor) {
    // Such a constant is not zero. It must stay a literal, or binary() would make the quotient a
    // fraction that needs rounding.
    if (alwaysEnds(divisor.literal())) {
      return divisor;
    }
    Node number = Convert.toNumber(divisor);
    return Node.of(
        number.type(),
        number.at(),
        List.of(number),
        scope -> {
          Object value = number.in(scope);
          return value == null || Fraction.compare(value, BigDecimal.ZERO) == 0 ? null : value;
        });
  }

  static Node negated(int at, Node operand) {
    if (operand.literal() instanceof BigDecimal number) {
      return Node.constant(Type.NUMBER, at, number.negate());
    }
    Node number = Convert.toNumber(operand);
    return Node.strict(number.type(), number.at(), List.of(number), values -> negate(values[0]));
  }

  private static Object negate(Object number) {
    return number instanceof Fraction fraction
        ? fraction.negated()
        : ((BigDecimal) number).negate();
  }

  static Node abs(int at, Node operand) {
    Node number = Convert.toNumber(operand);
    return Node.strict(
        number.type(),
        at,
        List.of(number),
        values -> Fraction.compare(values[0], BigDecimal.ZERO) < 0 ? negate(values[0]) : values[0]);
  }

  static Node round(int at, List<Node> arguments) {
    if (arguments.size() == 1) {
      return rounded(at, arguments.get(0), 0, RoundingMode.HALF_UP);
    }
    if (!(arguments.get(1).literal() instanceof BigDecimal places)
        || places.scale() > 0
        || places.abs().compareTo(BigDecimal.valueOf(Decimals.DIGITS)) > 0) {
      throw new FormulaException(
          arguments.get(1).at(),
          "want the decimal places as a whole number up to " + Decimals.DIGITS);
    }
    return rounded(at, arguments.get(0), places.intValue(), RoundingMode.HALF_UP);
  }

  static Node rounded(int at, Node operand, int places, RoundingMode mode) {
    return Node.strict(
        Type.NUMBER,
        at,
        List.of(Convert.toNumber(operand)),
        values -> {
          BigDecimal rounded =
              values[0] instanceof Fraction fraction
                  ? fraction.numerator().divide(fraction.denominator(), places, mode)
                  : ((BigDecimal) values[0]).setScale(places, mode);
          return places < 0 ? rounded.setScale(0) : rounded;
        });
  }

  /**
   * Adds a term up over the elements of an array.
   *
   * @param term the expression to add up, whose names are members of an element
   */
  static Node sum(int at, Node array, Node term) {
    Pointer path = array.name();
    if (path == null) {
      throw new FormulaException(
          array.at(), "want the name of an array, as in sum(lines, quantity * price)");
    }
    if (array.type() != Type.ANY) {
      throw new FormulaException(
          at,
          "sum adds up an array within one entry, and cannot test totals. To test the groups, use having");
    }
    Node number = Convert.toDecimal(term);
    Node.Evaluation evaluation =
        scope -> {
          // The array may be JSON within a text, and a single value counts as an array of one.
          Payload reader = Payload.empty(true);
          Object value = reader.decoded(array.in(scope));
          BigDecimal sum = null;
          for (Object element :
              value instanceof List<?> items ? items : Collections.singletonList(value)) {
            Scope members = name -> reader.withNulls(reader.in(element, name.tokens()));
            if (!reader.isAbsent(element)
                && number.in(scope.within(members)) instanceof BigDecimal one) {
              sum = sum == null ? one : sum.add(one);
            }
          }
          return sum;
        };
    // Report the term's names as paths through the array: sum(lines, price) reads lines[*].price.
    List<Pointer> paths = new ArrayList<>(array.paths());
    for (Pointer member : term.paths()) {
      if (!member.tokens().isEmpty()) {
        List<String> tokens = new ArrayList<>(path.tokens());
        if (!tokens.contains(Pointer.EACH)) {
          tokens.add(Pointer.EACH);
        }
        tokens.addAll(member.tokens());
        paths.add(new Pointer(path + "[*]." + member, path.root(), List.copyOf(tokens)));
      }
    }
    return new Node(Type.NUMBER, at, evaluation, null, null, List.copyOf(paths), List.of());
  }
}
