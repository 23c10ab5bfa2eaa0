package io.parley.app.view.formula;

import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the values of a formula's names, and the rules by which its view reads numbers and
 * times. The defaults are those of queries.
 */
@FunctionalInterface
public interface Scope {
  /**
   * How formulas read times.
   *
   * @param keepFractions whether a time keeps its fraction of a second
   * @param compareTimes whether rules 4 of a view's definition apply. Under them, formulas compare
   *     times as times, read them in every spelling, and keep the places of {@code round} in a text
   * @param orderWords whether a text such as "never" may be ordered against a time, as a text.
   *     Otherwise the comparison fails, because a billed price must not depend on the accident that
   *     letters sort after digits
   */
  record Rules(boolean keepFractions, boolean compareTimes, boolean orderWords) {
    static final Rules OF_QUERIES = new Rules(true, true, true);
  }

  /** The value of a name. Null stands for an absent value, also among the elements of an array. */
  @Nullable Object get(Pointer name) throws UnreadableException;

  /**
   * Wraps a number that a formula has computed, given as a decimal without an exponent, as a value
   * of a JSON tree. By default it stays that string; compare {@link
   * io.parley.app.view.payload.Payload#number(String)}.
   */
  default Object number(String plain) {
    return plain;
  }

  default Rules rules() {
    return Rules.OF_QUERIES;
  }

  /**
   * The zone of a time without an offset that is compared with one that has an offset.
   *
   * @param name the name whose value is that time; null if an expression has computed it
   */
  default ZoneId zoneOf(@Nullable Pointer name) {
    return ZoneOffset.UTC;
  }

  /** A scope with the same names, for a query of a view that has this zone. */
  default Scope in(ZoneId zone) {
    return new Scope() {
      @Override
      public @Nullable Object get(Pointer name) throws UnreadableException {
        return Scope.this.get(name);
      }

      @Override
      public ZoneId zoneOf(@Nullable Pointer name) {
        return zone;
      }
    };
  }

  /** A scope with other names, such as an array element's, and this scope's rules for times. */
  default Scope within(Scope names) {
    return new Scope() {
      @Override
      public @Nullable Object get(Pointer name) throws UnreadableException {
        return names.get(name);
      }

      @Override
      public Rules rules() {
        return Scope.this.rules();
      }

      @Override
      public ZoneId zoneOf(@Nullable Pointer name) {
        // The name belongs to the other scope, so this one must not take it for one of its own.
        return Scope.this.zoneOf(null);
      }
    };
  }
}
