package io.parley.node.error;

/** A request is late, expired or behind the known state. The message names both positions. */
public final class StaleStateException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that names the value and what would have been right. */
  public StaleStateException(String message) {
    super(message, null);
  }
}
