package io.parley.group;

import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.internal.MovedCursors;
import io.parley.replica.CellKind;
import io.parley.replica.Feed;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.GroupEpoch;
import io.parley.replica.MemberCell;
import io.parley.replica.Move;
import io.parley.replica.MovesCell;
import io.parley.replica.NamedCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.Partitions;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.history.MovedRanges;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a consumer group, as one node sees it at one time: its definition, its
 * members' leases, and the progress of its partitions. It reads each part from the cells when it is
 * first needed. {@link Groups}, {@link Members} and {@link Progress} change a group. Not
 * thread-safe.
 */
public final class Group {
  /** Reads cells: {@code store::named} or {@code batch::named}. */
  public interface Cells {
    /** The cells of a kind under a name. */
    <C extends NamedCell> List<C> named(CellKind<C> kind, String name);
  }

  private final Cells cells;
  private final GroupCell cell;
  private final GroupEpoch epoch;
  private final long now;
  private final Map<Integer, Partition> partitions = new HashMap<>();
  private @Nullable List<MemberCell> leases;
  private @Nullable Placement placement;
  private @Nullable MovedRanges moved;

  private Group(Cells cells, GroupCell cell, long now) {
    this.cells = cells;
    this.cell = cell;
    this.epoch = cell.epoch();
    this.now = now;
  }

  /** The group, if it exists here. {@code now} is the node's time in microseconds. */
  public static Optional<Group> find(Cells cells, String name, long now) {
    return cells.named(GroupCell.KIND, GroupCell.requireName("group", name)).stream()
        .filter(GroupCell::live)
        .findFirst()
        .map(cell -> new Group(cells, cell, now));
  }

  /** As {@link #find}, but refuses an unknown group. */
  public static Group get(Cells cells, String name, long now) {
    return find(cells, name, now)
        .orElseThrow(
            () ->
                new GroupRefusedException(
                    Reason.UNKNOWN,
                    "No group \""
                        + name
                        + "\" exists at this node. Check the name, or create the group."));
  }

  /** The group as a batch sees it. Do not use it after the batch has ended. */
  public static Group get(WriteBatch batch, String name) {
    return get(batch::named, name, batch.now());
  }

  /** All groups, by name. */
  public static List<Group> all(Store store, long now) {
    return store.all(GroupCell.KIND).stream()
        .filter(GroupCell::live)
        .sorted(Comparator.comparing(GroupCell::name))
        .map(cell -> new Group(store::named, cell, now))
        .toList();
  }

  /** The group's name. */
  public String name() {
    return cell.name();
  }

  /** The cell that defines it. */
  public GroupCell cell() {
    return cell;
  }

  /** What it reads, and how. */
  public GroupDefinition definition() {
    return cell.definition();
  }

  /**
   * Its present <b>epoch</b>, which is the run of the group that its cursors belong to. A rewind, a
   * deletion or the load of a savepoint ends it.
   */
  public GroupEpoch epoch() {
    return epoch;
  }

  /** The time that leases are compared with. */
  public long now() {
    return now;
  }

  /** Refuses a request that states another epoch than the present one. */
  public void requireEpoch(String stated) {
    if (!epoch.toString().equals(stated)) {
      throw new GroupRefusedException(
          Reason.STALE_EPOCH,
          "Group \"%s\" has epoch %s at this node, so it was rewound or created again; continue from its stored cursors"
              .formatted(name(), epoch));
    }
  }

  /** One partition's progress. */
  public Partition partition(int number) {
    return partitions.computeIfAbsent(
        Partitions.require(number, definition().partitions()),
        _ ->
            new Partition(
                this::corrected,
                cell,
                number,
                epoch,
                () -> new ParkedRecord(cells, cell, number, moved())));
  }

  /**
   * Reads cells as {@link Cells#named} does, but corrects the cursors of a partition's cells for
   * entries that a fork or restamping has moved ({@link MovedCursors}).
   */
  private <C extends NamedCell> List<C> corrected(CellKind<C> kind, String name) {
    List<C> stored = cells.named(kind, name);
    if (!kind.equals(PartitionCell.KIND) || stored.isEmpty() || moved().all().isEmpty()) {
      return stored;
    }
    List<PartitionCell> present =
        cells.named(PartitionCell.KIND, name).stream()
            .filter(one -> one.epoch().equals(epoch))
            .toList();
    return MovedCursors.correct(present, moved()).stream().map(kind.type()::cast).toList();
  }

  private MovedRanges moved() {
    if (moved == null) {
      moved = Feed.moved(cells::named);
    }
    return moved;
  }

  /**
   * Refuses a member's cursor if the entries that it has passed have moved. The reason is {@link
   * Reason#BEHIND} if the stored checkpoint is usable, because that makes the processors of every
   * release go back to it.
   */
  public void requireUnmoved(int partition, VersionVector cursor) {
    if (!moved().affect(cursor)) {
      return;
    }
    if (moved().affect(partition(partition).latest().cursor())) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "The states of partition %d of group \"%s\" may include the side of a fork that was given up; rewind the group with discardState"
              .formatted(partition, name()));
    }
    throw new GroupRefusedException(
        Reason.BEHIND,
        "Entries that the cursor of partition %d covers have moved, after a fork or restamping; continue from the stored cursors"
            .formatted(partition));
  }

  /** All partitions, in order. */
  public List<Partition> partitions() {
    return IntStream.range(0, definition().partitions()).mapToObj(this::partition).toList();
  }

  /** The leases of present and recent members. */
  List<MemberCell> leases() {
    if (leases == null) {
      leases = cells.named(MemberCell.KIND, name());
    }
    return leases;
  }

  /** The members whose lease runs, by name. */
  public List<MemberCell> members() {
    return leases().stream()
        .filter(lease -> lease.live() && now < expires(lease))
        .sorted(Comparator.comparing(MemberCell::member))
        .toList();
  }

  /** The member of this name, if its lease runs. */
  public Optional<MemberCell> member(String name) {
    GroupCell.requireName("member", name);
    return members().stream().filter(lease -> lease.member().equals(name)).findFirst();
  }

  /** When a lease ends. */
  public long expires(MemberCell lease) {
    return lease.timestamp() + definition().leaseMicros();
  }

  /** The owners and targets of the partitions. */
  public Placement placement() {
    if (placement == null) {
      placement = new Placement(definition().partitions(), claims(), assigned());
    }
    return placement;
  }

  /** The partitions that a member owns, revoked ones included. Refuses one without a lease. */
  public List<Integer> ownedBy(String member) {
    if (member(member).isEmpty()) {
      throw new GroupRefusedException(
          Reason.NOT_OWNER,
          "Member \"%s\" has no lease in group \"%s\"; join or renew it first"
              .formatted(member, name()));
    }
    return placement().ownedBy(member);
  }

  /** Refuses a member that does not own the partition. */
  public void requireOwner(String member, int partition) {
    Partitions.require(partition, definition().partitions());
    if (!ownedBy(member).contains(partition)) {
      throw new GroupRefusedException(
          Reason.NOT_OWNER,
          "Member \"%s\" does not own partition %d of group \"%s\"; renew the lease to get its partitions"
              .formatted(member, partition, name()));
    }
  }

  /** A new map of what each live member holds. */
  SortedMap<String, List<Integer>> claims() {
    SortedMap<String, List<Integer>> claims = new TreeMap<>();
    members().forEach(lease -> claims.put(lease.member(), lease.partitions()));
    return claims;
  }

  /** A new map of the manual assignments. One counts only while its member is live. */
  public SortedMap<Integer, String> assigned() {
    SortedMap<Integer, String> assigned = new TreeMap<>();
    cell.assigned().forEach(one -> assigned.put(one.partition(), one.member()));
    return assigned;
  }

  /** The records of moves since the group was last created or loaded, one for each origin. */
  List<MovesCell> history() {
    return cells.named(MovesCell.KIND, name()).stream()
        .filter(one -> one.generation() == cell.generation())
        .toList();
  }

  /** The recent moves, newest first. */
  public List<Move> moves() {
    return history().stream()
        .flatMap(one -> one.recent().stream())
        .sorted(
            Comparator.comparingLong(Move::time)
                .reversed()
                .thenComparingInt(Move::partition)
                .thenComparing(Move::to))
        .limit(MovesCell.MAX_RECENT)
        .toList();
  }

  /**
   * A group's totals.
   *
   * @param checkpoints those with changed states, since the last rewind
   * @param stateBytes of the latest checkpoints
   */
  public record Statistics(
      int members,
      long moves,
      long checkpoints,
      double meanCheckpointMillis,
      long stateBytes,
      long parked) {}

  /** Reads all partitions. */
  public Statistics statistics() {
    long taken = sum(Partition::taken);
    return new Statistics(
        members().size(),
        history().stream().mapToLong(MovesCell::total).sum(),
        taken,
        sum(Partition::takenMillis) / (double) Math.max(1, taken),
        sum(one -> one.latest().bytes()),
        sum(one -> one.parked().size()));
  }

  private long sum(ToLongFunction<Partition> figure) {
    return partitions().stream().mapToLong(figure).sum();
  }
}
