package io.parley.app.load;

import java.util.Locale;

/** Counts in messages. */
final class Plural {
  private Plural() {}

  static String entries(long count) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "entry" : "entries");
  }

  static String rows(long count) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "row" : "rows");
  }
}
