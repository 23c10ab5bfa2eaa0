package io.parley.group.savepoint.internal;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.internal.LoadRecord;
import io.parley.group.internal.MovedCursors;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.Feed;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.GroupEpoch;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.ReplayCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Owner;
import io.parley.replica.internal.history.MovedRanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Puts a consumer group back to a {@link Savepoint}. A load writes what a deletion and a creation
 * would, but with the saved checkpoints and a {@link LoadRecord}, and it keeps the leases. The new
 * epoch fences the members.
 *
 * <p>It also begins a new generation. Unlike a rewind, it must not take over the entries that are
 * parked concurrently at another node, because the saved states may reflect them (I16).
 */
public final class Load {
  /**
   * The least number of a loaded checkpoint. A member takes number 1 for a partition's very first
   * checkpoint. If the states of that one have not reached its node, it starts with empty states
   * instead of waiting, which would be wrong after a load.
   */
  private static final long LEAST_NUMBER = 2;

  private Load() {}

  /**
   * Refuses a savepoint that does not fit the group or this node's logs. Returns it with the
   * cursors that follow from the entries that have moved since. See also {@link LaterEntries}.
   *
   * @param here the versions that this node has
   */
  public static Savepoint check(
      Group.Cells cells, VersionVector here, String name, Savepoint saved) {
    requireCluster(here, saved);
    Group.find(cells, name, 0).ifPresent(group -> requireFit(group, saved));
    MovedRanges moved = Feed.moved(cells::named);
    Savepoint corrected =
        saved.with(
            IntStream.range(0, saved.checkpoints().size())
                .mapToObj(number -> correct(saved, number, moved))
                .toList());
    corrected.checkpoints().forEach(one -> requireHere(here, one, moved));
    return corrected;
  }

  /**
   * Refuses a savepoint of which this node knows no origin. Every database has origins of its own,
   * and a node never forgets one.
   */
  private static void requireCluster(VersionVector here, Savepoint saved) {
    if (here.get(saved.group().origin()) == 0
        && saved.furthest().asMap().keySet().stream().allMatch(one -> here.get(one) == 0)) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "The savepoint seems to be from another cluster, because this node has none of its logs; load it there, or wait until a new node has caught up");
    }
  }

  private static void requireFit(Group group, Savepoint saved) {
    requireSame(group, "streams", group.definition().streams(), saved.definition().streams());
    requireSame(
        group, "partitions", group.definition().partitions(), saved.definition().partitions());
    if (!group.name().equals(saved.group().name())
        && group.partitions().stream().anyMatch(one -> !one.checkpoints().isEmpty())) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "The savepoint is of group \"%s\", and group \"%s\" has progress of its own; to replace that, delete the group first"
              .formatted(saved.group().name(), group.name()));
    }
  }

  private static void requireSame(Group group, String field, Object present, Object saved) {
    if (!present.equals(saved)) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "%s: the savepoint has %s, and group \"%s\" has %s; use another name, or delete the group"
              .formatted(field, saved, group.name(), present));
    }
  }

  /**
   * Corrects a saved checkpoint for entries that have moved since. {@link MovedCursors} trusts a
   * cell that a fork's kept side has written, but a file may come from either side. So the
   * checkpoint is passed in a cell with an empty {@code seen}, which never gets that trust.
   */
  private static PartitionCheckpoint correct(Savepoint saved, int number, MovedRanges moved) {
    PartitionCheckpoint checkpoint =
        MovedCursors.correct(List.of(SavepointFile.cell(saved, number)), moved)
            .get(0)
            .checkpoints()
            .get(0);
    if (moved.affect(checkpoint.cursor())) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "The saved states of partition %d may include the side of a fork that was given up; load a savepoint from before the fork"
              .formatted(number));
    }
    return checkpoint;
  }

  /**
   * Requires this node to have all entries that the checkpoint covers. Every node that gets the
   * load then has them too (I10).
   */
  private static void requireHere(
      VersionVector here, PartitionCheckpoint checkpoint, MovedRanges moved) {
    VersionVector needed = checkpoint.cursor();
    for (FailedEntry parked : checkpoint.failed()) {
      needed =
          needed.merge(VersionVector.EMPTY.with(parked.ref().origin(), parked.ref().version()));
    }
    for (MovedRanges.Recorded one : moved.all()) {
      // A cursor that has followed restamped entries still has their former versions too.
      if (one.range().restamped() && one.range().affects(needed)) {
        needed = MovedRanges.lowered(needed, one.range().origin(), one.range().after());
      }
    }
    needed
        .above(here)
        .forEach(
            (origin, version) -> {
              throw new GroupRefusedException(
                  Reason.BEHIND,
                  "This node has %s up to version %d, and the savepoint needs %d; retry once it has caught up. After a restore, load an earlier savepoint"
                      .formatted(origin, here.get(origin), version));
            });
  }

  /** Refuses a savepoint whose cursors have read other entries than the store has. */
  public static void requireSameLogs(Store store, Savepoint saved) {
    MovedRanges moved = Feed.moved(store::named);
    for (CursorMark mark : saved.marks()) {
      EntryRef upTo = mark.upTo();
      // Entries that have moved differ for a known reason, and check() has dealt with them.
      boolean hasMoved =
          moved.all().stream()
              .map(MovedRanges.Recorded::range)
              .anyMatch(one -> one.origin().equals(upTo.origin()) && one.includes(upTo.version()));
      if (!hasMoved && mark.contradicts(store)) {
        throw new GroupRefusedException(
            Reason.CONFLICT,
            "The savepoint has read other entries of %s than this node has, as after a fork or a return to a copy of its database; load an earlier savepoint"
                .formatted(upTo.origin()));
      }
    }
  }

  /**
   * Writes the load, and creates the group if need be. The caller ensures that this node has the
   * states' bytes.
   */
  public static void stage(WriteBatch batch, String name, Savepoint saved) {
    Savepoint checked = check(batch::named, batch.result().version(), name, saved);
    Optional<GroupCell> before = batch.named(GroupCell.KIND, name).stream().findFirst();
    Optional<GroupCell> live = before.filter(GroupCell::live);
    long number = before.map(GroupCell::epochNumber).orElse(0L) + LoadRecord.EPOCHS;
    GroupDefinition definition =
        live.orElse(saved.group()).definition().startingAt(saved.definition().from());
    List<GroupCell.Assigned> assigned = live.map(GroupCell::assigned).orElse(List.of());
    Function<Stamp, GroupCell> loaded =
        stamp ->
            new GroupCell(
                stamp, name, number, stamp.timestamp(), number, false, definition, assigned, 0);
    // The cell is written last, but its epoch is needed first. That does not depend on the stamp.
    GroupEpoch epoch = loaded.apply(saved.group().stamp()).epoch();
    Optional<LoadRecord> earlier = live.flatMap(cell -> LoadRecord.of(batch, cell));
    batch.together(
        () -> {
          for (int partition = 0; partition < definition.partitions(); partition++) {
            replace(
                batch,
                PartitionCell.name(name, partition),
                epoch,
                checked.checkpoints().get(partition));
          }
          earlier.ifPresent(record -> record.removeMarks(batch, epoch));
          LoadRecord.begin(batch, name, epoch);
          before.ifPresent(cell -> keepOwner(batch, cell, number));
          // It comes last, so that a node which gets only a part starts no member without states.
          batch.write(loaded);
        });
  }

  private static void replace(
      WriteBatch batch, String partition, GroupEpoch epoch, PartitionCheckpoint saved) {
    List<PartitionCheckpoint> checkpoints =
        saved.id().equals(PartitionCheckpoint.START.id())
            ? List.of()
            : List.of(
                new PartitionCheckpoint(
                    Math.max(LEAST_NUMBER, saved.number()),
                    saved.time(),
                    saved.member(),
                    saved.cursor(),
                    saved.states(),
                    saved.failed()));
    batch.write(
        stamp ->
            new PartitionCell(
                stamp,
                partition,
                epoch,
                checkpoints.isEmpty()
                    ? VersionVector.EMPTY
                    : VersionVector.EMPTY.with(stamp.origin(), stamp.version()),
                checkpoints,
                0,
                0));
    if (batch.named(ReplayCell.KIND, partition).stream().anyMatch(ReplayCell::live)) {
      batch.write(stamp -> new ReplayCell(stamp, partition, epoch.number(), List.of()));
    }
  }

  /**
   * Carries the group's owner into the new generation. A restricted user owns only one generation
   * of a group, and would otherwise lose the group by the load.
   */
  private static void keepOwner(WriteBatch batch, GroupCell before, long generation) {
    String subject = Owner.ofGroup(before.name());
    batch
        .owners()
        .of(subject)
        .filter(owner -> owner.generation() == before.generation())
        .ifPresent(owner -> batch.owners().put(subject, owner.user(), generation));
  }
}
