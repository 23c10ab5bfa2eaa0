package io.parley.node.backup;

import io.parley.node.config.RestoreSettings;
import java.time.Instant;
import java.time.ZoneId;

/** Formats times in this machine's zone, for the messages of backups and restores. */
final class LocalTimes {
  private LocalTimes() {}

  /** Rounds up, so that a restore until the time that it shows includes that increment. */
  static String format(Instant time) {
    return RestoreSettings.SHOWN_TIME.format(
        time.plusNanos(999_999_999).atZone(ZoneId.systemDefault()));
  }
}
