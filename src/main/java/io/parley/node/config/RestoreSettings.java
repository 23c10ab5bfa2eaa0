package io.parley.node.config;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The restore of a continuous backup while a node starts. */
@NullMarked
public final class RestoreSettings {
  public static final Setting<Optional<Path>> FOLDER =
      Setting.folder(
          "parley.restore.folder",
          "A continuous backup, which a node restores if its database is empty.");

  public static final Setting<Optional<Instant>> UNTIL =
      new Setting<>(
          "parley.restore.until",
          "",
          "a time such as 2027-03-01T14:30:00Z, or 2027-03-01T14:30 in this machine's zone",
          "The time to go back to. Left out: the latest.",
          text ->
              text.isEmpty()
                  ? Optional.empty()
                  : Optional.of(
                      ZonedDateTime.parse(
                              text.replace(' ', 'T'),
                              DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneId.systemDefault()))
                          .toInstant()));

  public static final Setting<Optional<String>> NODE =
      new Setting<>(
          "parley.restore.node",
          "",
          "a name such as n1-5f3a9c01",
          "Chooses a backup, if several databases with this node's id share the folder.",
          text -> Optional.of(text).filter(one -> !one.isEmpty()));

  public static final Setting<Boolean> COPY =
      Setting.flag(
          "parley.restore.copy",
          false,
          "Pauses the restored sinks and the site link, for a test system.");

  public static final Setting<Boolean> ONLY =
      Setting.flag(
          "parley.restore.only",
          false,
          "Ends the deployment after the restore. The launcher sets it.");

  static final List<Setting<?>> ALL = List.of(FOLDER, UNTIL, NODE, COPY, ONLY);

  private RestoreSettings() {}
}
