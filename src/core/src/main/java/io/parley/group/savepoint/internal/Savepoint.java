package io.parley.group.savepoint.internal;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.Partition;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Partitions;
import io.parley.replica.StateRef;
import io.parley.replica.Store;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A consumer group's progress at one time, as it is saved to a file, without the bytes of its
 * states. It lives outside the cluster, so it holds up no retention, and no erasure reaches it.
 *
 * @param group the group's cell, whose origin tells the cluster
 * @param checkpoints one for each partition, in order
 * @param expired the expiries that were ahead of a cursor already. The group did not need their
 *     entries
 * @param marks hashes of entries that the cursors have read. By them a load notices that a log now
 *     has other entries under the same versions, as after a fork
 */
public record Savepoint(
    GroupCell group,
    long time,
    List<PartitionCheckpoint> checkpoints,
    List<ExpiryCell> expired,
    List<CursorMark> marks) {

  /** Copies the lists. */
  public Savepoint {
    checkpoints = List.copyOf(checkpoints);
    expired = List.copyOf(expired);
    marks = List.copyOf(marks);
  }

  /**
   * Takes the latest checkpoint of each partition. Commits may go on meanwhile.
   *
   * @param source reads the group anew at each call
   */
  public static Savepoint take(Store store, Supplier<Group> source) {
    // Read first, because a later expiry may take entries that these cursors still need.
    List<ExpiryCell> expiries = store.all(ExpiryCell.KIND);
    Group group = source.get();
    List<PartitionCheckpoint> checkpoints =
        group.partitions().stream().map(one -> latest(group, one)).toList();
    // A partition that was read after a rewind looks as if it had made no progress.
    if (!source.get().epoch().equals(group.epoch())) {
      throw new GroupRefusedException(
          Reason.BEHIND,
          "Group \"%s\" was rewound or loaded while it was saved; retry".formatted(group.name()));
    }
    VersionVector least = cursors(checkpoints, VersionVector::minimum);
    EntryFilter filter = group.definition().filter();
    return new Savepoint(
        group.cell(),
        group.now(),
        checkpoints,
        expiries.stream()
            .filter(one -> filter.matchesStream(one.name()) && !one.upTo().isCoveredBy(least))
            .toList(),
        CursorMark.of(store, cursors(checkpoints, VersionVector::merge)));
  }

  /**
   * Leaves out the discarded entries, and the failures of entries that will be delivered anyway.
   */
  private static PartitionCheckpoint latest(Group group, Partition partition) {
    PartitionCheckpoint latest = partition.latest();
    group.requireUnmoved(partition.number(), latest.cursor());
    Set<FailedEntry> discarded = Set.copyOf(partition.toDiscard());
    // A discarded entry stays listed until the cursor has passed it, or it would be delivered
    // again.
    return withFailed(
        latest,
        latest.parked().stream()
            .filter(one -> !discarded.contains(one) || !one.ref().isCoveredBy(latest.cursor()))
            .toList());
  }

  private static VersionVector cursors(
      List<PartitionCheckpoint> checkpoints, BinaryOperator<VersionVector> combine) {
    return checkpoints.stream().map(PartitionCheckpoint::cursor).reduce(combine).orElseThrow();
  }

  private static PartitionCheckpoint withFailed(PartitionCheckpoint one, List<FailedEntry> failed) {
    return new PartitionCheckpoint(
        one.number(), one.time(), one.member(), one.cursor(), one.states(), failed);
  }

  /** What the group read, and how. */
  public GroupDefinition definition() {
    return group.definition();
  }

  /** The states that have bytes, in the order of the file. */
  public List<StateRef> states() {
    return checkpoints.stream()
        .flatMap(one -> one.states().stream())
        .filter(state -> state.size() > 0)
        .toList();
  }

  /** What all partitions have passed. */
  public VersionVector least() {
    return cursors(checkpoints, VersionVector::minimum);
  }

  /** Whether the entry's partition has yet to reach it. */
  public boolean precedes(Entry entry) {
    int partition = Partitions.of(entry, checkpoints.size());
    return !EntryRef.of(entry).isCoveredBy(checkpoints.get(partition).cursor());
  }

  /** What any partition has passed. */
  VersionVector furthest() {
    return cursors(checkpoints, VersionVector::merge);
  }

  /** The same with each partition's parked entries changed. */
  public Savepoint withParked(UnaryOperator<List<FailedEntry>> change) {
    return with(
        checkpoints.stream().map(one -> withFailed(one, change.apply(one.parked()))).toList());
  }

  Savepoint with(List<PartitionCheckpoint> others) {
    return new Savepoint(group, time, others, expired, marks);
  }
}
