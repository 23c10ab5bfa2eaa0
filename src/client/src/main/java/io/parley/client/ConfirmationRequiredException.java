package io.parley.client;

import io.parley.client.internal.http.Calls;

/**
 * A change would lose or reveal data, and was not made. The message says what.
 *
 * @see StreamRetention#confirmed
 * @see Counters#confirmed
 * @see View#confirmed
 * @since 1.0.0
 */
public final class ConfirmationRequiredException extends RefusedException {
  static final String TYPE = "urn:parley:problem:confirmation-required";
  private static final long serialVersionUID = 1;

  private final long entries;
  private final long bytes;

  /** Takes a node's explanation, and what the policy would drop. */
  public ConfirmationRequiredException(String detail, long entries, long bytes) {
    this(new RefusedException(Calls.CONFLICT, TYPE, detail), entries, bytes);
  }

  ConfirmationRequiredException(RefusedException refusal, long entries, long bytes) {
    super(refusal);
    this.entries = entries;
    this.bytes = bytes;
  }

  /** How many entries a policy would expire, or a lower limit of that; 0 for other changes. */
  public long entries() {
    return entries;
  }

  /** The size of their payloads. */
  public long bytes() {
    return bytes;
  }
}
