package io.parley.json;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A number in a {@link JsonTree} that is not written in its canonical form, such as 42.0 or 4.2e1.
 * Arithmetic keeps its decimal places, but as a text it equals every other spelling of its value.
 */
public final class Numeral {
  private final String written;
  private final Supplier<String> canonical;

  public Numeral(String written, Supplier<String> canonical) {
    this.written = written;
    this.canonical = canonical;
  }

  /** Turns a numeral into the string that was written, and leaves any other value as it is. */
  public static @Nullable Object asWritten(@Nullable Object value) {
    return value instanceof Numeral number ? number.written : value;
  }

  /**
   * The text of a scalar value. For a numeral, that is its canonical form, such as 42 for 4.2e1.
   */
  public static String textOf(@Nullable Object value) {
    return value instanceof Numeral number ? number.canonical.get() : String.valueOf(value);
  }

  @Override
  public String toString() {
    return written;
  }
}
