package io.parley.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations: numbers with units, such as {@code 30s} and {@code 1h30m}, or ISO 8601. */
public final class Durations {
  /** What to ask for in an error message. */
  public static final String FORMS = "a duration such as 500ms, 30s, 10m, 1h30m or PT30S";

  private static final Pattern PART =
      Pattern.compile("([0-9]{1,18}+(?:\\.[0-9]{1,9}+)?+) *+(\\p{L}++) *+");

  private Durations() {}

  /**
   * Ignores letter case and surrounding blanks. A number without a unit is rejected, because tools
   * disagree on whether it means seconds or milliseconds.
   *
   * @throws DateTimeParseException if the text is not a duration
   */
  public static Duration parse(String text) {
    String lower = text.strip().toLowerCase(Locale.ROOT);
    try {
      return PART.matcher(lower).lookingAt() ? sumOfParts(lower) : Duration.parse(lower);
    } catch (ArithmeticException | IllegalArgumentException | DateTimeParseException e) {
      throw new DateTimeParseException("got \"" + text + "\", want " + FORMS, text, 0, e);
    }
  }

  private static Duration sumOfParts(String text) {
    Duration sum = Duration.ZERO;
    ChronoUnit previous = ChronoUnit.FOREVER;
    Matcher part = PART.matcher(text);
    for (int at = 0; at < text.length(); at = part.end()) {
      if (!part.region(at, text.length()).lookingAt()) {
        throw new IllegalArgumentException("no number with a unit at index " + at);
      }
      ChronoUnit unit = unit(part.group(2));
      if (unit.compareTo(previous) >= 0) {
        throw new IllegalArgumentException("the units are not in descending order");
      }
      BigDecimal unitNanos = BigDecimal.valueOf(unit.getDuration().toNanos());
      sum = sum.plusNanos(new BigDecimal(part.group(1)).multiply(unitNanos).longValueExact());
      previous = unit;
    }
    return sum;
  }

  private static ChronoUnit unit(String name) {
    return switch (name) {
      case "ns" -> ChronoUnit.NANOS;
      case "us", "µs" -> ChronoUnit.MICROS;
      case "ms", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
      case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
      case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
      case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
      case "d", "day", "days" -> ChronoUnit.DAYS;
      default -> throw new IllegalArgumentException("unknown unit " + name);
    };
  }
}
