package io.parley.app.sink.service;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.internal.EntryTimes;
import io.parley.node.group.Skipped;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;

/** Makes a sink deliver its entries again, and tells whether the log still has them. */
record Replay(Sinks.Parts parts, Group group) {

  /**
   * Whether one of the sink's entries beyond a cursor has expired.
   *
   * @param from the sink's start; entries with an earlier timestamp were never due
   * @param since only expiries that were recorded after this time count; 0 for all
   */
  boolean hasExpired(VersionVector cursor, long from, long since) {
    EntryFilter filter = group.definition().filter();
    long latest =
        parts
            .views()
            .removals()
            .expiries()
            .latest(
                one ->
                    one.timestamp() > since
                        && filter.matchesStream(one.name())
                        && !one.upTo().isCoveredBy(cursor));
    // The lower bound is at least 1, because latest is 0 if nothing has expired.
    return latest >= Math.max(1, from);
  }

  /**
   * Whether the sink has no entry left to deliver up to these versions. A group stores its cursor
   * only when that passes one of its entries, so the cursor may never reach the versions, and the
   * log is searched instead. It may read the archive.
   */
  boolean hasDelivered(VersionVector upTo) {
    EntryFilter filter = group.definition().filter();
    LogIndex index = parts.groups().log().index();
    VersionVector cursor =
        group.partition(0).latest().cursor().merge(index.cuts(parts.writer().state(), filter));
    return upTo.above(cursor).entrySet().stream()
        .allMatch(
            end ->
                index
                    .headers(filter, end.getKey(), cursor.get(end.getKey()), end.getValue(), 1)
                    .isEmpty());
  }

  /** Rewinds to a start that is not later than the present one; see {@link Rewinds#record}. */
  void from(long start, VersionVector delivered, boolean overrun) {
    EntryTimes times = parts.groups().parkedTimes(group);
    parts.commit(
        batch ->
            batch.together(
                () -> {
                  Group.get(batch, group.name()).requireEpoch(group.epoch().toString());
                  Groups.rewind(batch, group.name(), start, false, times);
                  Rewinds.record(batch, group, delivered, start, Skipped.NONE, overrun);
                }));
  }
}
