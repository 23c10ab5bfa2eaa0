package io.parley.persistence.query;

import io.parley.replica.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Makes a page of the entries that pass a test for which there is no index. */
@NullMarked
public final class LogSieve {
  /**
   * A page ends after this many entries that fail the test, or after {@link #MAX_SKIPPED_BYTES} of
   * them.
   */
  static final int MAX_SKIPPED = 32_768;

  private static final long MAX_SKIPPED_BYTES = 64L << 20;
  private static final int MAX_CHUNK = 2048;

  /** Reads a list in either direction. */
  @FunctionalInterface
  public interface Source {
    LogPage read(Optional<LogPosition> after, int max);
  }

  private LogSieve() {}

  /**
   * Reads until the page is full, or until it has skipped too much.
   *
   * @param bytes stops after the entry with which the payloads reach this sum
   */
  public static LogPage page(
      Source source, Optional<LogPosition> after, int max, long bytes, Predicate<Entry> wanted) {
    List<Entry> found = new ArrayList<>();
    long size = 0;
    int skipped = 0;
    long skippedBytes = 0;
    for (Optional<LogPosition> at = after; ; ) {
      // Reads what the page lacks, plus three times the entries skipped so far. While nothing
      // passes the test, each chunk is thus about four times the last, and few queries are needed.
      LogPage chunk =
          source.read(at, Math.min(max - found.size() + 3 * skipped, Math.max(max, MAX_CHUNK)));
      int left = chunk.entries().size();
      for (Entry entry : chunk.entries()) {
        if (wanted.test(entry)) {
          found.add(entry);
          size += entry.hasBody() ? entry.header().size() : 0;
        } else {
          skipped++;
          skippedBytes += entry.weight();
        }
        boolean more = --left > 0 || chunk.more();
        if (found.size() == max || size >= bytes) {
          return new LogPage(found, more);
        }
        if (more && (skipped >= MAX_SKIPPED || skippedBytes >= MAX_SKIPPED_BYTES)) {
          return new LogPage(found, true, LogPosition.of(entry));
        }
        at = Optional.of(LogPosition.of(entry));
      }
      if (!chunk.more() || chunk.entries().isEmpty()) {
        return new LogPage(found, false);
      }
    }
  }
}
