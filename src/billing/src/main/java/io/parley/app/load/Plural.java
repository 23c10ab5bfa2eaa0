package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Problem;
import java.util.Collection;
import java.util.Locale;

/** Counts in messages. */
final class Plural {
  private Plural() {}

  static String entries(long count) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "entry" : "entries");
  }

  static String columns(Collection<String> names) {
    return (names.size() == 1 ? "column " : "columns ")
        + JsonText.listed(names.stream().limit(Problem.MAX_ROWS));
  }

  static String rows(long count) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "row" : "rows");
  }
}
