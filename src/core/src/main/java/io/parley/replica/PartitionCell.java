package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import java.util.List;
import java.util.function.Predicate;

/**
 * The progress of one partition of a consumer group: its latest {@link PartitionCheckpoint}s.
 * Merge: the greater epoch wins. Within an epoch a cell replaces those that its writer had seen,
 * and concurrent ones stay until the next write combines them.
 *
 * @param name see {@link #name(String, int)}
 * @param seen the version of this write, and of all that it builds on
 * @param checkpoints newest first; none in a tombstone
 * @param taken the number of checkpoints with changed states in this epoch
 * @param takenMillis their total duration
 */
public record PartitionCell(
    Stamp stamp,
    String name,
    GroupEpoch epoch,
    VersionVector seen,
    List<PartitionCheckpoint> checkpoints,
    long taken,
    long takenMillis)
    implements NamedCell {
  public static final CellKind<PartitionCell> KIND =
      new CellKind<>(
          12,
          PartitionCell.class,
          false,
          (stamp, in) ->
              new PartitionCell(
                  stamp,
                  in.name(),
                  GroupEpoch.read(in),
                  EntryRef.readVector(in),
                  in.records(GroupDefinition.MAX_KEEP, PartitionCheckpoint::read),
                  in.natural(),
                  in.natural()));

  static final KindBehavior<PartitionCell> BEHAVIOR =
      new KindBehavior<>(KIND, "group", KindBehavior.InFork.DROP) {
        @Override
        public List<State> states(PartitionCell cell) {
          return cell.states().stream().map(one -> new State(one.size(), one.root())).toList();
        }

        @Override
        public PartitionCell redacted(PartitionCell cell, Predicate<String> refs) {
          return new PartitionCell(
              cell.stamp,
              cell.name,
              cell.epoch,
              cell.seen,
              cell.checkpoints.stream().map(one -> one.redacted(refs)).toList(),
              cell.taken,
              cell.takenMillis);
        }
      };

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public PartitionCell {
    Checks.name(name);
    Checks.range("checkpoints", checkpoints.size(), 0, GroupDefinition.MAX_KEEP);
    Checks.atLeast("taken", Math.min(taken, takenMillis), 0);
    checkpoints = List.copyOf(checkpoints);
  }

  /** The name of a partition's cells. */
  public static String name(String group, int partition) {
    return group + "/" + partition;
  }

  /** The states that have bytes, newest first. */
  public List<StateRef> states() {
    return checkpoints.stream()
        .flatMap(one -> one.states().stream())
        .filter(state -> state.size() > 0)
        .distinct()
        .toList();
  }

  @Override
  public CellKind<PartitionCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    EntryRef.writeVector(seen, epoch.write(to.text(name)));
    to.records(checkpoints, PartitionCheckpoint::write).number(taken).number(takenMillis);
  }

  @Override
  public boolean replaces(NamedCell other) {
    PartitionCell rival = (PartitionCell) other;
    if (!epoch.equals(rival.epoch)) {
      return epoch.number() > rival.epoch.number();
    }
    return seen.equals(rival.seen)
        ? CellMerge.ORDER.compare(this, rival) > 0
        : seen.covers(rival.seen);
  }

  @Override
  public boolean live() {
    return !checkpoints.isEmpty();
  }

  @Override
  public boolean replacesLargeValues() {
    return true;
  }

  /** Counts the states as if they shared no chunk. */
  @Override
  public Usage usage() {
    return new Usage(live() ? 1 : 0, weight() + states().stream().mapToLong(StateRef::size).sum());
  }
}
