package io.parley.client;

import io.parley.client.internal.http.Calls;

/**
 * Entries that a cursor had not reached have expired, or were lost.
 *
 * @see LogConsumer#skipExpired
 * @since 1.0.0
 */
public final class CursorExpiredException extends RefusedException {
  private static final long serialVersionUID = 1;

  private final String first;

  /** Takes a node's explanation, and the cursor to continue with. */
  public CursorExpiredException(String detail, String first) {
    this(new RefusedException(Calls.GONE, Calls.CURSOR_EXPIRED, detail), first);
  }

  CursorExpiredException(RefusedException refusal, String first) {
    super(refusal);
    this.first = first;
  }

  /** The cursor with which to go on without those entries. */
  public String first() {
    return first;
  }
}
