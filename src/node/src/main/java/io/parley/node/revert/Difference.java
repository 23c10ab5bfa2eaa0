package io.parley.node.revert;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An item whose values differ. An empty list means that it is absent.
 *
 * @param before its values in the checkpoint, the latest first
 * @param after its values now, or in the other checkpoint
 * @param skipped why a revert leaves it alone; null if it does not
 */
public record Difference(
    Item item, List<Content> before, List<Content> after, @Nullable Skip skipped) {

  /** A reason with a stable code. */
  public record Skip(Reason reason, String detail) {}

  /** The codes of {@link Skip}. */
  public enum Reason {
    /** The value in the checkpoint has expired since. */
    EXPIRED,
    /** The item was written after the preview. */
    CHANGED,
    /** A right, a limit or another rule forbids the write. */
    REFUSED
  }

  /**
   * Whether the two lists of values differ. An absent counter equals one with the value 0, because
   * it reads as 0, and a revert could not create a counter with that value.
   */
  static boolean exists(ValueType type, List<Content> before, List<Content> after) {
    return type == ValueType.COUNTER
        ? !number(before).equals(number(after))
        : !Set.copyOf(before).equals(Set.copyOf(after));
  }

  static BigInteger number(List<Content> values) {
    return values.isEmpty() ? BigInteger.ZERO : Objects.requireNonNull(values.get(0).number());
  }

  Difference skip(Reason reason, String detail) {
    return new Difference(item, before, after, new Skip(reason, detail));
  }
}
