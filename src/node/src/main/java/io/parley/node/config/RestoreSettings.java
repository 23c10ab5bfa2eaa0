package io.parley.node.config;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The restore of a continuous backup while a node starts. */
@NullMarked
public final class RestoreSettings {
  /**
   * How backups and restores show a time. The names of zones are ambiguous, so it has the offset.
   */
  public static final DateTimeFormatter SHOWN_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);

  public static final Setting<Optional<Path>> FOLDER =
      Setting.folder(
          "parley.restore.folder",
          "The folder of a continuous backup. The node restores this backup when it starts"
              + " with an empty database.");

  public static final Setting<Optional<Instant>> UNTIL =
      new Setting<>(
          "parley.restore.until",
          "",
          "a time such as 2027-03-01T14:30:00Z, or 2027-03-01T14:30 or 2027-03-01 in this machine's zone",
          "The point in time to restore. A date means the end of that day. If unset, the"
              + " node restores the latest state.",
          text -> text.isEmpty() ? Optional.empty() : Optional.of(time(text)));

  public static final Setting<Optional<String>> NODE =
      new Setting<>(
          "parley.restore.node",
          "",
          "a name such as n1-5f3a9c01",
          "The name of the backup to restore. Set it if the folder has backups of several"
              + " databases with this node's id.",
          text -> Optional.of(text).filter(one -> !one.isEmpty()));

  public static final Setting<Boolean> COPY =
      Setting.flag(
          "parley.restore.copy",
          false,
          "If true, the restored node is a test copy: it gets a new signing key, and its"
              + " sinks and its link to headquarters are paused.");

  public static final Setting<Boolean> REAPPLY =
      Setting.flag(
          "parley.restore.reapply",
          true,
          "If true, a restore to an earlier time repeats the later erasures and revocations"
              + " that the backup has recorded. If false, the restore undoes them too.");

  public static final Setting<Boolean> PARTIAL =
      Setting.flag(
          "parley.restore.partial",
          false,
          "If true, the node restores what it can, and reports what it skips. If false, the"
              + " restore fails unless it can restore everything.");

  public static final Setting<Boolean> ONLY =
      Setting.flag(
          "parley.restore.only",
          false,
          "If true, the deployment ends after the restore, and the node does not start. You"
              + " need not set it, because the restore command of parley-server does.");

  static final List<Setting<?>> ALL = List.of(FOLDER, UNTIL, NODE, COPY, REAPPLY, PARTIAL, ONLY);

  private RestoreSettings() {}

  private static Instant time(String text) {
    ZoneId zone = ZoneId.systemDefault();
    if (text.matches("[\\d-]+")) {
      // A date alone means the last millisecond of that day.
      return LocalDate.parse(text).plusDays(1).atStartOfDay(zone).toInstant().minusMillis(1);
    }
    // A restore shows times in this form, so it takes them back in it.
    if (text.matches("[\\d-]+ [\\d:]{8} \\S+")) {
      return ZonedDateTime.parse(text, SHOWN_TIME).toInstant();
    }
    return ZonedDateTime.parse(
            text.replace(' ', 'T'), DateTimeFormatter.ISO_DATE_TIME.withZone(zone))
        .toInstant();
  }
}
