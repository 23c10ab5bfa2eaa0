package io.parley.node.group;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.GroupEpoch;
import io.parley.replica.ReplicaState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How far the stored cursors of groups are behind this node's log. An event that a retry has stored
 * twice counts twice, although consumers get it once. Thread-safe.
 */
public final class GroupLag {
  /** A larger backlog is counted over several requests. */
  private static final int BLOCKS_PER_REQUEST = 128;

  /** Longer than any usual interval between scrapes. */
  private static final long FORGET_MICROS = TimeUnit.MINUTES.toMicros(10);

  /**
   * The lag of a partition or a group.
   *
   * @param seconds the age of the oldest of those entries; 0 if there is none
   * @param exact otherwise the figures are lower limits, or include an estimate of archived entries
   */
  public record Lag(long entries, double seconds, boolean exact) {
    private Lag plus(Lag other) {
      return new Lag(
          entries + other.entries, Math.max(seconds, other.seconds), exact && other.exact);
    }
  }

  /** The lag of a group, and of its partitions in order. */
  public record Report(Lag total, List<Lag> partitions) {}

  /**
   * A group's cached {@link Backlog}. It is valid while the group's epoch and the index's
   * generation stay the same, and is forgotten some time after it was last {@code used}.
   */
  private record Known(GroupEpoch epoch, long generation, Backlog backlog, long used) {}

  private final Writes writer;
  private final WholeLog log;
  private final Map<String, Known> byGroup = new HashMap<>();

  public GroupLag(Writes writer, WholeLog log) {
    this.writer = writer;
    this.log = log;
  }

  public Report of(Group group) {
    return of(List.of(group)).get(0);
  }

  /** The reports in the same order. They share one limit on reads. */
  public List<Report> of(List<Group> groups) {
    Backlog.Budget budget = new Backlog.Budget(BLOCKS_PER_REQUEST);
    ArchivedCounts archived = log.counts();
    return groups.stream().map(group -> report(group, budget, archived)).toList();
  }

  /**
   * Begins to count what a rewind will skip.
   *
   * @param start the new one; for "now", {@link Long#MAX_VALUE}
   */
  public Skipped.Count skippedBy(Group group, long start) {
    return Skipped.count(group, start, log, writer.state().version());
  }

  /** The group's entries from a time until before its start that a cursor does not cover. */
  public Skipped before(Group group, long from, VersionVector cursor) {
    return Skipped.before(group, from, log, cursor, writer.state().version());
  }

  private Report report(Group group, Backlog.Budget budget, ArchivedCounts archived) {
    ReplicaState state = writer.state();
    // Only the headers above the cut can be counted.
    List<VersionVector> cursors =
        group.partitions().stream()
            .map(partition -> partition.latest().cursor().merge(state.cuts()))
            .toList();
    Backlog.Result counted = backlog(group).count(state, cursors, budget);
    List<Lag> lags = new ArrayList<>();
    Map<VersionVector, ArchivedCounts.Estimate> estimates = new HashMap<>();
    for (int partition = 0; partition < cursors.size(); partition++) {
      ArchivedCounts.Estimate cut =
          estimates.computeIfAbsent(
              group.partition(partition).latest().cursor(),
              cursor -> archived.after(cursor, group.definition().filter()));
      // The archive's estimate is for all partitions, so each gets an equal share. Adding the
      // partition's number spreads the remainder: 10 entries over 4 partitions give 2, 2, 3 and 3.
      long share = (cut.entries() + partition) / cursors.size();
      long oldest = Math.min(cut.oldest(), counted.counts().oldest()[partition]);
      long millis = Math.max(0, group.now() - oldest) / 1000;
      lags.add(
          new Lag(
              counted.counts().entries()[partition] + share,
              millis / 1000.0,
              counted.exact() && cut.entries() == 0));
    }
    return new Report(lags.stream().reduce(Lag::plus).orElseThrow(), List.copyOf(lags));
  }

  private synchronized Backlog backlog(Group group) {
    long generation = log.local().generation();
    Known known = byGroup.get(group.name());
    Backlog backlog =
        known != null && known.epoch().equals(group.epoch()) && known.generation() == generation
            ? known.backlog()
            : new Backlog(log.local(), group.definition());
    byGroup.put(group.name(), new Known(group.epoch(), generation, backlog, group.now()));
    byGroup.values().removeIf(other -> group.now() - other.used() > FORGET_MICROS);
    return backlog;
  }
}
