package io.parley.text.internal;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A duration as a user wrote it: numbers with units, such as {@code 1h30m} and {@code 6mo}, or ISO
 * 8601. Months stay apart from the rest, because their length depends on the date.
 */
public record DurationText(int months, Duration rest) {
  /** What to ask for in an error message. */
  public static final String FORMS = "a duration such as 500ms, 30s, 10m, 1h30m or PT30S";

  /** The limit of a place that has none. */
  public static final Duration UNLIMITED = ChronoUnit.FOREVER.getDuration();

  /** The limit of a timeout that states none. Nobody waits for months. */
  public static final Duration TIMEOUT = Duration.ofDays(1);

  private static final String CLEAR_UNIT = "min for minutes or mo for months (this is ambiguous)";
  private static final Duration LONGEST_MONTH = Duration.ofDays(31);
  private static final Duration MEAN_MONTH = Duration.ofDays(365).dividedBy(12);

  /** Leaves room to add any number of months. */
  private static final Duration MAX_REST = UNLIMITED.dividedBy(2);

  private static final int LEAP_CYCLE_MONTHS = 48;
  private static final int LEAP_CYCLE_DAYS = 1461;

  private static final Pattern PART =
      Pattern.compile("([0-9]{1,18}+(?:\\.[0-9]{1,9}+)?+) *+(\\p{L}++) *+");

  /**
   * An ISO 8601 duration with years, months or weeks, which {@link Duration#parse} lacks. The
   * groups are the sign, those parts, and the rest from the days on.
   */
  private static final Pattern ISO_PERIOD =
      Pattern.compile("(?i)([-+]?)P((?:[0-9]++(?:[.,][0-9]++)?+[YMW]){1,3}+)([0-9T].*)?");

  private static final class AmbiguousException extends DateTimeParseException {
    private static final long serialVersionUID = 1;

    AmbiguousException(String text) {
      super("got \"" + text + "\", want " + CLEAR_UNIT, text, 0);
    }
  }

  /**
   * Ignores surrounding blanks, and letter case except in a lone {@code M}, which many tools read
   * as months. A number without a unit is rejected, because tools disagree on whether it means
   * seconds or milliseconds.
   *
   * @param limit the most that the place takes, which the caller checks. {@code 5M} is five minutes
   *     where five months are too long
   * @throws DateTimeParseException if the text is not a duration, or is ambiguous
   */
  public static DurationText parse(String text, Duration limit) {
    DurationText parsed;
    try {
      parsed = read(text.strip());
    } catch (ArithmeticException | IllegalArgumentException | DateTimeParseException e) {
      throw new DateTimeParseException("got \"" + text + "\", want " + FORMS, text, 0, e);
    }
    if (isAmbiguous(text.strip(), parsed, limit)) {
      throw new AmbiguousException(text);
    }
    return parsed;
  }

  /** What to ask for after a failure of {@link #parse}: a clear unit, or else {@code forms}. */
  public static String want(RuntimeException failure, String forms) {
    return failure instanceof AmbiguousException ? CLEAR_UNIT : forms;
  }

  /**
   * Whether an M could mean months as well as minutes. That is so for {@code 6M} if six months are
   * within the limit, and for {@code 1y6m}. In {@code 1H30M} and {@code 5M30S}, the other unit
   * shows that they are minutes.
   */
  private static boolean isAmbiguous(String text, DurationText parsed, Duration limit) {
    if (text.matches("[0-9.]+ *M")) {
      return !parsed.rest.isZero()
          && Math.max(1, parsed.rest.toMinutes()) <= limit.toSeconds() / MEAN_MONTH.toSeconds();
    }
    return text.matches("(?i)[0-9.]+ *y[a-z]* *[0-9.]+ *m");
  }

  private static DurationText read(String text) {
    if (PART.matcher(text).lookingAt()) {
      return sumOfParts(text.toLowerCase(Locale.ROOT));
    }
    Matcher iso = ISO_PERIOD.matcher(text);
    if (!iso.matches()) {
      return new DurationText(0, Duration.parse(text));
    }
    DurationText period =
        sumOfParts(iso.group(2).toLowerCase(Locale.ROOT).replace(',', '.').replace("m", "mo"));
    Duration rest =
        period.rest.plus(iso.group(3) == null ? Duration.ZERO : Duration.parse("P" + iso.group(3)));
    if (rest.abs().compareTo(MAX_REST) > 0) {
      throw new ArithmeticException("too long");
    }
    return iso.group(1).equals("-")
        ? new DurationText(-period.months, rest.negated())
        : new DurationText(period.months, rest);
  }

  private static DurationText sumOfParts(String text) {
    BigDecimal months = BigDecimal.ZERO;
    Duration rest = Duration.ZERO;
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
      BigDecimal amount = new BigDecimal(part.group(1));
      switch (unit) {
        case YEARS -> months = months.add(amount.multiply(BigDecimal.valueOf(12)));
        case MONTHS -> months = months.add(amount);
        default -> rest = rest.plus(times(amount, unit.getDuration()));
      }
      previous = unit;
    }
    return new DurationText(
        months.toBigInteger().intValueExact(),
        rest.plus(times(months.remainder(BigDecimal.ONE), LONGEST_MONTH)));
  }

  private static Duration times(BigDecimal amount, Duration unit) {
    return Duration.ofNanos(amount.multiply(BigDecimal.valueOf(unit.toNanos())).longValueExact());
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
      case "w", "wk", "wks", "week", "weeks" -> ChronoUnit.WEEKS;
      case "mo", "mos", "mon", "month", "months" -> ChronoUnit.MONTHS;
      case "y", "yr", "yrs", "year", "years" -> ChronoUnit.YEARS;
      default -> throw new IllegalArgumentException("unknown unit " + name);
    };
  }

  /** Its length from the date that makes it longest, so that nothing is kept for less. */
  public Duration longest() {
    // Four years count as 1461 days wherever they begin. For the remaining months, try each of the
    // 48 months of such a cycle as the start.
    int count = Math.abs(months);
    long days =
        IntStream.range(0, count == 0 ? 0 : LEAP_CYCLE_MONTHS)
            .mapToObj(month -> LocalDate.EPOCH.plusMonths(month))
            .mapToLong(
                first -> first.until(first.plusMonths(count % LEAP_CYCLE_MONTHS), ChronoUnit.DAYS))
            .max()
            .orElse(0);
    long cycles = count / LEAP_CYCLE_MONTHS;
    return rest.plusDays(Integer.signum(months) * (cycles * LEAP_CYCLE_DAYS + days));
  }

  /** Its length in years of 365 days, in which limits are stated. */
  public Duration mean() {
    return rest.plus(MEAN_MONTH.multipliedBy(months));
  }

  /** The {@link #longest} length, or the limit if only long months and leap days exceed that. */
  public Duration within(Duration limit) {
    Duration longest = longest();
    return longest.compareTo(limit) > 0 && mean().compareTo(limit) <= 0 ? limit : longest;
  }

  /** The time so long before another, by the calendar in UTC. */
  public Instant before(Instant time) {
    return time.atOffset(ZoneOffset.UTC).minusMonths(months).toInstant().minus(rest);
  }
}
