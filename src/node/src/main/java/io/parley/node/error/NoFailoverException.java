package io.parley.node.error;

/** A request that has failed over cannot apply a line, although an earlier attempt may have. */
public final class NoFailoverException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With the reason, as a clause. */
  public NoFailoverException(String reason) {
    super(
        "Parley-Failover: %s. This attempt wrote nothing for the line, but an earlier one may have"
            .formatted(reason),
        null);
  }
}
