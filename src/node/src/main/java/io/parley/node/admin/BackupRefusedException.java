package io.parley.node.admin;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A backup cannot start. */
@NullMarked
public final class BackupRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final @Nullable String running;

  BackupRefusedException(String message, @Nullable String running) {
    super(message);
    this.running = running;
  }

  /** The name of the running backup, if that is the reason. */
  public Optional<String> running() {
    return Optional.ofNullable(running);
  }
}
