package io.parley.group;

import io.parley.crdt.VersionVector;
import io.parley.group.ParkedRecord.Item;
import io.parley.group.internal.EntryTimes;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.ReplayCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.history.MovedRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Resets one partition when its consumer group is rewound. The partition loses its cursor and
 * states, but no parked entry may be lost.
 *
 * <p>Suppose that entries of Monday and Wednesday are parked, and the group is rewound to Tuesday.
 * Monday's will not be delivered again, so it stays parked in the new epoch's first checkpoint.
 * Wednesday's is unparked, because the cursor will reach it, unless it can no longer be read. Both
 * go into the {@link ParkedRecord}, in case another rewind skips Wednesday's before it is
 * delivered.
 */
final class Rewind {
  private Rewind() {}

  /**
   * Writes the partition's first cells of the new epoch.
   *
   * @param rewound the group's cell after the rewind
   * @param ended the partition as it was read before the rewind
   */
  static void begin(WriteBatch batch, GroupCell rewound, Partition ended, EntryTimes times) {
    long from = rewound.definition().from();
    ParkedRecord record = ended.record();
    List<Item> items = new ArrayList<>();
    List<FailedEntry> stayParked = new ArrayList<>();
    // The new cursor has read nothing, but covers the records of past forks and restampings.
    // Otherwise, once it has advanced into a fork's range, MovedCursors could take it for a cursor
    // from before that fork, and set it back.
    VersionVector cursor = record.moved.correct(VersionVector.EMPTY);
    for (FailedEntry one : unhandled(ended).values()) {
      Optional<Long> inLog = times.of(one.ref());
      // If neither the log nor the record has the entry's timestamp, the present is an upper bound.
      long timestamp =
          inLog.or(() -> record.find(one.ref()).map(Item::timestamp)).orElse(batch.nextTimestamp());
      items.add(new Item(one.ref(), one.tries(), timestamp, false));
      // An entry before the new start, or one that cannot be read, will not be delivered again, so
      // it stays parked. Only in the first case may the cursor pass it, because that skips nothing
      // that the group is to read.
      if (timestamp < from || inLog.isEmpty()) {
        stayParked.add(one);
      }
      if (timestamp < from) {
        cursor = Partition.past(cursor, one.ref());
      }
    }
    PartitionCheckpoint first =
        new PartitionCheckpoint(
            0, batch.now(), ended.latest().member(), cursor, List.of(), stayParked);
    // A request for a replay belongs to one epoch, so repeat it for the entries that stay parked.
    List<ReplayCell.Request> replays =
        ended.toReplay().stream()
            .filter(stayParked::contains)
            .map(one -> new ReplayCell.Request(one.ref(), one.tries(), false))
            .toList();
    replace(
        batch, rewound, ended.number(), stayParked.isEmpty() ? List.of() : List.of(first), replays);
    record.begin(batch, rewound, items);
  }

  /**
   * Returns the entries that have been parked, and neither handled nor discarded since. Most are in
   * the latest checkpoint. The {@link ParkedRecord} adds those that the cursor has yet to reach: an
   * earlier rewind has unparked them, or a rival owner, whose checkpoint lost, has parked them.
   */
  private static SortedMap<EntryRef, FailedEntry> unhandled(Partition partition) {
    SortedMap<EntryRef, FailedEntry> all = Partition.byRef(partition.latest().parked());
    // MovedCursors cannot correct a checkpoint with states, so it may still list entries of a
    // fork's given-up side. Leave those out. The kept side's entries have their versions now, and
    // would be skipped as parked.
    for (MovedRanges.Recorded moved : partition.record().moved.all()) {
      if (moved.affects(partition.latest().cursor())) {
        all.keySet()
            .removeIf(
                ref ->
                    moved.range().origin().equals(ref.origin())
                        && moved.range().includes(ref.version()));
      }
    }
    partition.record().items().stream()
        .filter(item -> !item.taken() && !item.ref().isCoveredBy(partition.latest().cursor()))
        .forEach(item -> all.putIfAbsent(item.ref(), partition.record().parked(item)));
    partition.toDiscard().forEach(one -> all.remove(one.ref()));
    return all;
  }

  /** Replaces a partition's checkpoints and requests of all earlier epochs. */
  static void replace(
      WriteBatch batch,
      GroupCell next,
      int partition,
      List<PartitionCheckpoint> checkpoints,
      List<ReplayCell.Request> requests) {
    String name = PartitionCell.name(next.name(), partition);
    // Write the cell even if nothing is stored here, because a checkpoint of the old epoch may
    // still arrive from another node. A cell without checkpoints has an empty "seen", so that every
    // checkpoint of the new epoch replaces it.
    batch.write(
        stamp ->
            new PartitionCell(
                stamp,
                name,
                next.epoch(),
                checkpoints.isEmpty()
                    ? VersionVector.EMPTY
                    : VersionVector.EMPTY.with(stamp.origin(), stamp.version()),
                checkpoints,
                0,
                0));
    // Partition ignores the requests of other epochs, so late ones do no harm. A write is needed
    // only to clear the stored requests, or to carry some of them over.
    if (batch.named(ReplayCell.KIND, name).stream().anyMatch(ReplayCell::live)) {
      batch.write(stamp -> new ReplayCell(stamp, name, next.epochNumber(), requests));
    }
  }
}
