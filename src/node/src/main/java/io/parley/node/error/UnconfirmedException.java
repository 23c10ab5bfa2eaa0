package io.parley.node.error;

/** The outcome of a write is unknown. A retry without an idempotency key may apply it twice. */
public final class UnconfirmedException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With the cause, for the server's log. */
  public UnconfirmedException(String message, Throwable cause) {
    super(message, cause);
  }
}
