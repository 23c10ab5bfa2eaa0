package io.parley.app.view.index;

import io.parley.app.view.columns.Budget;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.rows.Bytes;
import io.parley.segment.Segments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the index of each view, and deletes those of former views. Thread-safe. */
public final class Directory {
  private static final String PREFIX = "view.";

  /** Longer names of views are hashed, because with the prefix they might not fit an index's. */
  private static final int MAX_PLAIN_NAME = 64;

  private final Segments segments;

  /** Each of the budget's three parts gets a sixteenth of the heap. */
  private final Budget budget = new Budget(Runtime.getRuntime().maxMemory() / 16 * 3);

  private final Map<String, ViewIndex> opened = new HashMap<>();

  public Directory(Segments segments) {
    this.segments = segments;
  }

  private static String indexOf(String view) {
    return view.length() <= MAX_PLAIN_NAME
        ? PREFIX + view
        : PREFIX + '#' + new Bytes.Writer().text(view).toHash(Keys.LONG_HASH);
  }

  /**
   * Closes a view's index if it is open, and then does as {@link ViewIndex#open}.
   *
   * @param inherited the open index of the view's previous definition, which is returned if it is
   *     usable. It must have no uncommitted change
   * @param retired is asked under the lock, so that a replaced definition cannot close the index of
   *     its successor
   * @return null if the view is retired
   */
  synchronized @Nullable ViewIndex open(
      String view,
      @Nullable ViewIndex inherited,
      Predicate<Map<String, String>> usable,
      BooleanSupplier retired) {
    if (retired.getAsBoolean()) {
      return null;
    }
    if (inherited != null && inherited.isOpen() && usable.test(inherited.committed())) {
      return inherited;
    }
    String name = indexOf(view);
    close(name);
    ViewIndex index = ViewIndex.open(segments, name, budget, usable);
    opened.put(name, index);
    return index;
  }

  private void close(String name) {
    Optional.ofNullable(opened.get(name)).ifPresent(ViewIndex::close);
  }

  /**
   * Deletes the indexes of all views but these. The names are fetched under the lock, so an index
   * that is opened at the same time cannot be deleted by mistake.
   */
  public synchronized void retain(Supplier<Set<String>> views) {
    Set<String> former = new TreeSet<>(opened.keySet());
    segments.sizes().keySet().stream().filter(name -> name.startsWith(PREFIX)).forEach(former::add);
    views.get().forEach(view -> former.remove(indexOf(view)));
    for (String name : former) {
      close(name);
      try {
        segments.drop(name);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      opened.remove(name);
    }
  }
}
