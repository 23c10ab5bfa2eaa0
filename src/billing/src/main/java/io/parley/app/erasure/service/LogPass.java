package io.parley.app.erasure.service;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the database and the archive once, a slice of time after the other. */
final class LogPass {
  private static final int PAGE = 4096;
  private static final long PAGE_BYTES = 4L << 20;

  /** The position up to which the entries were passed on. */
  VersionVector read = VersionVector.EMPTY;

  /** Reads at least one page, and returns whether it has reached the end of the log. */
  boolean advance(WholeLog log, EntryFilter filter, Duration slice, Consumer<Entry> action) {
    long began = System.nanoTime();
    boolean inTime = true;
    for (Map.Entry<Origin, Long> end : log.end().asMap().entrySet()) {
      Origin origin = end.getKey();
      while (read.get(origin) < end.getValue()) {
        if (!inTime) {
          return false;
        }
        long after = Math.max(read.get(origin), log.first(filter).get(origin));
        List<Entry> page =
            after >= end.getValue()
                ? List.of()
                : log.index().search(filter, origin, after, end.getValue(), PAGE, PAGE_BYTES);
        page.stream().filter(filter::matches).forEach(action);
        read = read.with(origin, page.isEmpty() ? end.getValue() : page.getLast().version());
        inTime = page.isEmpty() || System.nanoTime() - began < slice.toNanos();
      }
    }
    return true;
  }
}
