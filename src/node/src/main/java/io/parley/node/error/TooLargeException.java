package io.parley.node.error;

/** The write can never fit, however much is removed first. */
public final class TooLargeException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that names the amount and the limit. */
  public TooLargeException(String message) {
    super(message, null);
  }
}
