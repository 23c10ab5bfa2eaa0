package io.parley.bench.metering;

import io.parley.bench.metering.UsageEvents.Total;
import java.util.Map;

/** What takes the events: Parley or the plain table. */
interface Target {
  /** Stores a batch, and returns how many of its events were new. Connections work in parallel. */
  int send(int connection, byte[] batch) throws Exception;

  /** The events that totals would include now. */
  long counted() throws Exception;

  /** The month's totals by key. */
  Map<String, Total> totals() throws Exception;

  /** The size of the data and its indexes on disk. */
  long bytes() throws Exception;

  /** Reads the totals, checks them, and returns the seconds that the reading took. */
  default double timeTotals(Map<String, Total> expected) throws Exception {
    long start = System.nanoTime();
    Map<String, Total> got = totals();
    double seconds = Load.secondsSince(start);
    expected.forEach(
        (key, total) -> {
          if (!total.equals(got.get(key))) {
            throw new AssertionError("%s: got %s, want %s".formatted(key, got.get(key), total));
          }
        });
    if (got.size() != expected.size()) {
      throw new AssertionError("keys: got %d, want %d".formatted(got.size(), expected.size()));
    }
    return seconds;
  }
}
