package io.parley.node.backup;

import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.h2.BackupFolder;
import io.parley.persistence.transaction.SettingRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the current chain's {@link ChainCheck}, and what that has found. One thread at a time may
 * change it, and any thread may read the warnings.
 *
 * <p>A full backup <b>mends</b> a broken chain within moments. The warning stays until the full
 * backup after that one, also across a restart, so that somebody learns of a failing disk.
 */
final class ChainHealth {
  private static final System.Logger LOG = System.getLogger(ChainHealth.class.getName());

  private final BackupFolder folder;
  private final LocalRows rows;
  private final LongSupplier ticks;
  private final AtomicLong breaks = new AtomicLong();
  private volatile @Nullable ChainCheck check;

  /** The period in which the check last took a step. */
  private long stepped = -1;

  /**
   * The broken chain's name followed by the warning about it, or empty. It mirrors the lines of
   * {@link SettingRow#BACKUP_DAMAGE}.
   */
  private volatile List<String> damage;

  /** Whether the folder has lost what the status showed, and no full backup has replaced that. */
  private volatile boolean lacking;

  ChainHealth(BackupFolder folder, LocalRows rows, LongSupplier ticks) {
    this.folder = folder;
    this.rows = rows;
    this.ticks = ticks;
    this.damage = rows.setting(SettingRow.BACKUP_DAMAGE).stream().flatMap(String::lines).toList();
  }

  /**
   * Returns the check of the writer's chain, extended to the writer's last part. The existing check
   * is kept even for a new writer, so that a brief failure of the folder does not restart its pass.
   * It is replaced only if the chain is another one or has become shorter.
   */
  ChainCheck checkOf(ChainWriter writer) throws ChainCheck.BrokenException {
    ChainCheck known = check;
    long last = writer.position().part();
    if (known == null || !known.chain.name.equals(writer.chain.name) || known.last() > last) {
      known = new ChainCheck(writer.chain, last, ticks);
      check = known;
    }
    known.grow(last);
    return known;
  }

  /** Advances the check at most once in each period, however many increments are written in it. */
  void step(ChainWriter writer) throws ChainCheck.BrokenException {
    // The count already includes the tick that asked for the increment, so the scheduled increments
    // see 1, 6, 11 and so on. Subtracting 1 lets each of them begin a period.
    long period = (ticks.getAsLong() - 1) / ChainCheck.STEP_SECONDS;
    if (period != stepped) {
      stepped = period;
      checkOf(writer).step();
    }
  }

  /** Call it when the folder may be on another disk. */
  void forgetCheck() {
    check = null;
  }

  /** Records that the folder no longer has the backup that the status showed. */
  void lost() {
    lacking = true;
    check = null;
  }

  /** Records damage, and returns the time of the last part before it, if there is one. */
  Optional<Instant> damaged(Chain chain, ChainCheck.BrokenException fault, Instant now) {
    Optional<Instant> before =
        fault.part == 0 ? Optional.empty() : chain.claimedTime(fault.part - 1L);
    String text =
        "%s, so the times from %s to %s cannot be restored. Check that disk"
            .formatted(
                fault.getMessage(),
                LocalTimes.format(before.orElse(folder.taken(chain.name))),
                LocalTimes.format(now));
    breaks.incrementAndGet();
    damage = List.of(chain.name, text);
    LOG.log(System.Logger.Level.WARNING, "{0}", ContinuousBackup.FAILING + text);
    rows.set(Map.of(SettingRow.BACKUP_DAMAGE, String.join("\n", damage)));
    return before;
  }

  boolean isDamaged(String chain) {
    return damage.contains(chain);
  }

  /**
   * Records a completed full backup. A scheduled or requested one ends the warning of damage.
   *
   * @param mends whether the full backup was needed to replace the chain
   */
  void completed(boolean mends) {
    if (!mends && !damage.isEmpty()) {
      rows.set(Map.of(SettingRow.BACKUP_DAMAGE, ""));
      damage = List.of();
    }
    lacking = false;
  }

  boolean isLacking() {
    return lacking;
  }

  long breaks() {
    return breaks.get();
  }

  Optional<Duration> limit() {
    return Optional.ofNullable(check).map(ChainCheck::limit);
  }

  /**
   * Returns the warnings for the node's status.
   *
   * @param continues whether the node has a chain to add increments to
   */
  List<String> warnings(boolean continues) {
    List<String> all = new ArrayList<>();
    List<String> found = damage;
    if (!found.isEmpty()) {
      all.add(
          found.get(1)
              + (continues
                  ? ". A new full backup has mended the backup. To end this warning, run parley backup"
                  : ". A new full backup is not complete yet"));
    } else if (lacking) {
      all.add(folder.path() + " lacks the latest backup, and a new full one is not complete yet");
    }
    ChainCheck reading = check;
    if (reading != null && continues && reading.isLate()) {
      all.add(
          "it has not been read back completely for %d minutes, so damage may be unnoticed. Check whether its disk is slow or failing"
              .formatted(reading.limit().toMinutes()));
    }
    return all;
  }
}
