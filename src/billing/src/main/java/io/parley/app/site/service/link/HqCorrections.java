package io.parley.app.site.service.link;

import io.parley.text.internal.Warning;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The voids and replacements that headquarters has made of this site's entries. Times are in
 * microseconds since the epoch.
 *
 * @param latest the time of the last one; or 0
 * @param since the count may lack those from before this time
 */
public record HqCorrections(long count, long latest, long since) {
  /**
   * How long the warning stays after the latest correction. The count never falls, so without this
   * limit the warning would stay for ever, and nobody would notice a new correction.
   */
  private static final long WARNING_MICROS = TimeUnit.DAYS.toMicros(30);

  public List<Warning> warnings(long now) {
    if (count == 0 || now - latest >= WARNING_MICROS) {
      return List.of();
    }
    return List.of(
        new Warning(
            "site-entries-corrected",
            "headquarters has voided or replaced entries of this site %s, last at %s. The totals here do not show that. Ask headquarters for its list from parley correct STREAM --list, and correct them here too"
                .formatted(
                    count == 1 ? "once" : count + " times",
                    Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(latest)))));
  }
}
