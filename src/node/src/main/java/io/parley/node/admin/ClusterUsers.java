package io.parley.node.admin;

import io.parley.access.PasswordHash;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflicts;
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
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The replicated users, cached because every request needs one. A user whom a {@link UserConflict}
 * locks appears without a password. Thread-safe.
 */
public final class ClusterUsers implements Users {
  private static final System.Logger LOG = System.getLogger(ClusterUsers.class.getName());

  /** Writes a cell, and returns after {@link #committed} has seen it. */
  public interface CellWriter {
    void write(String name, Function<Stamp, UserCell> cell);
  }

  /**
   * A user whose conflict has been looked up.
   *
   * @param login the user who may log in
   * @param basis what a change keeps of the user, in the fields that it omits
   */
  private record Checked(User login, User basis) {}

  /** The user of a cell. A new instance replaces it whenever the conflict may have changed. */
  private final class Cached {
    final Stamp stamp;
    final User user;
    private volatile @Nullable Checked checked;

    Cached(Stamp stamp, User user) {
      this.stamp = stamp;
      this.user = user;
    }

    /** Reads the store at the first call, which the writer cannot do when it reports a commit. */
    Checked checked() {
      Checked known = checked;
      if (known == null) {
        try {
          known =
              conflicts
                  .apply(user.name())
                  .flatMap(conflict -> UserConflict.agreed(user, conflict))
                  .map(agreed -> new Checked(agreed.withoutPassword(), agreed))
                  .orElseGet(() -> new Checked(user, user));
        } catch (StoreException e) {
          LOG.log(System.Logger.Level.DEBUG, "A user is locked until the store can be read", e);
          return new Checked(user.withoutPassword(), user.withoutPassword());
        }
        checked = known;
      }
      return known;
    }
  }

  private final Supplier<List<NamedCell>> stored;
  private final CellWriter writer;
  private final Function<String, Optional<DefinitionConflict>> conflicts;
  private final LongSupplier generation;
  private final Map<String, Cached> users = new ConcurrentSkipListMap<>();

  /** Counts the committed changes of users, so that {@link #load} notices one during its read. */
  private final AtomicLong changes = new AtomicLong();

  // Guarded by this.
  private long loadedGeneration;

  /**
   * Loads the users from {@code stored}, which reads their live cells.
   *
   * @param conflicts reads a name's open conflict from the store
   * @param generation changes when the store may have changed without a commit
   */
  public ClusterUsers(
      Supplier<List<NamedCell>> stored,
      CellWriter writer,
      Function<String, Optional<DefinitionConflict>> conflicts,
      LongSupplier generation) {
    this.conflicts = conflicts;
    this.generation = generation;
    this.stored = stored;
    this.writer = writer;
    load();
  }

  @Override
  public Optional<User> find(String name) {
    return Optional.ofNullable(users.get(name)).map(one -> one.checked().login());
  }

  /** The user from whom a change takes the fields that it omits. */
  Optional<User> basis(String name) {
    return Optional.ofNullable(users.get(name)).map(one -> one.checked().basis());
  }

  @Override
  public List<User> all() {
    return users.values().stream().map(one -> one.checked().login()).toList();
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
    return conflicts.apply(name).isPresent();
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
      } else {
        // A change that loses leaves only its record.
        DefinitionConflicts.userOf(cell).ifPresent(this::checkAgain);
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
    long reloaded = generation.getAsLong();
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
        if (reloaded != loadedGeneration) {
          users.keySet().forEach(this::checkAgain);
          loadedGeneration = reloaded;
        }
      }
    }
    // Checked users can log in while the store is down.
    var _ = all();
  }

  private synchronized void checkAgain(String name) {
    users.computeIfPresent(name, (same, old) -> new Cached(old.stamp, old.user));
  }

  /** Keeps an unchanged user's object, because a new one ends that user's open requests. */
  private synchronized void cache(UserCell cell) {
    User user = user(cell).orElse(null);
    Cached old = users.get(cell.name());
    if (user == null) {
      users.remove(cell.name());
    } else if (old == null || !old.user.hasAccessOf(user)) {
      users.put(cell.name(), new Cached(cell.stamp(), user));
    } else if (!old.stamp.equals(cell.stamp())) {
      users.put(cell.name(), new Cached(cell.stamp(), old.user));
    }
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
                      cell.isRedacted() ? PasswordHash.MISSING : PasswordHash.stored(hash),
                      User.Scope.CLUSTER));
    } catch (IllegalArgumentException e) {
      // A later release may have other hashes or rights. That must lock out only this user.
      return Optional.empty();
    }
  }
}
