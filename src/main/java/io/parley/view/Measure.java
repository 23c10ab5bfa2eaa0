package io.parley.view;

import java.math.BigDecimal;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One of a view's {@code values}.
 *
 * @param path null for a count
 * @param optional whether an entry may lack the value; otherwise such an entry is rejected
 */
public record Measure(String name, Kind kind, @Nullable Pointer path, boolean optional) {
  /** How the values of a group's entries are combined. */
  public enum Kind {
    COUNT,
    SUM,
    MIN,
    MAX,
    UNIQUE,
    LATEST;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether each entry's value must be a number. */
    public boolean readsNumbers() {
      return this == SUM || this == MIN || this == MAX;
    }

    /**
     * For a kind that {@link #readsNumbers}. Of equal numbers, such as 1.0 and 1.00, the one with
     * fewer places is the lesser.
     */
    public BigDecimal combine(BigDecimal one, BigDecimal other) {
      return switch (this) {
        case SUM -> one.add(other);
        case MIN -> isLess(one, other) ? one : other;
        case MAX -> isLess(one, other) ? other : one;
        case COUNT, UNIQUE, LATEST -> throw new IllegalStateException(this + " has no numbers");
      };
    }

    private static boolean isLess(BigDecimal one, BigDecimal other) {
      int order = one.compareTo(other);
      return order == 0 ? one.scale() < other.scale() : order < 0;
    }
  }
}
