package io.parley.node.group;

import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns corrections and conflicting entries into changes, each with the value before and after, for
 * a consumer that keeps results of earlier entries. The applications implement it. It may read the
 * archive.
 */
@FunctionalInterface
public interface EventChanges {
  /**
   * How an event's value changes under one key. A correction that moves an event to another key
   * makes two changes: one with only {@code before}, and one with only {@code after}.
   *
   * @param before the version that no longer counts; null if there is none
   * @param after the version that counts now; null if there is none
   * @param undoes whether {@code before} is an original without a conflict, which was delivered as
   *     a plain new event. The response then names that entry, so that a consumer which has never
   *     handled it does not subtract its value
   */
  record ValueChange(@Nullable Entry before, @Nullable Entry after, boolean undoes) {}

  /** What an entry does in one partition. It is incomplete if a value that it replaces is gone. */
  record Effect(List<ValueChange> changes, boolean incomplete) {}

  /**
   * The items to deliver.
   *
   * @param taken how many of the items that were read have been converted, counted from the first.
   *     If conversion stopped early, the page's cursors would skip the rest, so the caller must
   *     read again with this number as the limit. If it is 0 although items were read, this node is
   *     behind
   */
  record Page(List<PollService.Item> items, int taken) {}

  /**
   * Converts a page of entries into the items to deliver.
   *
   * @param read the page. It must include corrections, and must not be narrowed to the filter's
   *     key, because a correction with another key can take an event away from that key
   * @param cursors by partition, the position after which the page was read
   */
  Page of(
      List<PollService.Item> read,
      Map<Integer, VersionVector> cursors,
      int partitions,
      EntryFilter filter);
}
