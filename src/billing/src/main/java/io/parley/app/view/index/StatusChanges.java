package io.parley.app.view.index;

import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a build that have lately begun or ceased to be {@link Verdicts#isLeftOut left out}.
 * It is kept in memory, from the first time that someone asks. Thread-safe.
 */
final class StatusChanges {
  private static final int CAPACITY = 65_536;

  private final List<Map.Entry<EntryRef, Boolean>> latest = new ArrayList<>();

  /** How many of the oldest changes have been dropped from {@link #latest}. */
  private long forgotten;

  private volatile boolean recording;

  /** Records a written row once readers can see it. {@code before} is null for a new row. */
  void written(@Nullable ViewRow before, ViewRow after) {
    boolean leftOut = Verdicts.isLeftOut(after);
    if (recording && leftOut != (before != null && Verdicts.isLeftOut(before))) {
      add(Map.entry(after.ref(), leftOut));
    }
  }

  private synchronized void add(Map.Entry<EntryRef, Boolean> change) {
    if (latest.size() == CAPACITY) {
      latest.subList(0, CAPACITY / 2).clear();
      forgotten += CAPACITY / 2;
    }
    latest.add(change);
  }

  /** The number of changes so far. The first call starts the recording. */
  synchronized long end() {
    recording = true;
    return forgotten + latest.size();
  }

  /**
   * Tells, for each row that has changed since an earlier call of {@link #end}, whether it is left
   * out now. The result is empty if some of those changes have been dropped.
   *
   * @param start the result of that call
   */
  synchronized Optional<Map<EntryRef, Boolean>> after(long start) {
    if (start < forgotten) {
      return Optional.empty();
    }
    Map<EntryRef, Boolean> last = new HashMap<>();
    latest
        .subList((int) (start - forgotten), latest.size())
        .forEach(change -> last.put(change.getKey(), change.getValue()));
    return Optional.of(last);
  }
}
