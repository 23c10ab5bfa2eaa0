package io.parley.cli.support;

import io.parley.text.internal.DurationText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

/** Reads a point in the log's time: an RFC 3339 time, a day in UTC, or an age. */
public final class Times {
  public static final String FORMS = "a form such as 2026-01-31T12:00:00Z, 2026-01-31 or 2h";

  private Times() {}

  /** An error names the option, and says what it {@code wants}. */
  public static Instant parse(String option, String text, String wants) {
    try {
      // Only a date has a hyphen, and one without a colon is a day. Anything else is an age.
      return text.contains("-")
          ? OffsetDateTime.parse(text.contains(":") ? text.replace(' ', 'T') : text + "T00:00Z")
              .toInstant()
          : DurationText.parse(text, DurationText.UNLIMITED).before(Instant.now());
    } catch (DateTimeException e) {
      throw new CommandException(
          Exit.USAGE,
          "%s: got \"%s\", want %s".formatted(option, text, DurationText.want(e, wants)),
          e);
    }
  }
}
