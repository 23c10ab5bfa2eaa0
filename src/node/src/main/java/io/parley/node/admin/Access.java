package io.parley.node.admin;

import io.parley.access.Authenticator;
import io.parley.access.PasswordHash;
import io.parley.access.Quotas;
import io.parley.access.Role;
import io.parley.access.User;
import io.parley.access.Users;
import io.parley.access.UsersFile;
import io.parley.identity.PrivateFile;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.MergeConflictException;
import io.parley.persistence.admin.StoredEvent;
import io.parley.persistence.admin.StoredUsers;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** This node's users and their authentication. Thread-safe. */
public final class Access {
  private static final System.Logger LOG = System.getLogger(Access.class.getName());

  private static final String ADMIN = "admin";
  private static final int PASSWORD_BYTES = 16;
  private static final String OWN_FILE = "parley-admin-password";
  private static final long MAX_FILE_BYTES = 4096;

  /** The properties that name a server's private data directory: WildFly, then Payara. */
  private static final List<String> DATA_DIRECTORIES =
      List.of("jboss.server.data.dir", "com.sun.aas.instanceRoot");

  private final Users users;
  private final Optional<Accounts> accounts;
  private final Authenticator authenticator;
  private final Quotas quotas;

  private Access(
      Users users, Optional<Accounts> accounts, Authenticator authenticator, Quotas quotas) {
    this.users = users;
    this.accounts = accounts;
    this.authenticator = authenticator;
    this.quotas = quotas;
  }

  /**
   * Loads the users, and creates the first one if needed.
   *
   * @throws IllegalArgumentException naming a setting or file and what would be right
   */
  public static Access open(
      Settings settings, StoredUsers stored, ClusterUsers cluster, InstantSource clock) {
    Optional<Path> file = settings.get(AccessSettings.USERS_FILE);
    Optional<Path> password = settings.get(AccessSettings.ADMIN_PASSWORD_FILE);
    if (file.isPresent() && password.isPresent()) {
      throw new IllegalArgumentException(
          "%s: is set beside %s, want one of them"
              .formatted(
                  AccessSettings.ADMIN_PASSWORD_FILE.name(), AccessSettings.USERS_FILE.name()));
    }
    Users users;
    Optional<Accounts> accounts = Optional.empty();
    if (file.isPresent()) {
      users = new UsersFile(file.get(), System::nanoTime);
    } else {
      Accounts own = new Accounts(stored, cluster, new SecureRandom());
      if (!settings.isEmbedded()) {
        ensureAdministrator(own, stored, password);
      }
      users = own;
      accounts = Optional.of(own);
    }
    return new Access(
        users,
        accounts,
        new Authenticator(users, AccessSettings.tokens(settings), clock, System::nanoTime),
        new Quotas(
            settings.get(AccessSettings.USER_CALLS),
            settings.get(AccessSettings.USER_RATE),
            settings.get(AccessSettings.USER_BURST)));
  }

  /**
   * Makes sure that the node has an administrator.
   *
   * <p>A configured password file sets the password of {@code admin} only if the file has changed
   * since the last start, so that a change through the API survives a restart. Without such a file,
   * a node that has no administrator creates {@code admin} with a random password.
   */
  private static void ensureAdministrator(
      Accounts accounts, StoredUsers stored, Optional<Path> given) {
    Optional<PasswordHash> lastFilePassword = stored.filePassword();
    // The file is no longer configured. Forget its password, so that it applies again if the file
    // comes back.
    if (given.isEmpty() && lastFilePassword.isPresent()) {
      stored.putFilePassword(Optional.empty());
    }
    if (given.isPresent()) {
      String password = password(given.get());
      boolean unchanged = lastFilePassword.filter(hash -> hash.matches(password)).isPresent();
      Optional<User> admin = accounts.find(ADMIN);
      boolean hasOtherAdmin =
          accounts.all().stream()
              .anyMatch(u -> !u.name().equals(ADMIN) && Accounts.isAdministrator(u));
      // An existing admin is left alone if the node has some administrator, and the file either is
      // unchanged or has admin's current password. Otherwise admin gets the file's password, which
      // also lets the operator back into a node that has no administrator left.
      if (admin.isEmpty() && hasOtherAdmin) {
        LOG.log(Level.INFO, "{0} was removed by another administrator, and stays removed", ADMIN);
      } else if (admin
          .filter(a -> hasOtherAdmin || Accounts.isAdministrator(a))
          .filter(a -> unchanged || a.password().matches(password))
          .isEmpty()) {
        // While another administrator exists, admin keeps its roles, even if they were reduced.
        accounts.put(
            ADMIN,
            password,
            admin.filter(a -> hasOtherAdmin).map(User::roles).orElse(Set.of(Role.ADMIN)));
      }
      // Remember the file's new password. It is admin's now, so that hash serves. If admin stays
      // removed, the password is hashed here.
      if (!unchanged) {
        stored.putFilePassword(
            accounts
                .find(ADMIN)
                .map(User::password)
                .or(() -> Optional.of(PasswordHash.of(password, new SecureRandom()))));
      }
    } else if (accounts.all().stream().noneMatch(Accounts::isAdministrator)) {
      Path file = ownFile();
      // A password of an earlier start may have been replaced or removed for a reason.
      if (!accounts.all().isEmpty()) {
        delete(file);
      }
      if (Files.notExists(file)) {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        privately(file).create(Base64.getUrlEncoder().withoutPadding().encodeToString(random));
      }
      accounts.put(ADMIN, password(file), Set.of(Role.ADMIN));
      LOG.log(Level.WARNING, "The first user is {0}; its password is in {1}", ADMIN, file);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw privately(file).refused("cannot be replaced: " + e);
    }
  }

  private static PrivateFile privately(Path file) {
    return new PrivateFile("password of " + ADMIN, file, MAX_FILE_BYTES);
  }

  private static String password(Path path) {
    PrivateFile file = privately(path);
    List<String> lines = file.lines();
    if (lines.size() != 1) {
      throw file.refused("has " + lines.size() + " lines, want one");
    }
    return PasswordHash.passwordIn(file.credentials().get(0));
  }

  /** Returns the file for a generated password, in the server's private data directory. */
  private static Path ownFile() {
    return Stream.of(DATA_DIRECTORIES)
        .flatMap(List::stream)
        .map(System::getProperty)
        .filter(directory -> directory != null && Files.isDirectory(Path.of(directory)))
        .findFirst()
        .map(directory -> Path.of(directory, OWN_FILE))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    AccessSettings.ADMIN_PASSWORD_FILE.name()
                        + ": got nothing, want a file; this server does not say where it keeps"
                        + " data"));
  }

  /** Identifies callers. */
  public Authenticator authenticator() {
    return authenticator;
  }

  /** The limits for each caller. */
  public Quotas quotas() {
    return quotas;
  }

  /** Whether the users come from a file, so that the cluster's users do not apply. */
  public boolean hasUsersFile() {
    return accounts.isEmpty();
  }

  /**
   * Sets a step that gets a user's name before and after this node changes that user, and after it
   * removes one. The node uses it to review the user's tokens.
   */
  public void reviewWith(Consumer<String> step) {
    accounts.ifPresent(all -> all.reviewWith(step));
  }

  /** All users. */
  public Users users() {
    return users;
  }

  /**
   * The editable user accounts.
   *
   * @throws MergeConflictException if they come from a file
   */
  public Accounts accounts() {
    return accounts.orElseThrow(
        () ->
            new MergeConflictException(
                "users: they come from the file of "
                    + AccessSettings.USERS_FILE.name()
                    + ", want them changed there"));
  }

  /**
   * The user that rejected credentials claim to be, for the audit trail; empty if there is none.
   */
  public String claimed(List<String> authorization) {
    return authenticator()
        .claimed(authorization)
        .map(user -> StoredEvent.UNPROVED + user.name())
        .orElse("");
  }
}
