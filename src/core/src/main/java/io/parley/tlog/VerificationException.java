package io.parley.tlog;

/** A well-formed proof or signature does not hold. The message names the cause. */
public final class VerificationException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Takes the cause in words. */
  public VerificationException(String message) {
    super(message);
  }
}
