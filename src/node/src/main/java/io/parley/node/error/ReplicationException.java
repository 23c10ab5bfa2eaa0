package io.parley.node.error;

/** The transport or the store is unavailable, or a queue is full. It is safe to retry. */
public final class ReplicationException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that says what cannot be done now. */
  public ReplicationException(String message) {
    super(message, null);
  }

  /** With the cause, for the server's log. */
  public ReplicationException(String message, Throwable cause) {
    super(message, cause);
  }
}
