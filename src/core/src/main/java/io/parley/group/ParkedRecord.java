package io.parley.group;

import io.parley.crdt.VersionVector;
import io.parley.group.internal.MovedCursors;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupEpoch;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.replica.internal.kind.KindTraits;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A second list of a partition's parked entries, which survives a rewind of the group. The first
 * list is in the partition's checkpoints, and a rewind replaces those.
 *
 * <p>Suppose that the network is split. At 10:00 a member at node b parks entry E. At 10:05 node a,
 * which knows nothing of E, rewinds the group to "now". When the split ends, the rewind replaces
 * b's checkpoint, and E precedes the new start, so E would vanish unhandled. But b has also listed
 * E here. {@link Partition} finds it, and adds it to the checkpoints that it returns.
 *
 * <p>That must stop once a member has taken E over, or E would come back after each successful
 * replay. So the member's checkpoint then sets {@link Item#taken}.
 *
 * <p>The list is stored as a {@link PartitionCell} named {@code GROUP/PARTITION/parked}. Such a
 * cell replaces all cells of lower epochs, seen or not. This one therefore uses the group's
 * generation as its epoch number, which no rewind changes. A write replaces only the lists that its
 * node had, and concurrent lists are merged when they are read.
 *
 * <p>The cell has one checkpoint, whose number is {@link GroupCell#began} as the writer knew it.
 * Each item is a failed entry, whose time is the entry's timestamp, and whose {@code parked} means
 * "not taken". Error messages are left out, because they may quote payloads.
 */
final class ParkedRecord {
  /**
   * An entry that is parked, or that was parked before a rewind and is yet to be delivered again.
   *
   * @param timestamp the entry's, or a later one if that was unknown
   * @param taken whether the checkpoints alone now say if the entry is parked. It is set only for
   *     an entry that precedes the group's start, when a member's checkpoint lists it or has
   *     dropped it
   */
  record Item(EntryRef ref, int tries, long timestamp, boolean taken) {}

  /** The ranges that forks and restamping have moved, which {@link Rewind} needs too. */
  final MovedRanges moved;

  private final GroupCell group;
  private final String name;
  private final GroupEpoch epoch;
  private final List<PartitionCell> cells;
  private final SortedMap<EntryRef, Item> items = new TreeMap<>();

  ParkedRecord(Group.Cells source, GroupCell group, int partition, MovedRanges moved) {
    this.moved = moved;
    this.group = group;
    this.name = name(group, partition);
    // Two nodes may have created the group with the same generation but other streams or
    // partitions. The hash keeps their lists apart.
    this.epoch =
        new GroupEpoch(
            group.generation(),
            Objects.hash(group.definition().streams(), group.definition().partitions()));
    this.cells =
        MovedCursors.correct(
            source.named(PartitionCell.KIND, name).stream()
                .filter(cell -> cell.epoch().equals(epoch))
                .sorted(Comparator.comparing(PartitionCell::origin))
                .toList(),
            moved);
    for (PartitionCell cell : cells) {
      for (PartitionCheckpoint list : cell.checkpoints()) {
        // A taken item counts only in the epoch in which it was taken. A later rewind lists the
        // entry anew if it is still parked, and an older list must not overrule that. Within an
        // epoch, taken wins: if node a has replayed E and node b still lists it as not taken, E
        // must not be parked again.
        list.failed().stream()
            .filter(one -> one.parked() || list.number() == group.began())
            .map(one -> new Item(one.ref(), one.tries(), one.time(), !one.parked()))
            .forEach(item -> items.merge(item.ref(), item, (a, b) -> b.taken() ? b : a));
      }
    }
  }

  private static String name(GroupCell group, int partition) {
    return PartitionCell.name(group.name(), partition) + "/parked";
  }

  Collection<Item> items() {
    return items.values();
  }

  Optional<Item> find(EntryRef ref) {
    return Optional.ofNullable(items.get(ref));
  }

  /**
   * Returns the item as a parked entry without an error message, dated to the start of the epoch.
   */
  FailedEntry parked(Item item) {
    return new FailedEntry(item.ref(), item.tries(), KindTraits.REDACTED, group.began(), true);
  }

  /** Stores the items that follow from a member's checkpoint, unless they are unchanged. */
  void update(WriteBatch batch, SortedMap<EntryRef, Item> next) {
    if (!next.equals(items)) {
      write(batch, group.began(), next.values());
    }
  }

  /**
   * Stores the items that a rewind carries into its new epoch. An empty list is written only if
   * there is an older one to clear.
   */
  void begin(WriteBatch batch, GroupCell rewound, Collection<Item> next) {
    if (!next.isEmpty() || cells.stream().anyMatch(PartitionCell::live)) {
      write(batch, rewound.began(), next);
    }
  }

  private void write(WriteBatch batch, long began, Collection<Item> next) {
    List<FailedEntry> failed =
        next.stream()
            .map(
                one ->
                    new FailedEntry(
                        one.ref(), one.tries(), KindTraits.REDACTED, one.timestamp(), !one.taken()))
            .toList();
    // The member's name is a placeholder. The cursor has no position, and only covers the records
    // of the known moves, so that MovedCursors does not correct these items for them again.
    List<PartitionCheckpoint> list =
        failed.isEmpty()
            ? List.of()
            : List.of(
                new PartitionCheckpoint(
                    began,
                    batch.now(),
                    "none",
                    moved.correct(VersionVector.EMPTY),
                    List.of(),
                    failed));
    VersionVector seen =
        cells.stream().map(PartitionCell::seen).reduce(VersionVector.EMPTY, VersionVector::merge);
    batch.write(
        stamp ->
            new PartitionCell(
                stamp, name, epoch, seen.with(stamp.origin(), stamp.version()), list, 0, 0));
  }

  /**
   * Removes the lists of a deleted group. The deletion's epoch number exceeds the generation, so
   * this also replaces lists that have not arrived yet.
   */
  static void delete(WriteBatch batch, GroupCell deleted, int partition) {
    String name = name(deleted, partition);
    GroupEpoch epoch = new GroupEpoch(deleted.epochNumber(), 0);
    batch.write(
        stamp -> new PartitionCell(stamp, name, epoch, VersionVector.EMPTY, List.of(), 0, 0));
  }
}
