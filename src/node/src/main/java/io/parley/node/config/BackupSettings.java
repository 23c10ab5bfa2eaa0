package io.parley.node.config;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Backups of a running node. */
@NullMarked
public final class BackupSettings {
  /** Without it, the node takes no backups. */
  public static final Setting<Optional<Path>> FOLDER =
      new Setting<>(
          "parley.backup.folder",
          "",
          "the path of a folder, with backslashes only on Windows",
          "The folder to which the node writes backups. It must exist. The nodes of a"
              + " cluster may share it.",
          text -> {
            // H2 would take a backslash for a separator, and write somewhere else.
            Setting.require(File.separatorChar == '\\' || !text.contains("\\"), "no backslash");
            return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
          });

  /** Without it, backups are taken only on request. */
  public static final Setting<Optional<Duration>> INTERVAL =
      optional(
          Setting.duration(
              "parley.backup.interval",
              Duration.ofDays(1),
              Duration.ofSeconds(10),
              Duration.ofDays(365),
              "The node starts a full backup when its newest one is this old. If unset, the"
                  + " interval is a day for a continuous backup, and other backups are made only on"
                  + " request."));

  /** Counts scheduled and requested backups alike. */
  public static final Setting<Integer> KEEP =
      Setting.number(
          "parley.backup.keep",
          3,
          1,
          1000,
          "backups",
          "How many of its full backups the node keeps. The folder needs room for one more.");

  public static final Setting<Optional<Boolean>> CONTINUOUS =
      optional(
          Setting.flag(
              "parley.backup.continuous",
              false,
              "If true, the node keeps a complete backup in parley.backup.folder that is a few"
                  + " seconds behind its data. The backup includes keys and secrets. If unset, a node"
                  + " without peers warns that it has no such backup. Set it to false to turn that"
                  + " warning off."));

  public static final Setting<Optional<Path>> PASSPHRASE_FILE =
      Setting.file(
          "parley.backup.passphrase-file",
          "A file with the passphrase that encrypts a continuous backup. Such a backup needs it,"
              + " unless parley.backup.unencrypted is set.");

  public static final Setting<Boolean> SAME_DISK =
      Setting.flag(
          "parley.backup.same-disk",
          false,
          "Turns off the warning that the backup folder is on the same disk as the data, or in"
              + " memory. Set it if you copy the backups elsewhere yourself.");

  public static final Setting<Boolean> UNENCRYPTED =
      Setting.flag(
          "parley.backup.unencrypted",
          false,
          "Allows a backup that has the node's keys but is not encrypted. Set it if you protect"
              + " the backup folder yourself.");

  public static final Setting<Optional<Path>> HOME =
      Setting.folder(
          "parley.backup.home",
          "The data folder whose settings and secrets the backup includes. You need not set"
              + " it, because parley-server does.");

  static final List<Setting<?>> ALL =
      List.of(FOLDER, INTERVAL, KEEP, CONTINUOUS, PASSPHRASE_FILE, SAME_DISK, UNENCRYPTED, HOME);

  private BackupSettings() {}

  static void check(Settings settings) {
    boolean continuous = settings.get(CONTINUOUS).orElse(false);
    if (continuous && settings.get(FOLDER).isEmpty()) {
      throw new IllegalArgumentException(CONTINUOUS.name() + ": want " + FOLDER.name() + " too");
    }
    if (!continuous
        && settings.get(PASSPHRASE_FILE).isPresent()
        && settings.get(RestoreSettings.FOLDER).isEmpty()) {
      throw new IllegalArgumentException(
          PASSPHRASE_FILE.name()
              + ": only a continuous backup is encrypted; want "
              + CONTINUOUS.name()
              + " too");
    }
    // A node that only restores writes no backup.
    if (continuous
        && settings.get(PASSPHRASE_FILE).isEmpty()
        && !settings.get(UNENCRYPTED)
        && !settings.get(RestoreSettings.ONLY)) {
      throw new IllegalArgumentException(
          "the backup has the node's keys, so it needs a passphrase. Set %s, or set %s=true if you protect the folder yourself"
              .formatted(PASSPHRASE_FILE.name(), UNENCRYPTED.name()));
    }
  }

  /** Call it for an H2 database, whose copies cannot be encrypted. */
  public static void checkCopies(Settings settings) {
    if (settings.get(FOLDER).isPresent()
        && !settings.get(CONTINUOUS).orElse(false)
        && settings.get(SigningSettings.KEY_FILE).isEmpty()
        && !settings.get(UNENCRYPTED)) {
      throw new IllegalArgumentException(
          "%s: a copy of the database would have the signing key in the clear. Set %s=true and %s, or set %s=true if you protect the folder yourself"
              .formatted(
                  FOLDER.name(), CONTINUOUS.name(), PASSPHRASE_FILE.name(), UNENCRYPTED.name()));
    }
  }

  /** Returns the same setting without a default, so that callers can tell whether it is set. */
  private static <T> Setting<Optional<T>> optional(Setting<T> of) {
    return new Setting<>(
        of.name(),
        "",
        of.allowed(),
        of.purpose(),
        text -> text.isEmpty() ? Optional.empty() : Optional.of(of.parser().parse(text)));
  }
}
