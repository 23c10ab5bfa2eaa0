package io.parley.node.admin;

import io.parley.access.PasswordHash;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.node.config.Limit;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.UnknownNameException;
import io.parley.persistence.admin.StoredUsers;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The users that administrators create on this node. They are in its database and nowhere else:
 * gossip, exports and checkpoints do not carry them. Thread-safe.
 */
public final class Accounts implements Users {
  private static final Limit USERS = Limit.fixed("users", User.MAX);

  private final StoredUsers stored;
  private final SecureRandom random;
  private final Map<String, User> users = new ConcurrentSkipListMap<>();

  /** Loads the stored users. */
  Accounts(StoredUsers stored, SecureRandom random) {
    this.stored = stored;
    this.random = random;
    stored.all().forEach(user -> users.put(user.name(), user));
  }

  @Override
  public Optional<User> find(String name) {
    return Optional.ofNullable(users.get(name));
  }

  @Override
  public List<User> all() {
    return List.copyOf(users.values());
  }

  /**
   * Creates or changes a user. A replaced password stops working at once, and so does everything
   * opened with it.
   *
   * @param password null keeps the current password
   * @param roles null keeps the current roles
   * @return whether the user is new
   * @throws IllegalArgumentException if a value is not allowed, or one that a new user needs is
   *     missing
   * @throws MergeConflictException if nobody would be an administrator
   * @throws LimitReachedException if there are too many users
   */
  public synchronized boolean put(
      String name, @Nullable String password, @Nullable Set<Role> roles) {
    User before = users.get(User.requireName(name));
    User user = before == null ? added(name, password, roles) : changed(before, password, roles);
    if (!user.roles().contains(Role.ADMIN)) {
      requireOtherAdministrator(name);
    }
    stored.put(user);
    users.put(name, user);
    return before == null;
  }

  private User added(String name, @Nullable String password, @Nullable Set<Role> roles) {
    if (password == null || roles == null) {
      throw new IllegalArgumentException(
          "user %s: is new, want password and roles".formatted(name));
    }
    USERS.require(users.size(), 1);
    return new User(name, roles, PasswordHash.of(password, random));
  }

  private User changed(User before, @Nullable String password, @Nullable Set<Role> roles) {
    return new User(
        before.name(),
        roles == null ? before.roles() : roles,
        password == null ? before.password() : PasswordHash.of(password, random));
  }

  /**
   * Removes a user, who loses access at once.
   *
   * @throws UnknownNameException if there is no such user
   * @throws MergeConflictException if nobody would be an administrator
   */
  public synchronized void remove(String name) {
    if (!users.containsKey(User.requireName(name))) {
      throw new UnknownNameException(
          "user: got \"%s\", which this node does not know".formatted(name));
    }
    requireOtherAdministrator(name);
    stored.remove(name);
    users.remove(name);
  }

  private void requireOtherAdministrator(String name) {
    if (users.containsKey(name)
        && users.get(name).roles().contains(Role.ADMIN)
        && users.values().stream()
            .noneMatch(u -> !u.name().equals(name) && u.roles().contains(Role.ADMIN))) {
      throw new MergeConflictException(
          "user %s: is the only administrator, want another one first".formatted(name));
    }
  }
}
