package io.parley.api.data;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.api.text.Rfc3339;
import io.parley.api.text.Times;
import io.parley.node.state.Expiry;
import io.parley.text.Durations;
import io.parley.text.internal.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Optional;

/**
 * Parses the expiry of a register, a set's member or a map's entry: a duration, an RFC 3339 time or
 * an HTTP date.
 */
public final class ExpiryText {
  static final String FORMS =
      "a duration such as 30s, 10m, 7d or PT30S, or a time such as 2031-01-01T00:00:00Z";

  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.RFC_1123_DATE_TIME.withResolverStyle(ResolverStyle.STRICT);

  /** These two keep every expiry time within the four-digit years of RFC 3339. */
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999Z");

  private static final Duration LONGEST = Duration.ofDays(365_000);

  private ExpiryText() {}

  /**
   * A time in the past is valid, because a retry may arrive late.
   *
   * @param field the header or JSON field, for the error
   */
  static Expiry parse(String field, String text) {
    Optional<Instant> time = Rfc3339.parse(text.strip()).or(() -> httpDate(text.strip()));
    return time.isEmpty() ? after(field, text, duration(field, text)) : at(field, text, time.get());
  }

  /**
   * Checks an expiry.
   *
   * @param text how the caller has written it, for the error
   */
  public static Expiry after(String field, Object text, Duration duration) {
    if (!duration.isPositive() || duration.compareTo(LONGEST) > 0) {
      throw invalid(field, text, "a duration above 0 and up to " + LONGEST.toDays() + " days");
    }
    // Adding the duration to the epoch only serves to convert it to microseconds, rounded up.
    return new Expiry.After(Times.microsRoundedUp(Instant.EPOCH.plus(duration)));
  }

  /** As {@link #after}, for a fixed time. */
  public static Expiry at(String field, Object text, Instant time) {
    if (!time.isAfter(Instant.EPOCH) || time.isAfter(LATEST)) {
      throw invalid(field, text, "a time after " + Instant.EPOCH + " and before the year 10000");
    }
    return new Expiry.At(Times.microsRoundedUp(time));
  }

  private static Optional<Instant> httpDate(String text) {
    try {
      return Optional.of(HTTP_DATE.parse(text, Instant::from));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static Duration duration(String field, String text) {
    try {
      return Durations.parse(text);
    } catch (DateTimeParseException e) {
      throw invalid(field, text, DurationText.want(e, FORMS));
    }
  }

  private static RequestException invalid(String field, Object text, String want) {
    return RequestException.invalid(
        "%s: got %s, want %s".formatted(field, Quoted.of(text.toString()), want));
  }
}
