package io.parley.node.backup;

import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.transaction.SettingRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what is left to do after a restore, until an administrator confirms it. Thread-safe. */
public final class RestoreWarning {
  /** Begins the warning in the status and in the log. */
  public static final String PREFIX = "restore: ";

  /** The stored setting that marks a test copy. It stays when that is restored in turn. */
  static final String COPY = "restore.copy";

  private static final int MAX_DETAIL_CHARS = 3000;
  private static final String OF_A_DATABASE_COPY =
      text(
          "from a copy of its database",
          List.of(
              "Unless a peer has them, repeat the later entries, corrections, prices, closings,"
                  + " erasures, revocations and changes of users"));

  private final LocalRows rows;
  private final boolean copy;
  private volatile String text;

  public RestoreWarning(LocalRows rows) {
    this.rows = rows;
    this.text = stored(rows);
    this.copy = rows.setting(COPY).isPresent();
    if (!text.isEmpty()) {
      System.getLogger(RestoreWarning.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "{0}",
              PREFIX + text.split("\\. ", 2)[0] + ". The status lists the steps that are left");
    }
  }

  /**
   * The warning to show, or "" if there is none. The stored value is the time of a restore, a space
   * and the text, which a confirmation empties. If that time is not {@link SettingRow#RESTORED},
   * the value is from an earlier restore, and this one was made from a copy of the database.
   */
  private static String stored(LocalRows rows) {
    // The default splits into two empty texts, so a node that was never restored has no warning.
    String[] stored = rows.setting(SettingRow.RESTORE_WARNING).orElse(" ").split(" ", 2);
    return stored[0].equals(rows.setting(SettingRow.RESTORED).orElse(""))
        ? stored[1]
        : OF_A_DATABASE_COPY;
  }

  static boolean isConfirmed(LocalRows rows) {
    return stored(rows).isEmpty();
  }

  static String text(String how, List<String> details) {
    String all = details.stream().map(one -> one + ". ").collect(Collectors.joining());
    return "this node was restored "
        + how
        + ". "
        + all.substring(0, Math.min(all.length(), MAX_DETAIL_CHARS))
        + "To end this warning, run parley backup --confirm-restore, or call confirmRestore() of an embedded node";
  }

  public Optional<String> get() {
    return Optional.of(text).filter(one -> !one.isEmpty());
  }

  /** Whether the node was restored as a test copy. */
  public boolean isCopy() {
    return copy;
  }

  public void confirm() {
    rows.set(
        Map.of(SettingRow.RESTORE_WARNING, rows.setting(SettingRow.RESTORED).orElse("") + " "));
    text = "";
  }
}
