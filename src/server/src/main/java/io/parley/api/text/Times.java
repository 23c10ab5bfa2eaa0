package io.parley.api.text;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Timestamps as text: RFC 3339, UTC, always with six fractional digits. */
public final class Times {
  private static final DateTimeFormatter MICROSECONDS =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

  private Times() {}

  /** An ISO 8601 duration, "-PT2H" for one that is negative. */
  public static String duration(long micros) {
    return micros < 0
        ? "-" + Duration.of(-micros, ChronoUnit.MICROS)
        : Duration.of(micros, ChronoUnit.MICROS).toString();
  }

  /**
   * Microseconds since 1970, rounded up. Timestamps are whole microseconds, so as an inclusive
   * start or an exclusive end, the result selects the same ones as the exact time.
   */
  public static long microsRoundedUp(Instant time) {
    return time.getEpochSecond() * 1_000_000 + (time.getNano() + 999) / 1000;
  }

  /** The text of a number of microseconds since the epoch. */
  public static String rfc3339(long micros) {
    return MICROSECONDS.format(Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
  }
}
