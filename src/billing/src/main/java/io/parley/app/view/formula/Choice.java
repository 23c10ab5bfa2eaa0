package io.parley.app.view.formula;

import io.parley.json.UnreadableException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the expressions of formulas that choose one of their operands: {@code case}, {@code
 * coalesce}, {@code nullif}, {@code least} and {@code greatest}.
 */
final class Choice {
  private Choice() {}

  /**
   * Builds a {@code case}.
   *
   * @param subject what each condition is compared with; null if the conditions are true or false
   * @param results one for each condition, followed by the result of {@code else}
   */
  static Node ofCase(int at, @Nullable Node subject, List<Node> conditions, List<Node> results) {
    Type type = Convert.common(results);
    List<Node> converted = Convert.all(results, type);
    List<Node> tests = subject == null ? Convert.all(conditions, Type.BOOLEAN) : conditions;
    List<Comparison> equal =
        subject == null
            ? List.of()
            : conditions.stream().map(one -> new Comparison("=", subject, one)).toList();
    List<Node> operands = new ArrayList<>(Stream.ofNullable(subject).toList());
    operands.addAll(tests);
    operands.addAll(converted);
    return Node.of(
        type,
        at,
        operands,
        scope -> {
          Object value = subject == null ? null : subject.in(scope);
          int chosen = 0;
          for (; chosen < tests.size(); chosen++) {
            Object test = tests.get(chosen).in(scope);
            if (Logic.isTrue(subject == null ? test : equal.get(chosen).test(scope, value, test))) {
              break;
            }
          }
          // If no condition holds, chosen is the index of the result of else.
          return converted.get(chosen).in(scope);
        });
  }

  static Node coalesce(int at, List<Node> arguments) {
    Type type = Convert.common(arguments);
    List<Node> converted = Convert.all(arguments, type);
    return Node.of(
        type,
        at,
        converted,
        scope -> {
          Object value = null;
          for (int i = 0; value == null && i < converted.size(); i++) {
            value = converted.get(i).in(scope);
          }
          return value;
        });
  }

  static Node nullIf(int at, List<Node> arguments) {
    Node first = arguments.get(0);
    Comparison equal = new Comparison("=", first, arguments.get(1));
    return Node.of(
        first.type(),
        at,
        arguments,
        scope -> {
          Object value = first.in(scope);
          return Logic.isTrue(equal.test(scope, value, arguments.get(1).in(scope))) ? null : value;
        });
  }

  /**
   * Builds {@code least} or {@code greatest}, which ignore null arguments. Arguments that all lack
   * a type, such as plain names, are read as numbers.
   *
   * @param sign -1 for the least, and 1 for the greatest
   */
  static Node extreme(int at, List<Node> arguments, int sign) {
    Type common = Convert.common(arguments);
    Type type = common == Type.ANY ? Type.NUMBER : common;
    List<Node> converted = Convert.all(arguments, type);
    @Nullable TimeOperand[] times = new TimeOperand[arguments.size()];
    for (int i = 0; type == Type.TEXT && i < times.length; i++) {
      times[i] = TimeOperand.of(arguments.get(i));
    }
    return Node.of(
        type,
        at,
        converted,
        scope -> {
          Object best = null;
          TimeOperand bestTime = null;
          for (int i = 0; i < times.length; i++) {
            Object value = converted.get(i).in(scope);
            if (value != null
                && (best == null || order(scope, type, value, times[i], best, bestTime) == sign)) {
              best = value;
              bestTime = times[i];
            }
          }
          return best;
        });
  }

  /** Orders two values as -1, 0 or 1. Two texts that are both times are ordered as times. */
  private static int order(
      Scope scope,
      Type type,
      Object one,
      @Nullable TimeOperand first,
      Object other,
      @Nullable TimeOperand second)
      throws UnreadableException {
    Integer asTimes =
        first == null || second == null
            ? null
            : first.compare(scope, (String) one, second, (String) other, true);
    return Integer.signum(asTimes == null ? Comparison.order(type, one, other) : asTimes);
  }
}
