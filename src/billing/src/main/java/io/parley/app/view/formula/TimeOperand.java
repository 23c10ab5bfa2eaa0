package io.parley.app.view.formula;

import io.parley.app.view.payload.WrittenTime;
import io.parley.json.UnreadableException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An operand whose text may be a time. Two such texts are compared as times, because their
 * spellings and offsets may differ.
 *
 * @param constant the time, if the operand is a literal
 */
record TimeOperand(Node node, @Nullable WrittenTime constant) {
  /** A year or a month is no time, but is in the right order as a text. */
  static final Pattern YEAR_OR_MONTH = Pattern.compile("\\d{4}(-\\d\\d)?");

  /** Null for an operand that can never be a time, such as a number. */
  static @Nullable TimeOperand of(Node node) {
    if (node.literal() instanceof String text) {
      WrittenTime time = WrittenTime.orNull(text);
      // A number in quotes is more likely an id.
      return time == null || isUnix(time) ? null : new TimeOperand(node, time);
    }
    return node.type() == Type.TEXT || (node.type() == Type.ANY && !node.paths().isEmpty())
        ? new TimeOperand(node, null)
        : null;
  }

  /** Whether the formula's text shows that it is a time. */
  boolean isTime() {
    return constant != null || node.zone() != null;
  }

  /**
   * Orders a value of this operand and one of another. It gives null unless both are times.
   *
   * @param own this operand's value
   * @param its the other operand's value
   * @param orders false if only their equality matters
   */
  @Nullable Integer compare(Scope scope, String own, TimeOperand other, String its, boolean orders)
      throws UnreadableException {
    // Null lets the caller compare the texts, which is right for equal ones too.
    if (!scope.rules().compareTimes() || own.equals(its)) {
      return null;
    }
    WrittenTime first = read(own);
    WrittenTime second = other.read(its);
    // A bare number is taken for a Unix time only beside a time that is spelled as one.
    if (isUnixOrNone(first) && isUnixOrNone(second)) {
      return null;
    }
    if (first == null || second == null) {
      if (orders) {
        (first == null ? this : other).requireOrderOfTexts(scope, first == null ? own : its);
      }
      return null;
    }
    // A time without an offset is local to the zone of its "at time zone", or else to the scope's.
    // Both times are compared on that zone's clock.
    ZoneId zone = ZoneOffset.UTC;
    if (first.offset() == null || second.offset() == null) {
      Node local = first.offset() == null ? node : other.node;
      zone = Objects.requireNonNullElseGet(local.zone(), () -> scope.zoneOf(local.name()));
    }
    return first.localIn(zone).compareTo(second.localIn(zone));
  }

  /**
   * Refuses to order a text that is no time against a time, since the result would be arbitrary, as
   * for 05.01.2027. It allows a year or a month, and in queries also a word such as "never".
   */
  private void requireOrderOfTexts(Scope scope, String text) throws UnreadableException {
    boolean isWord = !Traits.LIKE_A_DATE.matcher(text).matches();
    if (!YEAR_OR_MONTH.matcher(text).matches() && !(isWord && scope.rules().orderWords())) {
      throw node.blame(UnreadableException.of(text, WrittenTime.WANT));
    }
  }

  private @Nullable WrittenTime read(String text) {
    return constant == null ? WrittenTime.orNull(text) : constant;
  }

  private static boolean isUnixOrNone(@Nullable WrittenTime time) {
    return time == null || isUnix(time);
  }

  private static boolean isUnix(WrittenTime time) {
    return time.form() == WrittenTime.Form.UNIX;
  }
}
