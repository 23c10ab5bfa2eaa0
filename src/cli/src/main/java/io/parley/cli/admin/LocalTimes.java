package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Puts all times of a response into one zone. A node gives its figures in UTC, and its advice about
 * backups in its own zone, so a reader could not compare them.
 */
@NullMarked
final class LocalTimes {
  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?) ?(Z|[-+]\\d\\d:\\d\\d)");

  private LocalTimes() {}

  /** The times keep the form of RFC 3339, so that options still take them. */
  static Fields in(ZoneId zone, Fields response) {
    return Fields.parse(TIME.matcher(response.toString()).replaceAll(time -> in(zone, time)))
        .orElseThrow();
  }

  private static String in(ZoneId zone, MatchResult time) {
    try {
      return OffsetDateTime.parse(time.group(1) + "T" + time.group(2) + time.group(3))
          .atZoneSameInstant(zone)
          .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    } catch (DateTimeParseException e) {
      // A warning may quote a value that only looks like a time.
      return time.group();
    }
  }
}
