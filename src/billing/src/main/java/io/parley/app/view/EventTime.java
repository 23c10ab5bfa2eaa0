package io.parley.app.view;

import io.parley.app.view.payload.WrittenTime;
import io.parley.entry.FirstWrite;
import io.parley.json.UnreadableException;
import io.parley.text.internal.UsualTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the time of an event in its usual spellings, as microseconds since the epoch. */
public final class EventTime {
  /** The start of the year 1. */
  public static final long MIN = FirstWrite.MIN_TIME;

  /** No time is as late. In every zone, it is still the year 9999. */
  public static final long MAX = FirstWrite.MAX_TIME;

  private static final Instant FIRST = instant(MIN);
  private static final Instant END = instant(MAX);

  private EventTime() {}

  /**
   * @param calendar has the zone of a time without an offset, and the start of a date without a
   *     time
   */
  static long parse(@Nullable Object value, ViewCalendar calendar) throws UnreadableException {
    if (!(value instanceof String written) || written.length() > WrittenTime.MAX_CHARS) {
      throw UnreadableException.of(value, WrittenTime.WANT);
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
    // Read the time in two arbitrary zones. The results differ only if it has no offset of its
    // own.
    return !instant(text, ViewCalendar.of(ZoneOffset.UTC))
        .equals(instant(text, ViewCalendar.of(ZoneOffset.ofHours(1))));
  }

  private static Instant instant(String text, ViewCalendar calendar) throws UnreadableException {
    Instant usual = UsualTime.parse(text);
    if (usual != null) {
      return usual;
    }
    WrittenTime time = WrittenTime.parse(text);
    LocalDateTime local = time.local();
    if (time.form() == WrittenTime.Form.DATE) {
      return instant(calendar.startOf(local.toLocalDate()));
    }
    ZoneOffset offset = time.offset();
    if (offset != null) {
      return local.toInstant(offset);
    }
    ZoneId zone = calendar.zone();
    List<ZoneOffset> possible = zone.getRules().getValidOffsets(local);
    if (possible.size() != 1) {
      throw UnreadableException.of(
          text,
          "an offset, because the clocks of %s %s this time"
              .formatted(zone, possible.isEmpty() ? "skip" : "repeat"));
    }
    return local.toInstant(possible.get(0));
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
