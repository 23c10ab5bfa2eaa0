package io.parley.node.error;

/** A storage limit is reached. Existing data can still be replaced and deleted. */
public final class LimitReachedException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that names the current amount, the limit and its setting. */
  public LimitReachedException(String message) {
    super(message, null);
  }
}
