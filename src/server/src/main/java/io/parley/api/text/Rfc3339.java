package io.parley.api.text;

import io.parley.text.internal.UsualTime;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the times in requests. */
public final class Rfc3339 {
  /** {@link Instant#parse} also takes longer years, which would overflow a timestamp. */
  private static final Pattern TIME =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\dT([01]\\d|2[0-3]):\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)",
          Pattern.CASE_INSENSITIVE);

  private Rfc3339() {}

  /** Empty if the text is not such a time, or is finer than nanoseconds. */
  public static Optional<Instant> parse(String text) {
    Instant usual = UsualTime.parse(text);
    if (usual != null) {
      return Optional.of(usual);
    }
    try {
      return TIME.matcher(text).matches() ? Optional.of(Instant.parse(text)) : Optional.empty();
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
