package io.parley.group;

import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.ParkedRecord.Item;
import io.parley.group.internal.EntryTimes;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupEpoch;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.ReplayCell;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one partition of a consumer group: its checkpoints, and the entries that it has
 * parked because they failed too often.
 *
 * <p>While the network is split, a partition can have two owners, whose writes are combined here.
 * If they have states, the latest checkpoint wins whole, because a state fits only its own cursor
 * (I16). Otherwise the cursors merge, and all failed entries stay.
 *
 * <p>A rewind can move the group's start beyond a parked entry. Such a <b>left-over</b> entry is
 * never delivered again, so it stays parked. {@link ParkedRecord} carries it into the new epoch.
 */
public final class Partition {
  /** Leaves room in a cell for its other fields. */
  private static final int MAX_CHECKPOINTS_BYTES = 512 * 1024;

  private static final Comparator<PartitionCell> LATEST_FIRST =
      Comparator.comparingLong(PartitionCell::timestamp)
          .thenComparing(PartitionCell::origin)
          .reversed();

  private final Group.Cells source;
  private final GroupCell group;
  private final Supplier<ParkedRecord> records;
  private final String cellName;
  private final int number;
  private final GroupEpoch epoch;
  private final List<PartitionCell> cells;
  private final List<PartitionCheckpoint> checkpoints;
  private @Nullable Map<EntryRef, ReplayCell.Request> requests;
  private @Nullable ParkedRecord record;

  Partition(
      Group.Cells source,
      GroupCell group,
      int number,
      GroupEpoch epoch,
      Supplier<ParkedRecord> records) {
    this.records = records;
    this.source = source;
    this.group = group;
    this.cellName = PartitionCell.name(group.name(), number);
    this.number = number;
    this.epoch = epoch;
    this.cells =
        source.named(PartitionCell.KIND, cellName).stream()
            .filter(cell -> cell.epoch().equals(epoch))
            .sorted(LATEST_FIRST)
            .toList();
    List<PartitionCheckpoint> stored =
        combine(cells.stream().flatMap(cell -> cell.checkpoints().stream()).distinct().toList());
    this.checkpoints = mayHaveLeftOvers() ? withLeftOvers(stored) : stored;
  }

  /**
   * Whether the group has been rewound to a start after the beginning. Each rewind begins a new
   * <b>epoch</b>, and the <b>generation</b> is the number of the epoch in which the group was
   * created or loaded. So the two numbers differ only after a rewind.
   */
  private boolean mayHaveLeftOvers() {
    return group.epochNumber() > group.generation() && group.definition().from() > 0;
  }

  private boolean isLeftOver(Item item) {
    return item.timestamp() < group.definition().from();
  }

  ParkedRecord record() {
    if (record == null) {
      record = records.get();
    }
    return record;
  }

  /**
   * Adds the left-over entries that only the {@link ParkedRecord} has, because the rewinding node
   * did not know that they were parked. They are added to every checkpoint, because no state of the
   * new epoch includes them. Taken items are skipped: if the checkpoints lack one of those, a
   * member has replayed or discarded it.
   */
  private List<PartitionCheckpoint> withLeftOvers(List<PartitionCheckpoint> stored) {
    List<PartitionCheckpoint> all = stored.isEmpty() ? List.of(PartitionCheckpoint.START) : stored;
    Set<EntryRef> known = byRef(all.get(0).failed()).keySet();
    List<FailedEntry> missing =
        record().items().stream()
            .filter(item -> isLeftOver(item) && !item.taken() && !known.contains(item.ref()))
            .map(record()::parked)
            .toList();
    return missing.isEmpty() ? stored : all.stream().map(one -> withParked(one, missing)).toList();
  }

  /** Returns the checkpoint with these entries parked, and its cursor {@link #past} them. */
  private static PartitionCheckpoint withParked(
      PartitionCheckpoint to, List<FailedEntry> leftOvers) {
    SortedMap<EntryRef, FailedEntry> failed = byRef(to.failed());
    VersionVector cursor = to.cursor();
    for (FailedEntry one : leftOvers) {
      failed.putIfAbsent(one.ref(), one);
      cursor = past(cursor, one.ref());
    }
    return new PartitionCheckpoint(
        to.number(), to.time(), to.member(), cursor, to.states(), List.copyOf(failed.values()));
  }

  /**
   * A cursor that covers a left-over entry, as a replay needs. It skips nothing, because the
   * origin's earlier entries precede the group's start too.
   */
  static VersionVector past(VersionVector cursor, EntryRef leftOver) {
    return cursor.merge(VersionVector.EMPTY.with(leftOver.origin(), leftOver.version()));
  }

  /**
   * Combines the checkpoints of concurrent cells, the latest first. Those with states stay as they
   * are, and displace all others. Without states, they merge into one.
   */
  private static List<PartitionCheckpoint> combine(List<PartitionCheckpoint> all) {
    List<PartitionCheckpoint> withStates =
        all.stream().filter(one -> !one.states().isEmpty()).toList();
    return withStates.isEmpty()
        ? all.stream().reduce(Partition::merge).stream().toList()
        : withStates;
  }

  private static PartitionCheckpoint merge(PartitionCheckpoint later, PartitionCheckpoint other) {
    SortedMap<EntryRef, FailedEntry> failed = byRef(later.failed());
    BinaryOperator<FailedEntry> further =
        BinaryOperator.maxBy(
            Comparator.comparing(FailedEntry::parked).thenComparingInt(FailedEntry::tries));
    other.failed().forEach(one -> failed.merge(one.ref(), one, further));
    return new PartitionCheckpoint(
        Math.max(later.number(), other.number()),
        later.time(),
        later.member(),
        later.cursor().merge(other.cursor()),
        List.of(),
        List.copyOf(failed.values()));
  }

  static SortedMap<EntryRef, FailedEntry> byRef(List<FailedEntry> failed) {
    SortedMap<EntryRef, FailedEntry> map = new TreeMap<>();
    failed.forEach(one -> map.put(one.ref(), one));
    return map;
  }

  /** Its number in the group, from 0. */
  public int number() {
    return number;
  }

  /** The kept checkpoints, in the order in which to try them. At most one if there is no state. */
  public List<PartitionCheckpoint> checkpoints() {
    return checkpoints;
  }

  /** The first of {@link #checkpoints}, or {@link PartitionCheckpoint#START}. */
  public PartitionCheckpoint latest() {
    return checkpoints.isEmpty() ? PartitionCheckpoint.START : checkpoints.get(0);
  }

  /** Whether its cursor may move only together with states. */
  public boolean hasState() {
    return !latest().states().isEmpty();
  }

  /** The parked entries that are not discarded. A feed skips all of {@code latest().parked()}. */
  public List<FailedEntry> parked() {
    return latest().parked().stream().filter(one -> !isRequested(one, true)).toList();
  }

  /** The parked entries that precede the group's start, and so outlive any loss of progress. */
  public List<FailedEntry> leftOver() {
    return mayHaveLeftOvers()
        ? latest().parked().stream()
            .filter(one -> record().find(one.ref()).filter(this::isLeftOver).isPresent())
            .toList()
        : List.of();
  }

  /** The parked entries that the owner is asked to handle again. */
  public List<FailedEntry> toReplay() {
    return latest().parked().stream().filter(one -> isRequested(one, false)).toList();
  }

  /** The parked entries that the owner is asked to drop. */
  public List<FailedEntry> toDiscard() {
    return latest().parked().stream().filter(one -> isRequested(one, true)).toList();
  }

  /**
   * Whether a discard, or else a replay, is requested for the entry. A request lapses once the
   * entry has failed again, which raises its tries.
   */
  private boolean isRequested(FailedEntry entry, boolean discard) {
    ReplayCell.Request request = requests().get(entry.ref());
    return request != null && request.discard() == discard && entry.tries() <= request.tries();
  }

  private Map<EntryRef, ReplayCell.Request> requests() {
    if (requests == null) {
      requests =
          source.named(ReplayCell.KIND, cellName).stream()
              .filter(cell -> cell.epochNumber() == epoch.number())
              .limit(1)
              .flatMap(cell -> cell.requests().stream())
              .collect(Collectors.toMap(ReplayCell.Request::ref, one -> one));
    }
    return requests;
  }

  /**
   * How many checkpoints with changed states this epoch has had. This is a statistic, and is
   * unrelated to {@link Item#taken}.
   */
  long taken() {
    return cells.stream().mapToLong(PartitionCell::taken).max().orElse(0);
  }

  long takenMillis() {
    return cells.stream().mapToLong(PartitionCell::takenMillis).max().orElse(0);
  }

  /**
   * Asks the owner to replay or discard these entries. Earlier requests stay while any kept
   * checkpoint lists their entry, because the owner may fall back to that checkpoint.
   */
  void request(WriteBatch batch, List<FailedEntry> entries, boolean discard) {
    SortedMap<EntryRef, ReplayCell.Request> next = new TreeMap<>(requests());
    next.keySet()
        .retainAll(
            checkpoints.stream()
                .flatMap(one -> one.failed().stream())
                .map(FailedEntry::ref)
                .collect(Collectors.toSet()));
    entries.forEach(
        one -> next.put(one.ref(), new ReplayCell.Request(one.ref(), one.tries(), discard)));
    batch.write(
        stamp -> new ReplayCell(stamp, cellName, epoch.number(), List.copyOf(next.values())));
  }

  /**
   * Stores a member's checkpoint, and updates the {@link ParkedRecord}.
   *
   * <p>A checkpoint normally unparks an entry by leaving it out. But suppose that a member reads
   * its checkpoint, and left-over entry E then arrives from another node. The member's next
   * checkpoint leaves E out only because it has <b>overlooked</b> it. So E stays parked, unless its
   * replay or discard was requested, or it was already taken. The stored checkpoint's id then
   * differs from the member's, which makes the member restore it and so learn of E.
   *
   * @param keep the most checkpoints to keep, including this one
   * @param millis how long the member needed for the checkpoint, for the statistics
   */
  void write(WriteBatch batch, PartitionCheckpoint next, int keep, long millis, EntryTimes times) {
    Set<EntryRef> listed = byRef(next.parked()).keySet();
    List<FailedEntry> overlooked =
        leftOver().stream()
            .filter(one -> !listed.contains(one.ref()))
            .filter(one -> !isRequested(one, true) && !isRequested(one, false))
            .filter(one -> record().find(one.ref()).filter(Item::taken).isEmpty())
            .toList();
    // The record needs an update if the parked entries change, or if a left-over item may have been
    // taken by this checkpoint.
    boolean updatesRecord = mayHaveLeftOvers() || !listed.equals(byRef(latest().parked()).keySet());
    // Read first, because nothing may fail between the two writes.
    SortedMap<EntryRef, Item> items =
        updatesRecord ? itemsAfter(batch, next, overlooked, times) : null;
    writeCell(batch, withParked(next, overlooked), keep, millis);
    if (items != null) {
      record().update(batch, items);
    }
  }

  /**
   * Returns what the {@link ParkedRecord} must list after a checkpoint.
   *
   * <p>A left-over item stays, and is taken unless the member has overlooked it. Any other item
   * stays while the cursor has not passed it. For example, a rewind to Monday unparks Tuesday's
   * entry E, in order to deliver it again. If a second rewind, to Wednesday, comes before that
   * delivery, only the item shows that E was never handled.
   *
   * <p>The checkpoint's parked entries are then added. If an entry's timestamp is unknown, the
   * present stands in for it as an upper bound.
   */
  private SortedMap<EntryRef, Item> itemsAfter(
      WriteBatch batch, PartitionCheckpoint next, List<FailedEntry> overlooked, EntryTimes times) {
    SortedMap<EntryRef, Item> items = new TreeMap<>();
    Set<EntryRef> overlookedRefs = byRef(overlooked).keySet();
    for (Item item : record().items()) {
      if (isLeftOver(item)) {
        boolean taken = !overlookedRefs.contains(item.ref());
        items.put(item.ref(), new Item(item.ref(), item.tries(), item.timestamp(), taken));
      } else if (!item.ref().isCoveredBy(next.cursor())) {
        items.put(item.ref(), item);
      }
    }
    for (FailedEntry one : next.parked()) {
      long timestamp =
          record()
              .find(one.ref())
              .map(Item::timestamp)
              .or(() -> times.of(one.ref()))
              .orElse(batch.nextTimestamp());
      items.putIfAbsent(one.ref(), new Item(one.ref(), one.tries(), timestamp, false));
    }
    return items;
  }

  /** Replaces the cells that were read with one, which has this checkpoint and its fallbacks. */
  private void writeCell(WriteBatch batch, PartitionCheckpoint next, int keep, long millis) {
    int room = MAX_CHECKPOINTS_BYTES - next.weight();
    if (room < 0) {
      throw new GroupRefusedException(
          Reason.TOO_MANY,
          "The cursor (%d origins) and parked entries of partition %d exceed %d bytes; replay or discard parked entries"
              .formatted(next.cursor().size(), number, MAX_CHECKPOINTS_BYTES));
    }
    List<PartitionCheckpoint> kept = new ArrayList<>(List.of(next));
    // Older checkpoints are kept as fallbacks, in case the latest states cannot be read.
    for (PartitionCheckpoint older : checkpoints) {
      // An older checkpoint with the same states shares their bytes, so it is no fallback.
      if (hasState() && !older.states().equals(next.states())) {
        room -= older.weight();
        if (kept.size() < keep && room >= 0) {
          kept.add(older);
        }
      }
    }
    boolean changed = !next.states().equals(latest().states());
    // The new cell replaces all cells whose "seen" its own covers.
    VersionVector seen =
        cells.stream().map(PartitionCell::seen).reduce(VersionVector.EMPTY, VersionVector::merge);
    batch.write(
        stamp ->
            new PartitionCell(
                stamp,
                cellName,
                epoch,
                seen.with(stamp.origin(), stamp.version()),
                kept,
                taken() + (changed ? 1 : 0),
                takenMillis() + (changed ? millis : 0)));
  }
}
