package io.parley.app.view.formula;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** SQL's logic, in which null means unknown. */
final class Logic {
  private Logic() {}

  static boolean isTrue(@Nullable Object value) {
    return value instanceof Boolean truth && truth;
  }

  private static boolean isFalse(@Nullable Object value) {
    return value instanceof Boolean truth && !truth;
  }

  static @Nullable Boolean and(@Nullable Object one, @Nullable Object other) {
    if (isFalse(one) || isFalse(other)) {
      return false;
    }
    return (one == null || other == null) ? null : true;
  }

  static @Nullable Boolean or(@Nullable Object one, @Nullable Object other) {
    if (isTrue(one) || isTrue(other)) {
      return true;
    }
    return (one == null || other == null) ? null : false;
  }

  static Node both(Node one, Node other) {
    Node left = Convert.toBoolean(one);
    Node right = Convert.toBoolean(other);
    Node both =
        Node.of(
            Type.BOOLEAN,
            one.at(),
            List.of(left, right),
            scope -> {
              Object first = left.in(scope);
              return isFalse(first) ? first : and(first, right.in(scope));
            });
    List<Node> conjuncts =
        Stream.of(left, right).flatMap(node -> conjuncts(node).stream()).toList();
    return new Node(
        Type.BOOLEAN, both.at(), both.evaluation(), null, null, both.paths(), conjuncts);
  }

  /** The conditions that must all be true for this one to be true. */
  static List<Node> conjuncts(Node condition) {
    return condition.conjuncts().isEmpty() ? List.of(condition) : condition.conjuncts();
  }

  static Node either(Node one, Node other) {
    Node left = Convert.toBoolean(one);
    Node right = Convert.toBoolean(other);
    return Node.of(
        Type.BOOLEAN,
        one.at(),
        List.of(left, right),
        scope -> {
          Object first = left.in(scope);
          return isTrue(first) ? first : or(first, right.in(scope));
        });
  }

  static Node not(Node operand) {
    return Node.strict(
        Type.BOOLEAN,
        operand.at(),
        List.of(Convert.toBoolean(operand)),
        values -> !isTrue(values[0]));
  }
}
