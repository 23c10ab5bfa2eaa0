package io.parley.view;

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
  }
}
