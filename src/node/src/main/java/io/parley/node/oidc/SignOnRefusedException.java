package io.parley.node.oidc;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The provider has not vouched for the user, or the user has no access. */
public final class SignOnRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final @Nullable String user;

  SignOnRefusedException(String message) {
    this(null, message);
  }

  SignOnRefusedException(@Nullable String user, String message) {
    super(message, null, false, false);
    this.user = user;
  }

  /** The user's name, if the provider has proved it. */
  public Optional<String> user() {
    return Optional.ofNullable(user);
  }
}
