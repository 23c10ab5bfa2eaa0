package io.parley.group;

import io.parley.crdt.InvalidInputException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.internal.EntryTimes;
import io.parley.group.internal.LoadRecord;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.GroupEpoch;
import io.parley.replica.MovesCell;
import io.parley.replica.Partitions;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates, changes, rewinds and deletes consumer groups. Each method stages its cells on a batch,
 * or throws and stages nothing.
 */
public final class Groups {
  public static final Duration MIN_LEASE = Duration.ofSeconds(1);
  public static final Duration MAX_LEASE = Duration.ofHours(1);

  /**
   * All streams from the beginning, in 16 partitions, with a lease of 15 s. No entry is parked, and
   * 3 checkpoints are kept.
   */
  public static final GroupDefinition DEFAULTS =
      new GroupDefinition(List.of("**"), 16, 0, 15_000_000, GroupDefinition.MAX_TRIES, 3);

  /**
   * What a caller asks of a group. Null keeps the present value, or takes the default.
   *
   * @param from counts only when the group is created; 0: the beginning. For "now" use {@link
   *     WriteBatch#nextTimestamp}
   */
  public record Options(
      @Nullable List<String> streams,
      @Nullable Integer partitions,
      long from,
      @Nullable Duration lease,
      @Nullable Integer maxTries,
      @Nullable Integer keep) {
    /** Applies them, or throws an {@link InvalidInputException}. The start stays. */
    public GroupDefinition applyTo(GroupDefinition base) {
      if (lease != null && (lease.compareTo(MIN_LEASE) < 0 || lease.compareTo(MAX_LEASE) > 0)) {
        throw new InvalidInputException(
            "lease: got " + lease + ", want " + MIN_LEASE + " to " + MAX_LEASE);
      }
      return new GroupDefinition(
          streams == null ? base.streams() : List.copyOf(new TreeSet<>(streams)),
          partitions == null ? base.partitions() : partitions,
          base.from(),
          lease == null ? base.leaseMicros() : TimeUnit.MICROSECONDS.convert(lease),
          maxTries == null ? base.maxTries() : maxTries,
          keep == null ? base.keep() : keep);
    }
  }

  private Groups() {}

  /** Creates a group or changes its settings, and returns whether it is new. */
  public static boolean put(WriteBatch batch, String name, Options options) {
    Optional<Group> present = Group.find(batch::named, name, batch.now());
    if (present.isEmpty()) {
      GroupDefinition definition =
          options.applyTo(DEFAULTS).startingAt(Math.max(0, options.from()));
      // A deleted group leaves a tombstone, whose epoch the new group must exceed to win against
      // it.
      long epoch =
          1
              + batch.named(GroupCell.KIND, name).stream()
                  .mapToLong(GroupCell::epochNumber)
                  .max()
                  .orElse(0);
      batch.write(
          stamp ->
              new GroupCell(
                  stamp, name, epoch, stamp.timestamp(), epoch, false, definition, List.of(), 0));
      return true;
    }
    GroupCell cell = present.get().cell();
    GroupDefinition next = options.applyTo(cell.definition());
    requireSame(name, "streams", next.streams(), cell.definition().streams());
    requireSame(name, "partitions", next.partitions(), cell.definition().partitions());
    if (!next.equals(cell.definition())) {
      update(batch, cell, next, cell.assigned(), cell.checkpointRequested());
    }
    return false;
  }

  private static void requireSame(String name, String field, Object got, Object want) {
    if (!got.equals(want)) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "%s: got %s, want %s, with which group \"%s\" was created; use another name, or delete the group"
              .formatted(field, got, want, name));
    }
  }

  private static void update(
      WriteBatch batch,
      GroupCell cell,
      GroupDefinition definition,
      List<GroupCell.Assigned> assigned,
      long requested) {
    batch.write(
        stamp ->
            new GroupCell(
                stamp,
                cell.name(),
                cell.epochNumber(),
                cell.began(),
                cell.generation(),
                false,
                definition,
                assigned,
                requested));
  }

  /** Gives a partition to a live member; null returns it to automatic placement. */
  public static void assign(WriteBatch batch, String name, int partition, @Nullable String member) {
    Group group = Group.get(batch, name);
    SortedMap<Integer, String> assigned = group.assigned();
    assigned.remove(Partitions.require(partition, group.definition().partitions()));
    if (member != null) {
      assigned.put(partition, Moves.requireAmong("member", member, group.claims().keySet()));
    }
    update(
        batch,
        group.cell(),
        group.definition(),
        assigned.entrySet().stream()
            .map(one -> new GroupCell.Assigned(one.getKey(), one.getValue()))
            .toList(),
        group.cell().checkpointRequested());
  }

  /** Asks the members for a checkpoint, and returns the time of the request. */
  public static long requestCheckpoint(WriteBatch batch, String name) {
    GroupCell cell = Group.get(batch, name).cell();
    long time = batch.nextTimestamp();
    update(batch, cell, cell.definition(), cell.assigned(), time);
    return time;
  }

  /**
   * Asks the owners to replay or discard parked entries, and returns their number.
   *
   * @param refs null: all
   */
  public static int requestReplay(
      WriteBatch batch, String name, @Nullable Set<EntryRef> refs, boolean discard) {
    SortedSet<EntryRef> unknown = new TreeSet<>(refs == null ? Set.of() : refs);
    Map<Partition, List<FailedEntry>> chosen = new LinkedHashMap<>();
    for (Partition partition : Group.get(batch, name).partitions()) {
      for (FailedEntry entry : partition.parked()) {
        if (refs == null || unknown.remove(entry.ref())) {
          chosen.computeIfAbsent(partition, _ -> new ArrayList<>()).add(entry);
        }
      }
    }
    if (!unknown.isEmpty()) {
      throw new GroupRefusedException(
          Reason.UNKNOWN,
          "Entry %s is not parked in group \"%s\". It may have been replayed or discarded already."
              .formatted(unknown.first(), name));
    }
    batch.together(
        () -> chosen.forEach((partition, entries) -> partition.request(batch, entries, discard)));
    return chosen.values().stream().mapToInt(List::size).sum();
  }

  /**
   * Starts again at a timestamp, without states, because a state that stayed would count entries
   * twice. Parked entries before that time stay parked, and later ones are delivered again.
   */
  public static void rewind(WriteBatch batch, String name, long from, boolean discardState) {
    Group group = Group.get(batch, name);
    Map<EntryRef, Long> recorded = new HashMap<>();
    for (Partition partition : group.partitions()) {
      partition.record().items().forEach(item -> recorded.put(item.ref(), item.timestamp()));
    }
    // Older releases recorded no timestamps, but their parked entries never precede the group's
    // start. That start can stand in for the timestamp if the rewind does not go beyond it.
    Optional<Long> atLeast = Optional.of(group.definition().from()).filter(start -> start >= from);
    rewind(
        batch,
        name,
        from,
        discardState,
        ref -> Optional.ofNullable(recorded.get(ref)).or(() -> atLeast));
  }

  /** The same with the log's timestamps. A parked entry that cannot be read stays parked. */
  public static void rewind(
      WriteBatch batch, String name, long from, boolean discardState, EntryTimes times) {
    Group group = Group.get(batch, name);
    List<Partition> partitions = group.partitions();
    if (!discardState && partitions.stream().anyMatch(Partition::hasState)) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "A rewind discards the %d bytes of state of group \"%s\"; confirm with discardState"
              .formatted(group.statistics().stateBytes(), name));
    }
    batch.together(
        () -> {
          GroupCell rewound = endEpoch(batch, group.cell(), Math.max(0, from), false);
          partitions.forEach(partition -> Rewind.begin(batch, rewound, partition, times));
        });
  }

  /** Deletes a group with its cursors, states, members and history. */
  public static void delete(WriteBatch batch, String name) {
    Group group = Group.get(batch, name);
    batch.together(
        () -> {
          Members.clear(batch, group);
          // An empty history of a later generation replaces the histories of all origins.
          batch.write(
              stamp -> new MovesCell(stamp, name, group.epoch().number() + 1, 0, List.of()));
          GroupCell deleted = endEpoch(batch, group.cell(), group.definition().from(), true);
          for (int partition = 0; partition < group.definition().partitions(); partition++) {
            Rewind.replace(batch, deleted, partition, List.of(), List.of());
            ParkedRecord.delete(batch, deleted, partition);
          }
        });
  }

  private static GroupCell endEpoch(WriteBatch batch, GroupCell cell, long from, boolean deleted) {
    // Of concurrent changes, the greater epoch number wins. A rewind adds 1 and a deletion 2, so
    // the deletion wins. The load of a savepoint adds LoadRecord.EPOCHS, and wins against both.
    long number = cell.epochNumber() + (deleted ? 2 : 1);
    // Only the epoch's number matters here, because a greater number replaces the load's cells.
    LoadRecord.of(batch, cell).ifPresent(load -> load.end(batch, new GroupEpoch(number, 0)));
    return batch.write(
        stamp ->
            new GroupCell(
                stamp,
                cell.name(),
                number,
                stamp.timestamp(),
                cell.generation(),
                deleted,
                cell.definition().startingAt(from),
                cell.assigned(),
                0));
  }
}
