package io.parley.node.backup;

import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.transaction.SettingRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what a restore may have undone, until an administrator confirms it. Thread-safe. */
public final class RestoreWarning {
  /** Begins the warning in the status and in the log. */
  public static final String PREFIX = "restore: ";

  private static final int MAX_DETAIL_CHARS = 3000;
  private final LocalRows rows;
  private final String restored;
  private volatile String text;

  public RestoreWarning(LocalRows rows) {
    this.rows = rows;
    this.restored = rows.setting(SettingRow.RESTORED).orElse("");
    // A copy of the database brings the record of an earlier restore with it.
    String[] stored = rows.setting(SettingRow.RESTORE_WARNING).orElse(" ").split(" ", 2);
    this.text =
        stored[0].equals(restored) ? stored[1] : text("from a copy of its database", List.of());
    get()
        .ifPresent(
            one ->
                System.getLogger(RestoreWarning.class.getName())
                    .log(System.Logger.Level.WARNING, "{0}", PREFIX + one));
  }

  static String text(String how, List<String> details) {
    String all = details.stream().map(one -> one + ". ").collect(Collectors.joining());
    return "this node was restored "
        + how
        + ". "
        + all.substring(0, Math.min(all.length(), MAX_DETAIL_CHARS))
        + "Unless a peer has them, later entries, corrections, prices, statements and erasures are lost, and tokens, sites, users and passwords that were removed later are back. Repeat those changes, and then run parley backup --confirm-restore";
  }

  public Optional<String> get() {
    return Optional.of(text).filter(one -> !one.isEmpty());
  }

  public void confirm() {
    rows.set(Map.of(SettingRow.RESTORE_WARNING, restored + " "));
    text = "";
  }
}
