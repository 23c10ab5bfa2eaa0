package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Cell;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.Replica;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Tells whether an imported expiry would remove bodies that this node's own retention policy still
 * keeps. {@link LockedStreams} uses it for the streams that forbid erasure.
 *
 * @param arriving cells of the same commit, whose entries count towards the stream's limits
 */
record KeptBodies(Replica replica, String stream, List<Cell> arriving) {
  private static final int PAGE = 4096;

  /**
   * Whether the policy keeps any body of this origin up to a version. Testing the newest such body
   * is enough, because the oldest expire first.
   */
  boolean anyUpTo(Origin origin, long version, long now) {
    OptionalLong newest =
        LongStream.concat(
                bodies(origin, version).mapToLong(one -> one.stamp().timestamp()),
                archived(origin, version))
            .max();
    return newest.isPresent() && !isDue(newest.getAsLong(), now);
  }

  /**
   * Returns the timestamp of the last archived entry, if an unexpired archived entry lies at or
   * below this version. Only the archive knows the times of the earlier entries. The last one is
   * the newest, so using its time errs towards keeping them.
   */
  private LongStream archived(Origin origin, long version) {
    ArchiveCell cell = replica.removals().archived(origin).get(stream);
    return cell != null
            && cell.entries() > 0
            && Math.min(version, cell.upTo().version())
                > Math.max(cell.from() - 1, replica.removals().expiredUpTo(origin, stream))
        ? LongStream.of(cell.latest())
        : LongStream.empty();
  }

  /**
   * Whether the policy here expires the entry with this timestamp anyway. That is so if it is too
   * old, or if it and the stream's later entries together exceed a limit of entries or bytes.
   */
  private boolean isDue(long timestamp, long now) {
    RetentionCell policy = replica.removals().resolver().cell(stream);
    if (policy == null) {
      return false;
    }
    List<RetentionLimits> limits = List.of(policy.retention(), policy.hardLimit());
    if (limits.stream().anyMatch(one -> one.isExceeded(now - timestamp, 0, 0))) {
      return true;
    }
    if (limits.stream().allMatch(one -> one.entries() == 0 && one.bytes() == 0)) {
      return false;
    }
    IntSummaryStatistics sizes =
        all()
            .filter(entry -> entry.stamp().timestamp() >= timestamp)
            .mapToInt(entry -> entry.header().size())
            .summaryStatistics();
    return limits.stream().anyMatch(one -> one.isExceeded(0, sizes.getCount(), sizes.getSum()));
  }

  private Stream<EntrySummary> all() {
    return Stream.concat(
        replica.state().origins().keySet().stream()
            .flatMap(origin -> bodies(origin, Long.MAX_VALUE)),
        arriving.stream()
            .filter(cell -> cell instanceof Entry entry && entry.stream().equals(stream))
            .map(cell -> EntrySummary.of((Entry) cell)));
  }

  private Stream<EntrySummary> bodies(Origin origin, long version) {
    long upTo = Math.min(version, replica.state().version(origin));
    return Stream.iterate(
            page(origin, replica.removals().expiredUpTo(origin, stream), upTo),
            page -> !page.isEmpty(),
            page -> page(origin, page.get(page.size() - 1).version(), upTo))
        .flatMap(List::stream)
        .filter(one -> one.hasBody() || one.entry().isArchived());
  }

  private List<EntrySummary> page(Origin origin, long after, long upTo) {
    return after >= upTo ? List.of() : replica.store().summaries(origin, stream, after, upTo, PAGE);
  }
}
