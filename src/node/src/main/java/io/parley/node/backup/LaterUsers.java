package io.parley.node.backup;

import io.parley.access.PasswordHash;
import io.parley.access.Role;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflicts;
import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.h2.BackupFolder;
import io.parley.replica.CellKinds;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a restore from giving access back to the users that the {@link LaterParts} remove or
 * change. A removed user is removed again. A changed one is <b>locked</b>: the user has the later
 * roles and rights, but no password.
 *
 * <p>If that would leave no administrator, the administrators are as the backup last had them, with
 * their last passwords.
 */
final class LaterUsers {
  private final LocalRows rows;
  private final LaterParts later;
  private final boolean applies;
  private final Set<String> changed = new TreeSet<>();
  private final Set<String> lastAdministrators = new TreeSet<>();
  private @Nullable Path updatedFile;

  /**
   * @param applies false if it should only report the users
   */
  LaterUsers(LocalRows rows, LaterParts later, boolean applies) {
    this.rows = rows;
    this.later = later;
    this.applies = applies;
  }

  /**
   * Stages the changes of the cluster's users, and writes those of the node's own.
   *
   * @return the number of removed users
   */
  int apply(WriteBatch batch, List<UserCell> shared, Map<String, LocalRows.User> own) {
    Map<String, UserCell> cells = new HashMap<>();
    later.cells(UserCell.KIND).forEach(cell -> cells.put(cell.name(), cell));
    Map<String, LocalRows.User> last = later.ownUsers().orElse(own);
    boolean ownStays =
        own.values().stream().anyMatch(one -> isAdmin(one) && one.equals(last.get(one.name())));
    boolean sharedStays =
        shared.stream()
            .filter(one -> isAdmin(one) && !cells.containsKey(one.name()))
            .filter(one -> !own.containsKey(one.name()))
            .anyMatch(
                one ->
                    DefinitionConflicts.in(batch, DefinitionConflict.USER, one.name()).isEmpty());
    boolean needsAdministrator = applies && !ownStays && !sharedStays;
    return applyShared(batch, needsAdministrator) + applyOwn(own, last, needsAdministrator);
  }

  private int applyShared(WriteBatch batch, boolean needsAdministrator) {
    int removed = 0;
    for (UserCell cell : later.cells(UserCell.KIND)) {
      if (needsAdministrator && isAdmin(cell) && !hasLaterConflict(cell.name())) {
        lastAdministrators.add(cell.name());
        write(batch, cell, cell.passwordHash());
      } else if (batch.named(UserCell.KIND, cell.name()).stream().anyMatch(UserCell::live)) {
        if (cell.live()) {
          changed.add(cell.name());
          write(batch, cell, PasswordHash.LOCKED);
        } else {
          removed++;
          write(batch, cell, null);
        }
      }
    }
    return removed;
  }

  private boolean hasLaterConflict(String name) {
    return later.cells(CellKinds.records().kind()).stream()
            .flatMap(cell -> DefinitionConflicts.userOf(cell).stream())
            .filter(name::equals)
            .count()
        > 1;
  }

  private static void write(WriteBatch batch, UserCell like, @Nullable String hash) {
    batch.write(stamp -> new UserCell(stamp, like.name(), hash, like.roles(), like.rights()));
    DefinitionConflicts.recordUser(batch, like.name());
  }

  private int applyOwn(
      Map<String, LocalRows.User> restored,
      Map<String, LocalRows.User> last,
      boolean needsAdministrator) {
    for (LocalRows.User user : last.values()) {
      LocalRows.User before = restored.get(user.name());
      if (needsAdministrator && isAdmin(user)) {
        lastAdministrators.add(user.name());
        rows.putUser(user);
      } else if (before != null && !before.equals(user)) {
        changed.add(user.name());
        if (applies) {
          rows.putUser(
              new LocalRows.User(user.name(), user.roles(), PasswordHash.LOCKED, user.rights()));
        }
      }
    }
    List<String> removed =
        restored.keySet().stream().filter(name -> !last.containsKey(name)).toList();
    if (applies) {
      removed.forEach(rows::deleteUser);
    }
    return removed.size();
  }

  private static boolean isAdmin(LocalRows.User user) {
    return isAdmin(user.roles(), user.password());
  }

  private static boolean isAdmin(UserCell user) {
    return !user.isRedacted() && isAdmin(user.roles(), user.passwordHash());
  }

  private static boolean isAdmin(List<String> roles, @Nullable String hash) {
    return roles.contains(Role.ADMIN.label()) && !Objects.equals(hash, PasswordHash.LOCKED);
  }

  /**
   * Replaces a users file of the restored time by the backup's last one. Any other file stays,
   * because an administrator has written it.
   *
   * @param local the entry {@code local} of the restored time
   */
  void updateFile(Path file, byte[] local) throws IOException {
    byte[] restored = LaterParts.usersFileIn(local).orElse(null);
    byte[] last = later.usersFile().orElse(null);
    if (applies
        && last != null
        && !Arrays.equals(last, restored)
        && Files.isRegularFile(file)
        && Arrays.equals(Files.readAllBytes(file), restored)) {
      BackupFolder.replace(file, draft -> Files.write(draft, last));
      updatedFile = file;
    }
  }

  /** The status repeats the steps to callers who may not see users, so only facts name them. */
  void report(RestoreReport report) {
    if (updatedFile != null) {
      report.fact(updatedFile + " has the users that the backup last had");
    }
    if (!lastAdministrators.isEmpty()) {
      report.fact(
          "No other administrator would be left, so these have their last passwords: "
              + String.join(", ", lastAdministrators));
    }
    if (changed.isEmpty()) {
      return;
    }
    report.fact(
        (applies
                ? "These users were changed after that time, and cannot log in: "
                : "These users have their earlier password or rights again: ")
            + String.join(", ", changed));
    String users = "%d user%s".formatted(changed.size(), changed.size() == 1 ? "" : "s");
    report.step(
        (applies
                ? "Give " + users + " a password with parley users password"
                : "Repeat the later changes to the passwords and rights of " + users)
            + ". The restore's output or log names the users");
  }
}
