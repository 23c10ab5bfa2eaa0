package io.parley.access;

import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A user who may log in to this node with a password. Users are compared by identity: a change
 * creates a new object and invalidates the logins of the old one.
 */
public final class User {
  /** The most users that a node keeps. */
  public static final int MAX = 1000;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  private final String name;
  private final Set<Role> roles;
  private final PasswordHash password;

  /** Refuses an invalid name. */
  public User(String name, Set<Role> roles, PasswordHash password) {
    this.name = requireName(name);
    this.roles = Set.copyOf(roles);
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
      throw new IllegalArgumentException(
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

  /** The hash of the password. */
  public PasswordHash password() {
    return password;
  }

  @Override
  public String toString() {
    return name + " " + roles;
  }
}
