package io.parley.cli.statement;

import org.jspecify.annotations.Nullable;

/** Keys and values as messages show them. */
final class Values {
  private Values() {}

  static String quoted(@Nullable String text) {
    return text == null ? "null" : '"' + text + '"';
  }
}
