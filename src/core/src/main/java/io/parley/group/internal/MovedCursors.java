package io.parley.group.internal;

import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.history.MovedRanges;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Corrects the stored checkpoints of a consumer group's partition after a {@link MovedRange}, a
 * range of versions that no longer name the entries which the group read. The correction is made at
 * each read, and writes nothing.
 *
 * <p>After restamping, the entries have copies in a new origin. The cursor and the failed entries
 * are changed to refer to those copies.
 *
 * <p>After a fork, the side that is kept reuses the versions of the side that was given up. Suppose
 * that the sides share versions 1 to 10, and the given-up side ended at 15. A cursor at 13 may have
 * read either side. If it read the given-up one, it would now skip the kept side's 11 to 13, so it
 * goes back to 10. A checkpoint with states cannot go back, because its states already include what
 * it read (I16). An older checkpoint is used instead, if there is one.
 */
public final class MovedCursors {
  private MovedCursors() {}

  /** The cells of one partition and epoch, as they must be read. */
  public static List<PartitionCell> correct(List<PartitionCell> stored, MovedRanges moved) {
    List<PartitionCell> cells = stored;
    for (MovedRanges.Recorded record : moved.all()) {
      cells = cells.stream().map(cell -> correctCell(cell, record)).toList();
    }
    // A checkpoint that is still affected has states, and so could not be corrected. Drop all such
    // checkpoints if the partition can fall back to an unaffected one with states. Otherwise they
    // stay, and Group.requireUnmoved stops the partition until the group is rewound.
    boolean usable =
        cells.stream()
            .flatMap(cell -> cell.checkpoints().stream())
            .anyMatch(one -> !one.states().isEmpty() && !moved.affect(one.cursor()));
    return usable
        ? cells.stream()
            .map(
                cell ->
                    with(cell, all -> all.stream().filter(c -> !moved.affect(c.cursor())).toList()))
            .toList()
        : cells;
  }

  private static PartitionCell correctCell(PartitionCell cell, MovedRanges.Recorded record) {
    return with(
        cell, all -> all.stream().map(one -> correctCheckpoint(cell, one, record)).toList());
  }

  /**
   * Corrects one of a cell's checkpoints for one range. The cell shows who wrote the checkpoint.
   */
  private static PartitionCheckpoint correctCheckpoint(
      PartitionCell cell, PartitionCheckpoint stored, MovedRanges.Recorded record) {
    MovedRange range = record.range();
    VersionVector cursor = stored.cursor();
    // A cursor that covers the range's record has been corrected already, or was made after the
    // move.
    if (!record.isNewTo(cursor)) {
      return stored;
    }
    if (range.restamped()) {
      List<FailedEntry> failed =
          stored.failed().stream()
              .map(one -> isMoved(one, range) ? copy(one, record) : one)
              .sorted(Comparator.comparing(FailedEntry::ref))
              .toList();
      return range.affects(cursor) || !failed.equals(stored.failed())
          ? with(stored, record.correct(cursor), failed)
          : stored;
    }
    // Two kinds of checkpoint cannot have read the given-up side, so their position is right. One
    // was stored before that side's first write. The other was written by the kept side itself. Any
    // remaining cell of the forked origin is from the kept side, because the resolution removed the
    // other side's cells.
    //
    // But a cell's origin need not be the author of its checkpoints. ErasedErrors writes other
    // nodes' cells again, to remove error texts that could quote an erased entry. Such a copy keeps
    // the original's "seen", whereas an author always adds its own version to "seen".
    boolean writtenByKeptSide =
        cell.origin().equals(range.origin()) && cell.seen().get(cell.origin()) == cell.version();
    if (writtenByKeptSide || stored.time() < range.since()) {
      return range.affects(cursor) ? with(stored, record.accept(cursor), stored.failed()) : stored;
    }
    // States cannot go back with their cursor, so this checkpoint stays affected.
    if (!stored.states().isEmpty()) {
      return stored;
    }
    // Forget the failures in the range. The kept side's entries have those versions now, and would
    // be skipped as parked although they never failed. A cursor beyond the end of the given-up side
    // can only have read the kept side, so its failures are of the right entries and stay.
    List<FailedEntry> failed =
        stored.failed().stream()
            .filter(one -> !isMoved(one, range) || cursor.get(range.origin()) > range.upTo())
            .toList();
    return range.affects(cursor) || !failed.equals(stored.failed())
        ? with(stored, record.correct(cursor), failed)
        : stored;
  }

  private static boolean isMoved(FailedEntry entry, MovedRange range) {
    return entry.ref().origin().equals(range.origin()) && range.includes(entry.ref().version());
  }

  /** Returns the same failure, but for the restamped copy of its entry. */
  private static FailedEntry copy(FailedEntry entry, MovedRanges.Recorded record) {
    EntryRef ref = new EntryRef(record.recorder(), record.range().copyOf(entry.ref().version()));
    return new FailedEntry(ref, entry.tries(), entry.error(), entry.time(), entry.parked());
  }

  private static PartitionCheckpoint with(
      PartitionCheckpoint one, VersionVector cursor, List<FailedEntry> failed) {
    return new PartitionCheckpoint(
        one.number(), one.time(), one.member(), cursor, one.states(), failed);
  }

  private static PartitionCell with(
      PartitionCell cell, UnaryOperator<List<PartitionCheckpoint>> change) {
    return new PartitionCell(
        cell.stamp(),
        cell.name(),
        cell.epoch(),
        cell.seen(),
        change.apply(cell.checkpoints()),
        cell.taken(),
        cell.takenMillis());
  }
}
