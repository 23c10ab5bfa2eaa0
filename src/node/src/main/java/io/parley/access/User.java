package io.parley.access;

import io.parley.crdt.InvalidInputException;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A user who may log in to this node with a password. Users are compared by identity: a change
 * creates a new object and invalidates the logins of the old one.
 */
public final class User {
  /** The most users of each scope. */
  public static final int MAX = 1000;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  /** Where a user can log in. */
  public enum Scope {
    NODE,
    CLUSTER;

    /** The name in the API. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Scope scope;
  private final String name;
  private final Set<Role> roles;
  private final Rights rights;
  private final PasswordHash password;

  /** An unrestricted user of this node. */
  public User(String name, Set<Role> roles, PasswordHash password) {
    this(name, roles, Rights.ALL, password, Scope.NODE);
  }

  /** Refuses an invalid name, and a restricted administrator. */
  public User(String name, Set<Role> roles, Rights rights, PasswordHash password, Scope scope) {
    this.scope = scope;
    this.name = requireName(name);
    this.roles = Set.copyOf(roles);
    this.rights = rights.checkedFor(roles);
    this.password = Objects.requireNonNull(password, "password");
  }

  /**
   * Checks a user name and returns it.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static String requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      String shown = name.length() > 80 ? name.substring(0, 80) + "…" : name;
      throw new InvalidInputException(
          "user: got \""
              + shown
              + "\", want 1 to 64 of A-Z a-z 0-9 . _ @ -, a letter or digit first");
    }
    return name;
  }

  /** The name, made of letters, digits and {@code . _ @ -}. */
  public String name() {
    return name;
  }

  /** The user's roles. A user without roles may do nothing. */
  public Set<Role> roles() {
    return roles;
  }

  public Rights rights() {
    return rights;
  }

  /** Whether the other has the same roles, rights and password, so that logins can stay valid. */
  public boolean hasAccessOf(User other) {
    return roles.equals(other.roles)
        && rights.equals(other.rights)
        && password.encoded().equals(other.password.encoded());
  }

  public Scope scope() {
    return scope;
  }

  /** The same user, who cannot log in. */
  public User withoutPassword() {
    return new User(name, roles, rights, PasswordHash.MISSING, scope);
  }

  /** Whether the user cannot log in, because of an import, a restore or a conflict. */
  public boolean needsPassword() {
    return password.equals(PasswordHash.MISSING);
  }

  /** The hash of the password. */
  public PasswordHash password() {
    return password;
  }

  @Override
  public String toString() {
    return name + " " + roles;
  }
}
