package io.parley.node.admin;

import io.parley.access.PasswordHash;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.json.Differences;
import io.parley.node.state.DefinitionConflict;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps concurrent changes of a user from giving access back. The later change replaces the whole
 * user, so it may undo a removal, a new password or a reduction of rights. The user is then
 * <b>locked</b> until an administrator sets the user again.
 */
final class UserConflict {
  private static final Rights NO_RIGHTS = new Rights(List.of(), List.of(), List.of(), List.of());

  private UserConflict() {}

  /**
   * Returns what all changes agree on, or empty if the winner undoes nothing. The result has no
   * password if they differ in it.
   */
  static Optional<User> agreed(User winner, DefinitionConflict conflict) {
    String kept = conflict.kept().json();
    boolean removed = kept == null;
    Set<Role> roles = winner.roles();
    Rights rights = winner.rights();
    PasswordHash password = winner.password();
    for (DefinitionConflict.Change change : conflict.lost()) {
      String text = change.json();
      if (text == null || kept == null) {
        removed = true;
        continue;
      }
      JsonObject lost = Differences.read(text);
      roles = common(roles, roles(lost));
      rights = common(rights, rights(lost));
      if (!lost.getString("password").equals(Differences.read(kept).getString("password"))) {
        password = PasswordHash.MISSING;
      }
    }
    User agreed = new User(winner.name(), roles, rights, password, winner.scope());
    return removed || !agreed.hasAccessOf(winner) ? Optional.of(agreed) : Optional.empty();
  }

  private static Set<Role> roles(JsonObject change) {
    return change.getJsonArray("roles").getValuesAs(JsonString::getString).stream()
        .flatMap(label -> Role.of(label).stream())
        .collect(Collectors.toSet());
  }

  private static Rights rights(JsonObject change) {
    String text = change.getString("rights");
    try {
      return text.equals("unrestricted") ? Rights.ALL : RightsFormat.parse(text);
    } catch (IllegalArgumentException e) {
      // They are rights of a later release.
      return NO_RIGHTS;
    }
  }

  private static Set<Role> common(Set<Role> one, Set<Role> other) {
    if (one.stream().allMatch(role -> includes(other, role))) {
      return one;
    }
    return Stream.concat(one.stream(), other.stream())
        .filter(role -> includes(one, role) && includes(other, role))
        .collect(Collectors.toSet());
  }

  private static Rights common(Rights one, Rights other) {
    if (other.covers(one)) {
      return one;
    }
    return one.covers(other)
        ? other
        : new Rights(
            common(one.readStreams(), other.readStreams()),
            common(one.appendStreams(), other.appendStreams()),
            common(one.readNames(), other.readNames()),
            common(one.writeNames(), other.writeNames()));
  }

  private static <T> List<T> common(List<T> one, List<T> other) {
    return one.stream().filter(other::contains).toList();
  }

  private static boolean includes(Set<Role> held, Role needed) {
    return held.stream().anyMatch(role -> role.includes(needed));
  }
}
