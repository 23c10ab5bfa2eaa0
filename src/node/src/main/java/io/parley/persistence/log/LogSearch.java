package io.parley.persistence.log;

import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Finds places in the log of one origin. Versions and timestamps grow with the sequence, so a few
 * single-row lookups replace an index.
 */
public final class LogSearch {
  private LogSearch() {}

  /**
   * The first sequence with a later version; beyond the end of the log if there is none.
   *
   * @param guess the likely sequence; the nearer it is, the fewer rows are looked at
   */
  static long afterVersion(EntryTable table, long version, long guess) {
    // Each entry since the cut has used up at least one version, so the entry at this sequence, if
    // there is one, has a later version. That bounds the search without the log's size.
    long end = table.first() + version - table.cutVersion();
    return search(table, row -> row.version > version, guess, table.first(), end);
  }

  /**
   * The first sequence with this timestamp or a later one; {@code size} if there is none. Searches
   * from the end, where most readers are.
   */
  public static long fromTimestamp(EntryTable table, long timestamp, long size) {
    return fromTimestamp(table, timestamp, table.first(), size);
  }

  /** The same among the sequences [{@code start}, {@code end}). */
  public static long fromTimestamp(EntryTable table, long timestamp, long start, long end) {
    long found = search(table, row -> row.stamp >= timestamp, end - 1, start, end);
    // A damaged timestamp would mislead the search.
    new LogTree(table).checkAround(found, start, end);
    return found;
  }

  /** Takes a missing row for one beyond the end of the log. */
  private static long search(
      EntryTable table, Predicate<EntryRow> wanted, long guess, long start, long end) {
    LongPredicate found = i -> table.headers(start + i, start + i + 1).stream().allMatch(wanted);
    return start + first(found, guess - start, end - start);
  }

  /**
   * The least number below {@code end} from which on {@code wanted} holds, else {@code end}. Uses
   * exponential search from the guess, then binary search.
   */
  static long first(LongPredicate wanted, long guess, long end) {
    long low = 0;
    long high = end;
    long at = Math.max(0, Math.min(guess, end - 1));
    // If the guess is wanted, the result is at or below it, and otherwise above it. The first loop
    // moves that way in doubling steps, until the test flips. The result always lies in [low,
    // high].
    boolean down = low < high && wanted.test(at);
    for (long step = 1; low < high; step *= 2) {
      if (down) {
        high = at;
        at = Math.max(low, high - step);
      } else {
        low = at + 1;
        at = Math.min(high - 1, low + step - 1);
      }
      if (low < high && wanted.test(at) != down) {
        high = down ? high : at;
        low = down ? at + 1 : low;
        break;
      }
    }
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (wanted.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
