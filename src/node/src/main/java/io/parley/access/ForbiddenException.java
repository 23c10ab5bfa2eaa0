package io.parley.access;

/** The caller's {@link Rights} do not allow a request. Nothing has changed. */
public final class ForbiddenException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ForbiddenException(String message) {
    super(message, null, false, false);
  }
}
