package io.parley.app.view;

import io.parley.entry.FirstWrite;
import io.parley.json.UnreadableException;
import io.parley.text.internal.UsualTime;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the time of an event in its usual spellings, as microseconds since the epoch. */
public final class EventTime {
  /** The start of the year 1. */
  public static final long MIN = FirstWrite.MIN_TIME;

  /** No time is as late. In every zone, it is still the year 9999. */
  public static final long MAX = FirstWrite.MAX_TIME;

  private static final Instant FIRST = instant(MIN);
  private static final Instant END = instant(MAX);
  private static final int MAX_CHARS = 80;
  private static final String WANT = "a time such as 2027-01-31T09:30:00Z, or Unix time";

  private static final String OFFSET =
      "(?: ?(Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)(?: UTC|\\[[\\w/+-]+])?)?";
  private static final List<Pattern> YEAR_FIRST =
      List.of(
          Pattern.compile(
              "(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)(?:[T ](\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d+))?)?"
                  + OFFSET
                  + ")?",
              Pattern.CASE_INSENSITIVE),
          Pattern.compile(
              "(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(?:(\\d\\d)(?:[.,](\\d+))?)?" + OFFSET,
              Pattern.CASE_INSENSITIVE));
  private static final Pattern YEAR_LAST = Pattern.compile("\\d\\d?[-/.]\\d\\d?[-/.]\\d\\d.*");
  private static final Pattern ZONE_NAME = Pattern.compile(".*:\\d\\d [A-Z]{2,3}T(?: \\d{4})?");
  private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)?(?:[eE]\\+?\\d\\d?)?");

  /** Mail and HTTP; web servers' access logs; Git. */
  private static final List<DateTimeFormatter> WITH_NAMES =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME.withResolverStyle(ResolverStyle.STRICT),
          named("dd/MMM/uuuu:HH:mm:ss xx"),
          named("EEE MMM d HH:mm:ss uuuu xx"));

  private EventTime() {}

  private static DateTimeFormatter named(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US).withResolverStyle(ResolverStyle.STRICT);
  }

  /**
   * @param calendar has the zone of a time without an offset, and the start of a date without a
   *     time
   */
  static long parse(@Nullable Object value, ViewCalendar calendar) throws UnreadableException {
    if (!(value instanceof String written) || written.length() > MAX_CHARS) {
      throw UnreadableException.of(value, WANT);
    }
    try {
      Instant time = instant(written.strip(), calendar);
      if (time.isBefore(FIRST) || !time.isBefore(END)) {
        throw UnreadableException.of(value, "a time in the years 1 to 9999");
      }
      return micros(time);
    } catch (DateTimeException e) {
      throw UnreadableException.of(value, "a date and time that exist");
    }
  }

  /** Whether a time that {@link #parse} accepts depends on the zone. */
  static boolean isLocal(@Nullable Object value) throws UnreadableException {
    String text = String.valueOf(value).strip();
    return !instant(text, ViewCalendar.of(ZoneOffset.UTC))
        .equals(instant(text, ViewCalendar.of(ZoneOffset.ofHours(1))));
  }

  private static Instant instant(String text, ViewCalendar calendar) throws UnreadableException {
    Instant usual = UsualTime.parse(text);
    if (usual != null) {
      return usual;
    }
    for (Pattern form : YEAR_FIRST) {
      Matcher parts = form.matcher(text);
      if (parts.matches()) {
        return yearFirst(parts, calendar);
      }
    }
    if (NUMBER.matcher(text).matches()) {
      return unix(text);
    }
    if (YEAR_LAST.matcher(text).matches()) {
      throw UnreadableException.of(text, "the year first, because day and month can be confused");
    }
    for (DateTimeFormatter form : WITH_NAMES) {
      if (form.parseUnresolved(text, new ParsePosition(0)) != null) {
        return OffsetDateTime.parse(text, form).toInstant();
      }
    }
    throw UnreadableException.of(
        text,
        ZONE_NAME.matcher(text).matches()
            ? "an offset such as -0500, because names of zones are ambiguous"
            : WANT);
  }

  private static Instant yearFirst(Matcher parts, ViewCalendar calendar)
      throws UnreadableException {
    LocalDate day = LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3));
    if (parts.group(4) == null) {
      return instant(calendar.startOf(day));
    }
    String fraction = parts.group(7) == null ? "" : parts.group(7);
    int second = number(parts, 6);
    LocalDateTime local =
        day.atTime(
            number(parts, 4),
            number(parts, 5),
            // A leap second stays in its minute.
            second == 60 ? 59 : second,
            Integer.parseInt((fraction + "000000000").substring(0, 9)));
    String offset = parts.group(8);
    if (offset != null) {
      return local.toInstant(
          Character.isLetter(offset.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(offset));
    }
    ZoneId zone = calendar.zone();
    List<ZoneOffset> possible = zone.getRules().getValidOffsets(local);
    if (possible.size() != 1) {
      throw UnreadableException.of(
          parts.group(),
          "an offset, because the clocks of %s %s this time"
              .formatted(zone, possible.isEmpty() ? "skip" : "repeat"));
    }
    return local.toInstant(possible.get(0));
  }

  private static int number(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }

  /** The gaps between the units' ranges hold dates without separators, such as 202701310930. */
  private static Instant unix(String text) throws UnreadableException {
    BigDecimal number = new BigDecimal(text);
    for (int digits = 0; digits <= 9; digits += 3) {
      BigDecimal seconds = number.movePointLeft(digits);
      if (seconds.compareTo(BigDecimal.valueOf(300_000_000)) >= 0
          && seconds.compareTo(BigDecimal.valueOf(10_000_000_000L)) < 0) {
        return instant(seconds.movePointRight(6).setScale(0, RoundingMode.FLOOR).longValue());
      }
    }
    throw UnreadableException.of(text, "Unix time from 1980 on, or a time such as 2027-01-31");
  }

  public static long micros(Instant time) {
    return time.getEpochSecond() * 1_000_000 + time.getNano() / 1000;
  }

  public static Instant instant(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  /** RFC 3339, with the zone's offset at that time. */
  public static String format(long micros, ZoneId zone) {
    ZonedDateTime local = instant(micros).atZone(zone);
    // Local mean times had seconds in their offsets, which RFC 3339 cannot express.
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
        local.getOffset().getTotalSeconds() % 60 == 0
            ? local
            : local.withZoneSameInstant(ZoneOffset.UTC));
  }
}
