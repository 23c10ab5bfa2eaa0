package io.parley.replica;

/** The outcome of a commit is unknown: the store may or may not have written the changes. */
public final class InDoubtException extends StoreException {
  private static final long serialVersionUID = 1;

  /** With the store's own error as the cause. */
  public InDoubtException(String message, Throwable cause) {
    super(message, cause);
  }
}
