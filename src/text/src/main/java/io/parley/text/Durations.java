package io.parley.text;

import io.parley.text.internal.DurationText;
import java.time.Duration;
import java.time.format.DateTimeParseException;

/**
 * Parses durations: numbers with units, such as {@code 30s} and {@code 1h30m}, or ISO 8601.
 *
 * @since 1.0.0
 */
public final class Durations {
  /** What to ask for in an error message. */
  public static final String FORMS = DurationText.FORMS;

  private Durations() {}

  /**
   * Months and years count as the most days that they can have. A number without a unit is
   * rejected, and so is {@code 6M}, which may mean minutes or months.
   *
   * @throws DateTimeParseException if the text is not a duration
   */
  public static Duration parse(String text) {
    return DurationText.parse(text, DurationText.UNLIMITED).longest();
  }
}
