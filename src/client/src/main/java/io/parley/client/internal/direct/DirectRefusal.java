package io.parley.client.internal.direct;

import io.parley.client.ParleyException;
import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.internal.http.Calls;

/** Why a {@link DirectNode} has not served a call. */
public final class DirectRefusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final RefusedException refusal;
  private final boolean isBrief;

  /**
   * @param refusal what a server would respond
   * @param isBrief whether the cause usually passes by itself, as a full queue does
   */
  public DirectRefusal(RefusedException refusal, boolean isBrief) {
    super(refusal.getMessage(), refusal, false, false);
    this.refusal = refusal;
    this.isBrief = isBrief;
  }

  RefusedException refusal() {
    return refusal;
  }

  boolean isBrief() {
    return isBrief;
  }

  /**
   * What the application gets. There is no other node to try, so a temporary refusal ends as it
   * would at the timeout.
   */
  public ParleyException forCaller() {
    return Calls.isTemporary(refusal)
        ? new UnavailableException("the node cannot serve the call: " + refusal.detail(), refusal)
        : refusal;
  }
}
