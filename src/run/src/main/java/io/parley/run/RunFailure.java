package io.parley.run;

/** A failure that the user can fix. Its message says what and how, so it carries no stack trace. */
public final class RunFailure extends Exception {
  public RunFailure(String message) {
    super(message, null, false, false);
  }
}
