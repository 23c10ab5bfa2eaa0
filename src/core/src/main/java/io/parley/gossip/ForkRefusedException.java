package io.parley.gossip;

/** A fork cannot be listed or resolved as asked. */
public final class ForkRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Why not. */
  public enum Reason {
    /** There is no such fork. */
    UNKNOWN,
    /** The call could lose or double writes. */
    UNSAFE,
    /** The same call may succeed later. */
    UNAVAILABLE
  }

  private final Reason reason;

  ForkRefusedException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Why the call was refused. */
  public Reason reason() {
    return reason;
  }
}
