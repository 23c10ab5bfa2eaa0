package io.parley.persistence.h2;

import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.CommitCounter.Position;
import io.parley.persistence.transaction.SettingRow;
import jakarta.persistence.EntityManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Decides after a replay of the {@link RedoLog} whether acknowledged commits may be missing.
 *
 * <p>While a log is open, the setting {@code REDO_OPEN} holds the machine's boot id. A clean stop
 * deletes the setting, and then the log. So at the next start, the setting without a log means that
 * the log is lost. The setting with another boot id means that the machine has restarted, and may
 * have lost records that were not forced to disk. A mere kill of the process loses none.
 */
final class RedoLoss {
  /** Linux changes it each time the machine starts. */
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  /** In place of a boot id, if there is none or if every commit is forced to disk. */
  static final String ANY_BOOT = "any";

  private RedoLoss() {}

  /**
   * Reports a possible loss to the counter, which ends the node's incarnation.
   *
   * @param log the path of the current file, for the message
   * @param reached the database's last commit after the replay
   */
  static void report(
      EntityManager em, CommitCounter counter, Path log, RedoReplay replay, Position reached) {
    Optional<String> openedIn = SettingRow.content(em, SettingRow.REDO_OPEN);
    if (replay.damage().isPresent()) {
      counter.lost(em, replay.damage().get() + "; it is kept as *.damaged-*");
    } else if (openedIn.isPresent() && !replay.ended()) {
      counter.lost(em, log + " is missing, although the node did not stop cleanly");
    } else if (counter.missingAt(reached) > 0) {
      // The database and the log agree, but this running process has acknowledged later commits.
      counter.lost(em, "it went back to " + reached + ", together with its redo log");
    } else if (openedIn.filter(id -> !id.equals(ANY_BOOT) && !id.equals(bootId())).isPresent()) {
      counter.lost(
          em,
          "the node did not stop cleanly, its machine has restarted or changed since, and"
              + " parley.db.sync was off");
    } else if (replay.torn()) {
      // Most likely the power failed during a write, which loses nothing. But the record might have
      // been whole once and have reached peers, so end the incarnation without reporting a loss.
      SettingRow.delete(em, SettingRow.CURRENT_ORIGIN);
    }
  }

  /** Returns the id of the machine's current boot, or {@link #ANY_BOOT} if it has none. */
  static String bootId() {
    try {
      return Files.readAllLines(BOOT_ID).stream().findFirst().orElse(ANY_BOOT);
    } catch (IOException e) {
      return ANY_BOOT;
    }
  }
}
