package io.parley.access;

import java.time.Duration;

/** The result of checking a call's credentials. */
public sealed interface Login {
  /** The credentials are valid. */
  record Accepted(Caller caller) implements Login {}

  /** The call has no credentials. */
  record Missing() implements Login {}

  /**
   * The credentials are invalid.
   *
   * @param why the reason for the caller; gives no hint that helps guessing
   */
  record Refused(String why) implements Login {}

  /** Too many logins failed, so the credentials were not checked. */
  record TooMany(Duration pause) implements Login {}

  /** The credentials cannot be checked right now. */
  record Busy(String why) implements Login {}
}
