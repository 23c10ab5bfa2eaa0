package io.parley.api.problem;

/** Adds a place in the request's body, such as "line 3", to the problem of its cause. */
public final class LocatedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public LocatedException(String place, Throwable cause) {
    super(place, cause);
  }
}
