package io.parley.view.index;

import io.parley.view.Window;
import java.util.List;

/**
 * A level at which a view keeps sums, so that totals need not read its rows. Each has the stream,
 * because rights apply by stream, and the site.
 */
enum Grain {
  HOURS(Window.HOUR, false, false),
  MONTHS_BY_KEY(Window.MONTH, true, false),
  DAYS_BY_ALL(Window.DAY, true, true);

  final Window window;
  final boolean hasKey;
  final boolean hasFields;

  Grain(Window window, boolean hasKey, boolean hasFields) {
    this.window = window;
    this.hasKey = hasKey;
    this.hasFields = hasFields;
  }

  /** Those that can answer a query, each for the edges that the one before it leaves. */
  static List<Grain> serving(boolean needsKey, boolean needsFields) {
    if (needsFields) {
      return List.of(DAYS_BY_ALL);
    }
    return needsKey ? List.of(MONTHS_BY_KEY, DAYS_BY_ALL) : List.of(HOURS);
  }
}
