package io.parley.group.internal;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupEpoch;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the entries that a group has lost to an expiry which was concurrent with the load of a
 * savepoint. For example, a group has read up to 100, and node a loads a savepoint at 40. Node b
 * has not heard of that, sees the cursor at 100, and expires the entries up to 80. The group must
 * then report that it has lost 41 to 80, and not skip them silently.
 *
 * <p>The load records the versions that its node had. It has checked the expiries among those
 * writes, and all other expiries are <b>unchecked</b>. A partition is <b>catching up</b> until its
 * cursor has reached those versions. It is <b>overtaken</b> if meanwhile an unchecked expiry ends
 * beyond its cursor.
 *
 * <p>That test needs help from retention. Normally 41 to 80 may expire while partition 1 is at 40,
 * if they all belong to other partitions. Once their headers are cut, nobody could tell that from a
 * loss. So a partition that is catching up {@linkplain #holds holds} the later entries of
 * <em>all</em> partitions, and a node that knows of the load does not expire past its cursor,
 * except by a hard limit. A parked entry is held too, so an unchecked expiry that takes it is a
 * {@linkplain #hasLost loss} as well.
 *
 * <p>Both signs disappear when the member goes on: the cursor passes 80, or a replay takes the
 * parked entry off the list. The write that does so therefore also stores a <b>mark</b>, a cell
 * which says for the rest of the epoch that the partition was overtaken.
 *
 * <p>The record and the marks are {@link PartitionCell}s of other names.
 */
@NullMarked
public final class LoadRecord {
  /** What a load adds to the epoch. A deletion adds 2, so a load wins against it and a rewind. */
  public static final int EPOCHS = 3;

  private final Function<String, List<PartitionCell>> cells;
  private final GroupCell group;
  private final EntryFilter filter;

  /** The versions that the loading node had. There are several if loads were concurrent. */
  private final List<VersionVector> atLoad;

  private LoadRecord(
      Function<String, List<PartitionCell>> cells, GroupCell group, List<VersionVector> atLoad) {
    this.cells = cells;
    this.group = group;
    this.filter = group.definition().filter();
    this.atLoad = atLoad;
  }

  /** Empty unless a load has begun the group's present epoch. */
  public static Optional<LoadRecord> of(Store store, GroupCell group) {
    return of(name -> store.named(PartitionCell.KIND, name), group);
  }

  /** The same as a batch sees it. */
  public static Optional<LoadRecord> of(WriteBatch batch, GroupCell group) {
    return of(name -> batch.named(PartitionCell.KIND, name), group);
  }

  private static Optional<LoadRecord> of(
      Function<String, List<PartitionCell>> cells, GroupCell group) {
    // A load sets both the generation and the epoch's number to the same value, of at least EPOCHS.
    // A later rewind makes them differ. So most groups need no query.
    if (group.generation() != group.epochNumber() || group.generation() < EPOCHS) {
      return Optional.empty();
    }
    List<VersionVector> atLoad =
        cells.apply(recordName(group.name())).stream()
            .filter(cell -> cell.epoch().equals(group.epoch()))
            .flatMap(cell -> cell.checkpoints().stream())
            .map(PartitionCheckpoint::cursor)
            .toList();
    return atLoad.isEmpty() ? Optional.empty() : Optional.of(new LoadRecord(cells, group, atLoad));
  }

  private static String recordName(String group) {
    return group + "/loaded";
  }

  private String markName(int partition) {
    return PartitionCell.name(group.name(), partition) + "/overrun";
  }

  /** Records a load, which has checked all expiries that the batch has. */
  public static void begin(WriteBatch batch, String group, GroupEpoch epoch) {
    write(batch, recordName(group), epoch, batch.result().version());
  }

  /**
   * Whether the cursor is behind a loading node's versions in any origin. If not, {@link #holds}
   * and {@link #isOvertaken} are false for it, so a caller need not read the expiries for them.
   */
  public boolean isCatchingUp(VersionVector cursor) {
    return !atLoad.stream().allMatch(cursor::covers);
  }

  /**
   * Whether a partition with this cursor keeps an entry from expiring, whichever partition the
   * entry is in. It does if the cursor has not passed the entry, and is still catching up in the
   * entry's origin.
   */
  public boolean holds(VersionVector cursor, EntryRef entry) {
    Origin origin = entry.origin();
    return !entry.isCoveredBy(cursor)
        && atLoad.stream().anyMatch(loaded -> cursor.get(origin) < loaded.get(origin));
  }

  /**
   * Whether an expiry that the load has not checked has overtaken a cursor. An expiry whose entries
   * all precede the group's start does not count; if its time is unknown (0), it does.
   */
  public boolean isOvertaken(VersionVector cursor, ExpiryCell expiry) {
    return holds(cursor, expiry.upTo())
        && isUnchecked(expiry)
        && (expiry.latest() == 0 || expiry.latest() >= filter.from());
  }

  /**
   * Whether an unchecked expiry may have taken a parked entry. Such an expiry is of the entry's
   * origin and stream, and reaches its version. The entry counts only if a loading node had it,
   * because no other can have been parked in the savepoint.
   *
   * @param streamOf gives nothing for a cut entry, which may then be of any of the group's streams
   */
  public boolean hasLost(
      EntryRef parked, List<ExpiryCell> expiries, Function<EntryRef, Optional<String>> streamOf) {
    List<String> streams =
        expiries.stream()
            .filter(one -> one.upTo().origin().equals(parked.origin()))
            .filter(one -> one.upTo().version() >= parked.version() && isUnchecked(one))
            .map(ExpiryCell::name)
            .toList();
    return !streams.isEmpty()
        && atLoad.stream().anyMatch(parked::isCoveredBy)
        && streamOf.apply(parked).map(streams::contains).orElse(true);
  }

  /** Whether an expiry is in one of the group's streams, and a loading node did not have it yet. */
  private boolean isUnchecked(ExpiryCell expiry) {
    return atLoad.stream().anyMatch(loaded -> loaded.get(expiry.origin()) < expiry.version())
        && filter.matchesStream(expiry.name());
  }

  /** Whether the partition has moved on after it was overtaken. */
  public boolean isMarked(int partition) {
    return cells.apply(markName(partition)).stream()
        .anyMatch(cell -> cell.live() && cell.epoch().equals(group.epoch()));
  }

  /** Stores the mark which says that a partition was overtaken at this cursor. */
  public void mark(WriteBatch batch, int partition, VersionVector cursor) {
    write(batch, markName(partition), group.epoch(), cursor);
  }

  /** Removes the record and the marks, because a later epoch begins. */
  public void end(WriteBatch batch, GroupEpoch next) {
    remove(batch, recordName(group.name()), next);
    removeMarks(batch, next);
  }

  /** Removes only the marks, for a later load, whose own record replaces this one. */
  public void removeMarks(WriteBatch batch, GroupEpoch next) {
    for (int partition = 0; partition < group.definition().partitions(); partition++) {
      if (isMarked(partition)) {
        remove(batch, markName(partition), next);
      }
    }
  }

  /**
   * Stores a version vector as the cursor of a cell's one checkpoint. The other fields are unused.
   */
  private static void write(WriteBatch batch, String name, GroupEpoch epoch, VersionVector cursor) {
    List<PartitionCheckpoint> content =
        List.of(new PartitionCheckpoint(0, batch.now(), "none", cursor, List.of(), List.of()));
    batch.write(
        stamp ->
            new PartitionCell(
                stamp,
                name,
                epoch,
                VersionVector.EMPTY.with(stamp.origin(), stamp.version()),
                content,
                0,
                0));
  }

  private static void remove(WriteBatch batch, String name, GroupEpoch epoch) {
    batch.write(
        stamp -> new PartitionCell(stamp, name, epoch, VersionVector.EMPTY, List.of(), 0, 0));
  }
}
