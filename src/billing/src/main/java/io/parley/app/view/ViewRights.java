package io.parley.app.view;

import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;

/**
 * Decides whether a caller may read all streams of a view. That is required for figures that cannot
 * be filtered by stream, such as those of statements and thresholds.
 */
public final class ViewRights {
  private ViewRights() {}

  /** Whether the rights cover every stream that a definition can match. */
  public static boolean covers(EntryFilter rights, ViewDefinition definition) {
    return covers(rights, definition.streams());
  }

  public static boolean covers(EntryFilter rights, List<StreamPattern> streams) {
    // The rights are lists of patterns, each of which must allow a stream. No list means no limit.
    return rights.streams().stream()
        .map(any -> any.stream().map(StreamPattern::text).toList())
        .allMatch(any -> streams.stream().allMatch(one -> Patterns.anyCovers(any, one.text())));
  }
}
