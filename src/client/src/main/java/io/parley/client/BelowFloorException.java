package io.parley.client;

import io.parley.client.internal.http.Calls;

/**
 * A batch was refused, because it would have taken a counter below its {@link Floor}.
 *
 * @since 1.2.0
 */
public final class BelowFloorException extends RefusedException {
  static final String TYPE = "urn:parley:problem:below-floor";
  private static final long serialVersionUID = 1;

  /** Takes a node's explanation. */
  public BelowFloorException(String detail) {
    super(Calls.CONFLICT, TYPE, detail);
  }

  BelowFloorException(RefusedException refusal) {
    super(refusal);
  }

  @Override
  RefusedException copy() {
    return new BelowFloorException(this);
  }
}
