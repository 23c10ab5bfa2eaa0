package io.parley.access;

import java.time.Instant;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated caller.
 *
 * @param name the user name, or the subject of the token
 * @param current whether the login is still valid; false once the user is changed or removed, or
 *     the token expires
 * @param scope what the caller's customer link opens; null if the caller did not log in with a link
 * @param credential null if the caller cannot issue tokens
 */
public record Caller(
    String name,
    Set<Role> roles,
    Rights rights,
    BooleanSupplier current,
    @Nullable Scope scope,
    @Nullable Credential credential) {
  /**
   * The credential that a caller has logged in with. Tokens that the caller issues depend on it.
   */
  public interface Credential {}

  /** A user's password. */
  public record Password(User user) implements Credential {}

  /** A JWT of an identity provider. */
  public record External(Instant expires) implements Credential {}

  /** Copies the roles. */
  public Caller {
    roles = Set.copyOf(roles);
  }

  /** A caller who cannot issue tokens. */
  public Caller(
      String name, Set<Role> roles, Rights rights, BooleanSupplier current, @Nullable Scope scope) {
    this(name, roles, rights, current, scope, null);
  }

  /** A caller without a link. */
  public Caller(String name, Set<Role> roles, Rights rights, BooleanSupplier current) {
    this(name, roles, rights, current, null);
  }

  /** A caller whom only roles limit. */
  public Caller(String name, Set<Role> roles, BooleanSupplier current) {
    this(name, roles, Rights.ALL, current);
  }

  /** Whether any of its roles includes this one. */
  public boolean may(Role needed) {
    return roles.stream().anyMatch(role -> role.includes(needed));
  }

  /**
   * The name of a caller with restricted {@link Rights}, whose idempotency keys and limits are kept
   * apart from those of other callers; null for an unrestricted caller.
   */
  public @Nullable String tenant() {
    return rights.isRestricted() ? name : null;
  }

  /** Whether the login is still valid. */
  public boolean isCurrent() {
    return current.getAsBoolean();
  }
}
