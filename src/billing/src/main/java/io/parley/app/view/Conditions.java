package io.parley.app.view;

import io.parley.app.view.ViewDefinition.Condition;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.payload.Decimals;
import io.parley.json.JsonTree;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Applies the {@code where} of a view, and finds out why an entry is skipped. */
final class Conditions {
  private static final Pattern LEADING_ZERO = Pattern.compile("[+-]?0[0-9]");

  private Conditions() {}

  /**
   * Whether the value at the condition's path, or an element of it, is one of the wanted texts. By
   * lenient rules, equal numbers such as 1.0 and 1 match too.
   */
  static boolean isMet(Condition condition, EntryValues values) throws UnreadableException {
    List<?> elements =
        EntryReader.at(
            "where",
            "",
            condition.path(),
            values,
            value -> value instanceof List<?> items ? items : Collections.singletonList(value));
    for (Object one : elements) {
      if (JsonTree.isScalar(one) && condition.anyOf().contains(String.valueOf(one))) {
        return true;
      }
      BigDecimal number = values.payload.isLenient() ? quantity(one) : null;
      if (number != null
          && condition.anyOf().stream()
              .map(Conditions::quantity)
              .anyMatch(other -> other != null && other.compareTo(number) == 0)) {
        return true;
      }
    }
    return false;
  }

  /** Whether an entry meets all conditions of a view. */
  static boolean areMet(ViewDefinition view, EntryValues values) throws UnreadableException {
    for (Condition condition : view.where()) {
      if (!isMet(condition, values)) {
        return false;
      }
    }
    return true;
  }

  /** A value as a number; null if it is no number, or is a code such as 007. */
  private static @Nullable BigDecimal quantity(@Nullable Object value) {
    BigDecimal number = Decimals.orNull(value);
    return number == null || LEADING_ZERO.matcher(String.valueOf(value).strip()).lookingAt()
        ? null
        : number;
  }

  /**
   * For a skipped entry, the absent member that has left {@code where} or {@code filter} undecided.
   * It is null if a condition is false for the values that the entry has, because the view then
   * skips the entry on purpose.
   */
  static @Nullable Pointer lacking(ViewDefinition view, EntryValues values) {
    Pointer member = null;
    try {
      for (Condition condition : view.where()) {
        if (!isMet(condition, values)) {
          member = values.absentMember(List.of(condition.path()));
          if (member == null) {
            return null;
          }
        }
      }
      Formula filter = view.formulas().filter();
      for (Formula part : filter == null ? List.<Formula>of() : filter.conjuncts()) {
        Object result = part.evaluate(values);
        if (result instanceof Boolean holds && !holds) {
          return null;
        }
        if (result == null && member == null) {
          member = values.absentMember(part.paths());
        }
      }
    } catch (UnreadableException e) {
      // A formula that fails does not rule the entry out.
    }
    return member;
  }
}
