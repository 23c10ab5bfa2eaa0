package io.parley.client;

/** A node has refused the call, and nothing has changed; the message says what would be right. */
public final class RefusedException extends ParleyException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final String type;

  RefusedException(int status, String type, String detail) {
    super(detail, null);
    this.status = status;
    this.type = type;
  }

  /** Each caller needs its own exception, because the caller's stack trace is added to it. */
  RefusedException copy() {
    return new RefusedException(status, type, String.valueOf(getMessage()));
  }

  /** The HTTP status, such as 412. */
  public int status() {
    return status;
  }

  /** The stable problem type, such as {@code urn:parley:problem:precondition-failed}. */
  public String type() {
    return type;
  }
}
