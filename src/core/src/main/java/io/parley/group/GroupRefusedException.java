package io.parley.group;

/** A request about a group that cannot be granted; nothing was changed. */
public final class GroupRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Why a request was refused. */
  public enum Reason {
    /** No such group or parked entry is here. */
    UNKNOWN,
    /** The group was rewound or created again. */
    STALE_EPOCH,
    /** The caller is no live member, or does not hold the partition. */
    NOT_OWNER,
    /** This node lacks writes that the request builds on. */
    BEHIND,
    /** It contradicts what is stored. */
    CONFLICT,
    /** A limit of groups is reached. */
    TOO_MANY
  }

  private final Reason reason;

  /** Takes a message for the user. */
  public GroupRefusedException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Why the request was refused. */
  public Reason reason() {
    return reason;
  }
}
