package io.parley.node.admin;

import io.parley.access.PasswordHash;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.crdt.InvalidInputException;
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
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The users that administrators create: this node's own, which are only in its database, and those
 * of the cluster. If both have a user of one name, the node's own applies. Thread-safe.
 */
public final class Accounts implements Users {
  private static final Limit USERS = Limit.fixed("users", User.MAX);

  /** A user as saved, and whether the name was free before. */
  public record Saved(User user, boolean created) {}

  private final StoredUsers stored;
  private final ClusterUsers cluster;
  private final SecureRandom random;
  private final Map<String, User> users = new ConcurrentSkipListMap<>();

  /** See {@link Access#reviewWith}. */
  private Consumer<String> review = name -> {};

  /** Loads the stored users. */
  Accounts(StoredUsers stored, ClusterUsers cluster, SecureRandom random) {
    this.stored = stored;
    this.cluster = cluster;
    this.random = random;
    stored.all().forEach(user -> users.put(user.name(), user));
  }

  synchronized void reviewWith(Consumer<String> step) {
    review = step;
  }

  @Override
  public Optional<User> find(String name) {
    return find(name, User.Scope.NODE).or(() -> cluster.find(name));
  }

  private Optional<User> find(String name, User.Scope scope) {
    return scope == User.Scope.NODE ? Optional.ofNullable(users.get(name)) : cluster.find(name);
  }

  @Override
  public List<User> all() {
    Map<String, User> all = new TreeMap<>(users);
    cluster.all().forEach(user -> all.putIfAbsent(user.name(), user));
    return List.copyOf(all.values());
  }

  /** The scope of the user who logs in under this name; this node for an unknown name. */
  public User.Scope scopeOf(String name) {
    return find(name).map(User::scope).orElse(User.Scope.NODE);
  }

  /** Creates or changes a user of this node, and returns whether the user is new. */
  boolean put(String name, String password, Set<Role> roles) {
    Rights rights = roles.contains(Role.ADMIN) ? Rights.ALL : null;
    return put(name, password, roles, rights, User.Scope.NODE).created();
  }

  /**
   * Creates or changes a user. A replaced password stops working at once, and so does everything
   * opened with it. A user of the cluster replaces this node's user of that name.
   *
   * @param password null keeps the current password
   * @param roles null keeps the current roles
   * @param rights null keeps the current rights; a new user is then unrestricted
   * @throws IllegalArgumentException if a value is not allowed, or one that a new user needs is
   *     missing
   * @throws MergeConflictException if nobody would be an administrator
   * @throws LimitReachedException if there are too many users
   */
  public synchronized Saved put(
      String name,
      @Nullable String password,
      @Nullable Set<Role> roles,
      @Nullable Rights rights,
      User.Scope scope) {
    Optional<User> own = find(User.requireName(name), User.Scope.NODE);
    Optional<User> shared = cluster.basis(name);
    Optional<User> inScope = scope == User.Scope.NODE ? own : shared;
    // Omitted fields come from the user in this scope, or else from the one in the other scope. So
    // a node's user can be made a user of the cluster without repeating its password.
    Optional<User> before = inScope.or(() -> own).or(() -> shared);
    if (before.isEmpty() && (password == null || roles == null)) {
      throw new InvalidInputException("user %s: is new, want password and roles".formatted(name));
    }
    if (password == null && before.orElseThrow().needsPassword()) {
      // After an import, the change would replace the user on the nodes that have the password.
      throw new InvalidInputException(
          "user %s: has no password after an import, a restore or a conflict, want a new password first"
              .formatted(name));
    }
    if (inScope.isEmpty()) {
      USERS.require(scope == User.Scope.NODE ? users.size() : cluster.all().size(), 1);
    }
    User user =
        new User(
            name,
            roles == null ? before.orElseThrow().roles() : roles,
            rights == null ? keptRights(name, before) : rights,
            password == null ? before.orElseThrow().password() : hash(password, inScope),
            scope);
    requireAdministrator(name, Optional.of(user));
    // A new user must not inherit the tokens of an earlier one with that name.
    review.accept(name);
    if (scope == User.Scope.NODE) {
      stored.put(user);
      users.put(name, user);
    } else {
      cluster.put(user);
      removeOwn(name);
    }
    review.accept(name);
    return new Saved(user, before.isEmpty());
  }

  private PasswordHash hash(String password, Optional<User> before) {
    return before
        .filter(user -> user.scope() == User.Scope.CLUSTER && !user.needsPassword())
        .map(user -> user.password().next(password))
        .orElseGet(() -> PasswordHash.of(password, random));
  }

  /**
   * Returns the rights for a change that names none. A name may have a restricted user at this node
   * and one with other rights in the cluster. Changing the cluster's user removes the node's, which
   * would lift the restriction unasked, so that change must name the rights.
   */
  private Rights keptRights(String name, Optional<User> before) {
    Rights kept = before.map(User::rights).orElse(Rights.ALL);
    Rights effective = find(name).map(User::rights).orElse(kept);
    if (effective.isRestricted() && !effective.equals(kept)) {
      throw new InvalidInputException(
          "user %s: has other rights at this node than in the cluster, want the field rights"
              .formatted(name));
    }
    return kept;
  }

  /**
   * Removes a user, who loses access at once.
   *
   * @throws UnknownNameException if there is no such user
   * @throws MergeConflictException if nobody would be an administrator
   */
  public synchronized void remove(String name, User.Scope scope) {
    // A user of that name in the other scope stays, and applies after the removal.
    Optional<User> remaining =
        find(
            User.requireName(name),
            scope == User.Scope.NODE ? User.Scope.CLUSTER : User.Scope.NODE);
    if (find(name, scope).isEmpty()) {
      if (cluster.find(name).isEmpty() && cluster.hasConflict(name)) {
        // A removal has won against a concurrent change. Repeating it settles the conflict.
        cluster.remove(name);
        return;
      }
      throw new UnknownNameException(
          "user: got \"%s\", which this node does not know%s"
              .formatted(name, remaining.isEmpty() ? "" : " in the scope " + scope.label()));
    }
    requireAdministrator(name, remaining);
    if (scope == User.Scope.NODE) {
      removeOwn(name);
    } else {
      cluster.remove(name);
    }
    review.accept(name);
  }

  private void removeOwn(String name) {
    if (users.containsKey(name)) {
      stored.remove(name);
      users.remove(name);
    }
  }

  /** Refuses to replace this node's last administrator by {@code next}, unless that is one too. */
  private void requireAdministrator(String name, Optional<User> next) {
    if (next.filter(Accounts::isAdministrator).isEmpty()
        && all().stream()
            .filter(Accounts::isAdministrator)
            .map(User::name)
            .toList()
            .equals(List.of(name))) {
      throw new MergeConflictException(
          "user %s: is the only administrator, want another one first".formatted(name));
    }
  }

  static boolean isAdministrator(User user) {
    return user.roles().contains(Role.ADMIN) && !user.needsPassword();
  }
}
