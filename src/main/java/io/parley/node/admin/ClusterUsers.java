package io.parley.node.admin;

import io.parley.access.PasswordHash;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.StoreException;
import io.parley.replica.UserCell;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The replicated users, cached because every request needs one. Thread-safe. */
public final class ClusterUsers implements Users {
  private static final System.Logger LOG = System.getLogger(ClusterUsers.class.getName());

  /** Writes a cell, and returns after {@link #committed} has seen it. */
  public interface CellWriter {
    void write(String name, Function<Stamp, UserCell> cell);
  }

  private final Supplier<List<NamedCell>> stored;
  private final CellWriter writer;
  private final Predicate<String> inConflict;
  private final Map<String, User> users = new ConcurrentSkipListMap<>();

  /** Counts the committed changes of users, so that {@link #load} notices one during its read. */
  private final AtomicLong changes = new AtomicLong();

  /**
   * Loads the users from {@code stored}, which reads their live cells.
   *
   * @param inConflict whether a name has concurrent changes that are not settled
   */
  public ClusterUsers(
      Supplier<List<NamedCell>> stored, CellWriter writer, Predicate<String> inConflict) {
    this.inConflict = inConflict;
    this.stored = stored;
    this.writer = writer;
    load();
  }

  @Override
  public Optional<User> find(String name) {
    return Optional.ofNullable(users.get(name));
  }

  @Override
  public List<User> all() {
    return List.copyOf(users.values());
  }

  void put(User user) {
    List<String> roles = user.roles().stream().map(Role::label).sorted().toList();
    writer.write(
        user.name(),
        stamp ->
            new UserCell(
                stamp,
                user.name(),
                user.password().encoded(),
                roles,
                RightsFormat.stored(user.rights())));
  }

  boolean hasConflict(String name) {
    return inConflict.test(name);
  }

  void remove(String name) {
    writer.write(name, stamp -> new UserCell(stamp, name, null, List.of()));
  }

  /** Applies a commit. */
  public void committed(Changes commit) {
    for (NamedCell cell : commit.put()) {
      if (cell instanceof UserCell user) {
        changes.incrementAndGet();
        cache(user);
      }
    }
  }

  /** Picks up what {@link #committed} is not told: repairs, and commits that were in doubt. */
  public void reload() {
    try {
      load();
    } catch (StoreException e) {
      // Readiness reports it, and administrators must still be able to log in.
      LOG.log(System.Logger.Level.DEBUG, "The cached users stay valid", e);
    }
  }

  private void load() {
    long before = changes.get();
    List<NamedCell> cells;
    try {
      cells = stored.get();
    } catch (DamagedException e) {
      cells = e.intact();
    }
    synchronized (this) {
      // If a user changed during the read, the cells may be outdated, and could bring a removed
      // user back. They are dropped, and the next reload tries again.
      if (changes.get() == before) {
        users.keySet().retainAll(cells.stream().map(NamedCell::name).collect(Collectors.toSet()));
        cells.forEach(cell -> cache((UserCell) cell));
      }
    }
  }

  /** Keeps an unchanged user's object, because a new one ends that user's open requests. */
  private synchronized void cache(UserCell cell) {
    user(cell)
        .ifPresentOrElse(
            user ->
                users.merge(user.name(), user, (old, next) -> old.hasAccessOf(next) ? old : next),
            () -> users.remove(cell.name()));
  }

  /** Decodes a cell. The result is empty for a removal, which has no password hash. */
  private static Optional<User> user(UserCell cell) {
    Set<Role> roles =
        cell.roles().stream()
            .map(Role::of)
            .flatMap(Optional::stream)
            .collect(Collectors.toCollection(HashSet::new));
    // A stored corrector may also have the role of a writer, which its own includes.
    if (roles.contains(Role.CORRECTOR)) {
      roles.remove(Role.WRITER);
    }
    try {
      return Optional.ofNullable(cell.passwordHash())
          .map(
              hash ->
                  new User(
                      cell.name(),
                      roles,
                      RightsFormat.parse(cell.rights()),
                      cell.isRedacted() ? PasswordHash.MISSING : PasswordHash.parse(hash),
                      User.Scope.CLUSTER));
    } catch (IllegalArgumentException e) {
      // A later release may have other hashes or rights. That must lock out only this user.
      return Optional.empty();
    }
  }
}
