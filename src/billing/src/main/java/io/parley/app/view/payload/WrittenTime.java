package io.parley.app.view.payload;

import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A time in one of the spellings that views read, for an event's own time and in formulas alike.
 *
 * @param local the date and the time of day as they are written. Unix time has those of UTC
 * @param offset null if none is written
 */
public record WrittenTime(LocalDateTime local, @Nullable ZoneOffset offset, Form form) {
  /** What the text states. */
  public enum Form {
    DATE,
    DATE_AND_TIME,
    UNIX
  }

  /** What an error asks for. */
  public static final String WANT = "a time such as 2027-01-31T09:30:00Z, or Unix time";

  /** No usual spelling is longer. */
  public static final int MAX_CHARS = 80;

  /** The shortest time is the earliest Unix time that {@link #unix} accepts, with an exponent. */
  private static final int MIN_CHARS = "3e8".length();

  private static final String OFFSET =
      "(?: ?(Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)(?: UTC|\\[[\\w/+-]+])?)?";

  /**
   * Times like {@code 2027-01-31 09:30:00.5+01} and {@code 20270131T093000Z}. In both patterns, the
   * groups 1 to 8 are year, month, day, hour, minute, second, fraction and offset.
   */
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

  private static DateTimeFormatter named(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US).withResolverStyle(ResolverStyle.STRICT);
  }

  /**
   * Reads a text that has no spaces around it.
   *
   * @throws DateTimeException if it is spelled like a time that does not exist
   */
  public static WrittenTime parse(String text) throws UnreadableException {
    WrittenTime time = find(text);
    if (time != null) {
      return time;
    }
    String want = WANT;
    if (NUMBER.matcher(text).matches()) {
      want = "Unix time from 1980 on, or a time such as 2027-01-31";
    } else if (YEAR_LAST.matcher(text).matches()) {
      want = "the year first, because day and month can be confused";
    } else if (ZONE_NAME.matcher(text).matches()) {
      want = "an offset such as -0500, because names of zones are ambiguous";
    }
    throw UnreadableException.of(text, want);
  }

  /** Null unless the text is a time in the years 1 to 9999. It is quick for ordinary words. */
  public static @Nullable WrittenTime orNull(String written) {
    String text = written.strip();
    if (text.length() < MIN_CHARS || !(Character.isDigit(text.charAt(0)) || text.contains(":"))) {
      return null;
    }
    try {
      WrittenTime time = find(text);
      return time != null && time.local.getYear() >= 1 && time.local.getYear() <= 9999
          ? time
          : null;
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static @Nullable WrittenTime find(String text) {
    for (Pattern form : YEAR_FIRST) {
      Matcher parts = form.matcher(text);
      if (parts.matches()) {
        return yearFirst(parts);
      }
    }
    if (text.length() > MAX_CHARS) {
      return null;
    }
    if (NUMBER.matcher(text).matches()) {
      return unix(new BigDecimal(text));
    }
    for (DateTimeFormatter form : WITH_NAMES) {
      if (form.parseUnresolved(text, new ParsePosition(0)) != null) {
        OffsetDateTime time = OffsetDateTime.parse(text, form);
        return new WrittenTime(time.toLocalDateTime(), time.getOffset(), Form.DATE_AND_TIME);
      }
    }
    return null;
  }

  private static WrittenTime yearFirst(Matcher parts) {
    LocalDate day = LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3));
    if (parts.group(4) == null) {
      return new WrittenTime(day.atStartOfDay(), null, Form.DATE);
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
    if (offset == null) {
      return new WrittenTime(local, null, Form.DATE_AND_TIME);
    }
    return new WrittenTime(
        local,
        Character.isLetter(offset.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(offset),
        Form.DATE_AND_TIME);
  }

  private static int number(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
  }

  /**
   * Reads Unix time, and tells seconds, milli-, micro- and nanoseconds apart by their magnitude.
   * The ranges leave gaps, so that a date without separators, such as 202701310930, is not misread.
   */
  private static @Nullable WrittenTime unix(BigDecimal number) {
    for (int digits = 0; digits <= 9; digits += 3) {
      BigDecimal seconds = number.movePointLeft(digits);
      // These bounds are in the years 1979 and 2286.
      if (seconds.compareTo(BigDecimal.valueOf(300_000_000)) >= 0
          && seconds.compareTo(BigDecimal.valueOf(10_000_000_000L)) < 0) {
        BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
        int nanos = seconds.subtract(whole).movePointRight(9).intValue();
        return new WrittenTime(
            LocalDateTime.ofEpochSecond(whole.longValue(), nanos, ZoneOffset.UTC),
            ZoneOffset.UTC,
            Form.UNIX);
      }
    }
    return null;
  }

  /** What the clocks of a zone show at this time. One without an offset is taken to be there. */
  public LocalDateTime localIn(ZoneId zone) {
    return offset == null ? local : LocalDateTime.ofInstant(local.toInstant(offset), zone);
  }
}
