package io.parley.app.view.formula;

import io.parley.app.view.payload.Decimals;
import io.parley.json.JsonTree;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The comparisons of formulas. A value that is an array matches if an element does, and a
 * comparison with null gives null, as in SQL. Two texts that are both times are compared as times;
 * see {@link TimeOperand}.
 *
 * <p>Both operands are converted to one type, which {@link Convert#common} chooses while parsing. A
 * name from the payload has no type of its own, so the other operand decides:
 *
 * <ul>
 *   <li>Against a number, it is read as a number. A scalar that is none is unequal, so {@code code
 *       = 404} is false for "n/a". But {@code code < 404} fails, because there is no right answer.
 *   <li>Against a condition, it must be true or false.
 *   <li>Against a text, it is read as a text, so {@code id = '7'} is false for "07".
 *   <li>Two such names are compared as numbers if both values are numbers, and otherwise as texts.
 * </ul>
 */
final class Comparison {
  /** Tests a value that is no array. */
  @FunctionalInterface
  interface Test {
    @Nullable Boolean apply(@Nullable Object value) throws UnreadableException;
  }

  /** Stands for a value that is compared with a number, and is none. */
  private static final Object NO_NUMBER = new Object();

  private final Node left;
  private final Node right;
  private final @Nullable TimeOperand leftTime;
  private final @Nullable TimeOperand rightTime;
  private final Type type;

  /** False if the operator only tests for equality. */
  private final boolean orders;

  /** Applies the operator to an order, as {@code compareTo} gives it. */
  private final IntPredicate holds;

  /**
   * @param operator one of {@code = < <= > >=}
   */
  Comparison(String operator, Node left, Node right) {
    this.left = left;
    this.right = right;
    this.leftTime = TimeOperand.of(left);
    this.rightTime = TimeOperand.of(right);
    this.type = Convert.common(List.of(left, right));
    this.orders = !operator.equals("=");
    this.holds =
        switch (operator) {
          case "<" -> order -> order < 0;
          case "<=" -> order -> order <= 0;
          case ">" -> order -> order > 0;
          case ">=" -> order -> order >= 0;
          default -> order -> order == 0;
        };
    for (Node operand : List.of(left, right)) {
      if (type.isNumeric()) {
        Convert.requireNumber(operand);
      } else if (type == Type.BOOLEAN) {
        Convert.requireBoolean(operand);
      }
    }
  }

  static Node of(String operator, Node left, Node right) {
    Comparison comparison = new Comparison(operator, left, right);
    return Node.of(
        Type.BOOLEAN,
        left.at(),
        List.of(left, right),
        scope -> comparison.test(scope, left.in(scope), right.in(scope)));
  }

  static Node in(Node left, List<Node> items) {
    List<Comparison> all = items.stream().map(item -> new Comparison("=", left, item)).toList();
    return Node.of(
        Type.BOOLEAN,
        left.at(),
        Stream.concat(Stream.of(left), items.stream()).toList(),
        scope -> {
          Object value = left.in(scope);
          Boolean found = false;
          for (int i = 0; i < all.size() && !Logic.isTrue(found); i++) {
            found = Logic.or(found, all.get(i).test(scope, value, items.get(i).in(scope)));
          }
          return found;
        });
  }

  static Node between(Node operand, Node low, Node high) {
    Comparison from = new Comparison(">=", operand, low);
    Comparison to = new Comparison("<=", operand, high);
    return Node.of(
        Type.BOOLEAN,
        operand.at(),
        List.of(operand, low, high),
        scope -> {
          Object value = operand.in(scope);
          Object least = low.in(scope);
          Object most = high.in(scope);
          requireOneArray(value, least);
          requireOneArray(value, most);
          return any(
              value, one -> Logic.and(from.test(scope, one, least), to.test(scope, one, most)));
        });
  }

  static Node isNull(Node operand) {
    return Node.of(
        Type.BOOLEAN, operand.at(), List.of(operand), scope -> lacksValue(operand.in(scope)));
  }

  private static boolean lacksValue(@Nullable Object value) {
    return value == null
        || (value instanceof List<?> items && items.stream().allMatch(Objects::isNull));
  }

  static Node isDistinct(Node left, Node right) {
    Comparison equal = new Comparison("=", left, right);
    return Node.of(
        Type.BOOLEAN,
        left.at(),
        List.of(left, right),
        scope -> {
          Object one = left.in(scope);
          Object other = right.in(scope);
          return (lacksValue(one) || lacksValue(other))
              ? lacksValue(one) != lacksValue(other)
              : !Logic.isTrue(equal.test(scope, one, other));
        });
  }

  /** Applies a test to a value, or to the elements of an array until one passes. */
  static @Nullable Boolean any(@Nullable Object value, Test test) throws UnreadableException {
    if (!(value instanceof List<?> items)) {
      return test.apply(value);
    }
    // An empty array counts as an absent value.
    Boolean found = items.isEmpty() ? null : false;
    for (int i = 0; i < items.size() && !Logic.isTrue(found); i++) {
      if (items.get(i) instanceof List) {
        throw new UnreadableException("got an array within an array, want single values");
      }
      found = Logic.or(found, test.apply(items.get(i)));
    }
    return found;
  }

  private static void requireOneArray(@Nullable Object one, @Nullable Object other)
      throws UnreadableException {
    if (one instanceof List && other instanceof List) {
      throw new UnreadableException("got two arrays to compare, want at most one");
    }
  }

  @Nullable Boolean test(Scope scope, @Nullable Object one, @Nullable Object other)
      throws UnreadableException {
    requireOneArray(one, other);
    if (one instanceof List) {
      return any(one, element -> single(scope, element, other));
    }
    return other instanceof List
        ? any(other, element -> single(scope, one, element))
        : single(scope, one, other);
  }

  private @Nullable Boolean single(Scope scope, @Nullable Object one, @Nullable Object other)
      throws UnreadableException {
    Object first = read(left, one);
    Object second = read(right, other);
    if (first == null || second == null) {
      return null;
    }
    Integer asTimes =
        leftTime == null || rightTime == null
            ? null
            : leftTime.compare(scope, (String) first, rightTime, (String) second, orders);
    if (asTimes != null) {
      return holds.test(asTimes);
    }
    return !NO_NUMBER.equals(first)
        && !NO_NUMBER.equals(second)
        && holds.test(order(type, first, second));
  }

  /** Converts an operand's value to the common type, by the rules in the class's description. */
  private @Nullable Object read(Node operand, @Nullable Object value) throws UnreadableException {
    if (value == null || operand.type().isNumeric()) {
      return value;
    }
    try {
      if (!type.isNumeric()) {
        return type == Type.BOOLEAN ? Convert.truth(value) : Convert.text(value);
      }
      return orders || !JsonTree.isScalar(value)
          ? Decimals.parse(value)
          : Objects.requireNonNullElse(Decimals.orNull(value), NO_NUMBER);
    } catch (UnreadableException e) {
      throw operand.blame(e);
    }
  }

  /** Orders two values that were converted to this type. For {@link Type#ANY}, both are strings. */
  static int order(Type type, Object one, Object other) {
    return switch (type) {
      case NUMBER, FRACTION -> Fraction.compare(one, other);
      case BOOLEAN -> Boolean.compare((Boolean) one, (Boolean) other);
      case TEXT -> byCodePoints((String) one, (String) other);
      case ANY -> {
        BigDecimal first = Decimals.orNull(one);
        BigDecimal second = first == null ? null : Decimals.orNull(other);
        yield first != null && second != null
            ? first.compareTo(second)
            : order(Type.TEXT, one, other);
      }
    };
  }

  private static int byCodePoints(String one, String other) {
    for (int i = 0; i < one.length() && i < other.length(); ) {
      int point = one.codePointAt(i);
      if (point != other.codePointAt(i)) {
        return Integer.compare(point, other.codePointAt(i));
      }
      i += Character.charCount(point);
    }
    return Integer.compare(one.length(), other.length());
  }
}
