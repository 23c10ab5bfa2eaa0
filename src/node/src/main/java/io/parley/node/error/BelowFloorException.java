package io.parley.node.error;

/** A decrement would take a counter below the value that its caller has named, at this node. */
public final class BelowFloorException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that names the value and what would have been right. */
  public BelowFloorException(String message) {
    super(message, null);
  }
}
