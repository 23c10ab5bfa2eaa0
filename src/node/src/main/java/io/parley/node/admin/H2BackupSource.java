package io.parley.node.admin;

import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.h2.H2Backup;
import io.parley.persistence.transaction.SettingRow;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** Takes backups of an embedded H2 database by copying it to one file. */
@NullMarked
public record H2BackupSource(H2Backup copier, LocalRows rows, BooleanSupplier damaged)
    implements Backups.Source {
  private static final String FIRST = "backup.first";

  @Override
  public void write(Path file, Instant taken, IntConsumer progress) {
    copier.write(file, taken, progress);
  }

  @Override
  public void abandon() {
    copier.abandon();
  }

  @Override
  public Instant first(Instant taken) {
    // A stored time that is not before this backup, as after a wrong clock, is replaced.
    Optional<Instant> earlier = rows.setting(FIRST).map(Instant::parse).filter(taken::isAfter);
    if (earlier.isEmpty()) {
      rows.set(Map.of(FIRST, taken.toString()));
    }
    return earlier.orElse(taken);
  }

  @Override
  public String remembered() {
    // A restored copy has the list of its time, whose older backups the schedule has since deleted.
    String text = rows.setting(SettingRow.BACKUP_KNOWN).orElse("");
    String prefix = restorePrefix();
    return text.startsWith(prefix) ? text.substring(prefix.length()) : "";
  }

  @Override
  public void remember(String text) {
    rows.set(Map.of(SettingRow.BACKUP_KNOWN, restorePrefix() + text));
  }

  private String restorePrefix() {
    return rows.setting(SettingRow.RESTORED).orElse("") + ":";
  }

  @Override
  public boolean hasDamagedRows() {
    return damaged.getAsBoolean();
  }
}
