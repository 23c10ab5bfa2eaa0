package io.parley.app.view.columns;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.Window;
import io.parley.app.view.query.Label;
import java.util.Arrays;
import org.apache.lucene.util.ArrayUtil;
import org.jspecify.annotations.Nullable;

/** Finds the windows of times, and remembers them, because the zone's rules are slow to ask. */
final class Windows {
  private static final int MAX_KEPT = 16_384;

  private final ViewDefinition view;
  private final @Nullable Window unit;

  /** The starts of the {@link #size} known windows, ascending. {@link #ends} has their ends. */
  private long[] starts = new long[4];

  private long[] ends = new long[4];
  private int size;

  /** The index of the window that was found last, which the next time usually falls into too. */
  private int last;

  Windows(ViewDefinition view, @Nullable Window unit) {
    this.view = view;
    this.unit = unit;
  }

  /** {@link Label#ALWAYS} without a unit. */
  long start(long time) {
    if (unit == null) {
      return Label.ALWAYS;
    }
    if (size == 0 || time < starts[last] || time >= ends[last]) {
      int at = Arrays.binarySearch(starts, 0, size, time);
      // Without an exact match, this is the window before the insertion point, or -1 if there is
      // none.
      last = at < 0 ? -at - 2 : at;
      if (last < 0 || time >= ends[last]) {
        insert(unit, time);
      }
    }
    return starts[last];
  }

  /**
   * Inserts a time's window after {@link #last}, and moves that to it. A full cache starts anew.
   */
  private void insert(Window window, long time) {
    if (size == MAX_KEPT) {
      size = 0;
      last = -1;
    }
    last++;
    starts = ArrayUtil.grow(starts, size + 1);
    ends = ArrayUtil.grow(ends, size + 1);
    System.arraycopy(starts, last, starts, last + 1, size - last);
    System.arraycopy(ends, last, ends, last + 1, size - last);
    size++;
    starts[last] = view.start(window, time);
    ends[last] = view.end(window, starts[last]);
  }

  /** The end of the window with this start. */
  long end(long start) {
    return unit == null || start == Long.MAX_VALUE ? Long.MAX_VALUE : view.end(unit, start);
  }
}
