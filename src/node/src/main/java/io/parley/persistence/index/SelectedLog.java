package io.parley.persistence.index;

import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the entries that a {@link Selection} matches in a range of one origin's log. Use an
 * instance in only one way: iterate with {@link #peek} and {@link #advance}, or call {@link #take},
 * {@link #last} or {@link #count}.
 */
public final class SelectedLog {
  private static final int COUNTED_AT_ONCE = 4096;
  private static final int HEADERS_AT_ONCE = 256;

  private final Selection selection;
  private final EntryTable table;
  private final long end;
  private final Deque<EntryRow> headers = new ArrayDeque<>();

  /** The first sequence that has not been read yet. */
  private long start;

  SelectedLog(Selection selection, EntryTable table, long start, long end) {
    this.selection = selection;
    this.table = table;
    this.start = start;
    this.end = end;
  }

  /**
   * The next row, unchecked and without its body; null at the end.
   *
   * @param ahead how many rows are likely to be needed, at least 1
   */
  public @Nullable EntryRow peek(long ahead) {
    if (headers.isEmpty() && start < end) {
      int max = (int) Math.min(ahead, HEADERS_AT_ONCE);
      List<Long> sequences = firstSequences(start, end, max);
      headers.addAll(table.headers(sequences));
      if (headers.isEmpty() && !sequences.isEmpty()) {
        throw table.damaged(sequences.get(0));
      }
      // The range is exhausted if the index gave fewer than were asked for. The rows stop before a
      // missing one, though, and the next call must then report that.
      boolean ended = sequences.size() < max && headers.size() == sequences.size();
      start = ended ? end : headers.getLast().sequence() + 1;
    }
    return headers.peek();
  }

  /** Moves past the row that {@link #peek} returned. */
  public void advance() {
    headers.remove();
  }

  /** The next {@code max} sequences. Reads only the index. */
  List<Long> take(int max) {
    List<Long> found = firstSequences(start, end, max);
    start = found.isEmpty() || found.size() < max ? end : found.get(max - 1) + 1;
    return found;
  }

  private List<Long> firstSequences(long from, long to, int max) {
    List<Long> found = new ArrayList<>();
    for (Range range : selection.ranges(table, from, to, max)) {
      for (long at = range.from(); at < range.to() && found.size() < max; at++) {
        found.add(at);
      }
    }
    return found;
  }

  /**
   * Returns the last {@code max} sequences, ascending. H2 cannot read an index backwards, so this
   * reads windows from the end, each of them forwards and with a limit. The windows grow until one
   * reaches that limit, and then cover half of what is left.
   *
   * <p>Suppose the last 2 below 100 are wanted, so that the limit is 5, and 90 to 97 match. The
   * window [98, 100) is empty. The next, [90, 98), gives 90 to 94 and may hold more. So nothing
   * before 93 is needed, and the window [96, 98) gives the result.
   */
  public List<Long> last(long max) {
    List<Long> found = new ArrayList<>();
    // The limit exceeds max, so that a window which reaches it always raises "from".
    int readLimit = (int) Math.min(Integer.MAX_VALUE, 2 * max + 1);
    // Only [from, to) is left to search: later matches are in "found", and no earlier is needed.
    long from = start;
    long to = end;
    long window = max;
    while (from < to && found.size() < max) {
      long windowStart = Math.max(from, to - window);
      int wanted = (int) Math.min(readLimit, max - found.size());
      List<Long> some = firstSequences(windowStart, to, readLimit);
      if (some.size() == readLimit) {
        // The last ones of the window may not have been read. But "wanted" sequences lie at or
        // after this one, so nothing earlier is needed.
        from = some.get(readLimit - wanted);
      } else {
        found.addAll(0, some.subList(Math.max(0, some.size() - wanted), some.size()));
        to = windowStart;
      }
      // "from" stays at the start until a window has reached the limit.
      window = from == start ? 4 * window : Math.max(max, (to - from) / 2);
    }
    return found;
  }

  /** How many there are. Reads only the index. */
  public long count() {
    long count = 0;
    long from = start;
    List<Range> ranges;
    do {
      ranges = selection.ranges(table, from, end, COUNTED_AT_ONCE);
      for (Range range : ranges) {
        count += range.size();
        from = range.to();
      }
    } while (ranges.size() == COUNTED_AT_ONCE);
    return count;
  }
}
