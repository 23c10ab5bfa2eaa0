package io.parley.cli.sink;

import io.parley.cli.support.Times;

/** Where a sink begins in the log. */
final class Start {
  static final String HELP =
      "beginning, now, a time such as 2026-01-31T12:00:00Z, a day in UTC, or an age such as 2h";

  private Start() {}

  /** Returns the API's form. */
  static String parse(String option, String text) {
    return text.equals("beginning") || text.equals("now")
        ? text
        : Times.parse(option, text, "beginning, now, or " + Times.FORMS).toString();
  }
}
