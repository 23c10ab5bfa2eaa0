package io.parley.app.view.columns;

/** The times that a scan still wants. The scan may narrow them as it goes. */
final class TimeRange {
  long from;

  /** Exclusive. */
  long to;

  TimeRange(long from, long to) {
    this.from = from;
    this.to = to;
  }
}
