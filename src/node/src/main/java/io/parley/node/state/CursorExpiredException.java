package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import org.jspecify.annotations.NullMarked;

/**
 * A cursor is no longer valid. Either retention has removed entries that the consumer has yet to
 * read, or the resolution of a fork has dropped entries that it may have read.
 */
@NullMarked
public final class CursorExpiredException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient VersionVector first;
  private final boolean forked;

  CursorExpiredException(VersionVector first) {
    super("Retention has removed entries after this cursor");
    this.first = first;
    this.forked = false;
  }

  CursorExpiredException(VersionVector first, Origin origin) {
    super(
        "A fork of %s was resolved, and this cursor may have passed the side that was given up"
            .formatted(origin));
    this.first = first;
    this.forked = true;
  }

  /** Whether the cause is a fork. {@link #first} then skips nothing, but may repeat entries. */
  public boolean isForked() {
    return forked;
  }

  /** The cursor to continue with. */
  public VersionVector first() {
    return first;
  }
}
