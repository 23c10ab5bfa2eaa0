package io.parley.node.state;

import io.parley.crdt.VersionVector;
import org.jspecify.annotations.NullMarked;

/** A cut has removed entries that a consumer has yet to read. */
@NullMarked
public final class CursorExpiredException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient VersionVector first;

  CursorExpiredException(VersionVector first) {
    super("Retention has removed entries after this cursor");
    this.first = first;
  }

  /** The cursor to continue with. */
  public VersionVector first() {
    return first;
  }
}
