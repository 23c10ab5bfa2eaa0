package io.parley.app.view.formula;

import io.parley.app.view.payload.Decimals;
import io.parley.json.JsonTree;
import io.parley.json.Numeral;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/**
 * Wraps an operand of a formula so that it gives the type that its operator needs. A mismatch that
 * the formula's text shows fails while parsing, and any other when an entry is read.
 */
final class Convert {

  /**
   * The limit of positions and lengths in texts. It fits an int with room to add a text's length.
   */
  private static final BigDecimal MAX_WHOLE = BigDecimal.valueOf(1_000_000_000);

  @FunctionalInterface
  private interface Conversion {
    Object apply(Object value) throws UnreadableException;
  }

  private Convert() {}

  private static Node converted(Node node, Type type, Conversion conversion) {
    return Node.of(
        type,
        node.at(),
        List.of(node),
        scope -> {
          Object value = node.in(scope);
          try {
            return value == null ? null : conversion.apply(value);
          } catch (UnreadableException e) {
            throw node.blame(e);
          }
        });
  }

  /** Converts to a number, which may be a fraction. */
  static Node toNumber(Node node) {
    requireNumber(node);
    return node.type().isNumeric() ? node : converted(node, Type.NUMBER, Decimals::parse);
  }

  static void requireNumber(Node node) {
    if (node.type() == Type.BOOLEAN) {
      throw new FormulaException(node.at(), "got a condition, want a number");
    }
    if (node.literal() instanceof String text && Decimals.orNull(text) == null) {
      throw new FormulaException(
          node.at(),
          "got the text %s, want a number. Join texts with ||, and write names in double quotes"
              .formatted(JsonTree.shown(text)));
    }
  }

  static Node toDecimal(Node node) {
    return finite(toNumber(node));
  }

  /** Refuses a fraction. */
  static Node finite(Node node) {
    if (node.type() == Type.FRACTION) {
      throw new FormulaException(
          node.at(),
          "got a division that may not end, want it within round, ceil or floor, as in round(a / b, 2)");
    }
    return node;
  }

  /** Converts to a whole number, whose value is an {@link Integer}. */
  static Node toWhole(Node node) {
    return converted(
        toDecimal(node),
        Type.NUMBER,
        value -> {
          BigDecimal number = (BigDecimal) value;
          if (number.stripTrailingZeros().scale() > 0 || number.abs().compareTo(MAX_WHOLE) > 0) {
            throw UnreadableException.of(
                number.toPlainString(), "a whole number up to " + MAX_WHOLE);
          }
          return number.intValue();
        });
  }

  static Node toText(Node node) {
    return node.type() == Type.TEXT ? node : converted(finite(node), Type.TEXT, Convert::text);
  }

  static String text(Object value) throws UnreadableException {
    if (value instanceof BigDecimal number) {
      return number.toPlainString();
    }
    if (!JsonTree.isScalar(value)) {
      throw UnreadableException.of(value, "a string, a number or a boolean");
    }
    return Numeral.textOf(value);
  }

  static Node toBoolean(Node node) {
    requireBoolean(node);
    return node.type() == Type.BOOLEAN ? node : converted(node, Type.BOOLEAN, Convert::truth);
  }

  static void requireBoolean(Node node) {
    if (node.type() != Type.BOOLEAN && node.type() != Type.ANY) {
      throw new FormulaException(
          node.at(),
          "got a %s, want a condition such as a > 0"
              .formatted(node.type() == Type.TEXT ? "text" : "number"));
    }
  }

  static Boolean truth(Object value) throws UnreadableException {
    return switch (JsonTree.isScalar(value) ? Lexer.lowerAscii(value.toString()) : "") {
      case "true" -> true;
      case "false" -> false;
      default -> throw UnreadableException.of(value, "true or false");
    };
  }

  /**
   * The type to which some operands are all converted: the first of fraction, number, boolean and
   * text that any of them has. So {@code 1 = '1.0'} compares numbers.
   */
  static Type common(List<Node> nodes) {
    return Stream.of(Type.FRACTION, Type.NUMBER, Type.BOOLEAN, Type.TEXT)
        .filter(type -> nodes.stream().anyMatch(node -> node.type() == type))
        .findFirst()
        .orElse(Type.ANY);
  }

  static List<Node> all(List<Node> nodes, Type type) {
    return nodes.stream()
        .map(
            node ->
                switch (type) {
                  case NUMBER, FRACTION -> toNumber(node);
                  case TEXT -> toText(node);
                  case BOOLEAN -> toBoolean(node);
                  case ANY -> node;
                })
        .toList();
  }
}
