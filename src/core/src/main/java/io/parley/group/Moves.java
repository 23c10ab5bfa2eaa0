package io.parley.group;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.GroupCell;
import io.parley.replica.MemberCell;
import io.parley.replica.Move;
import io.parley.replica.MovesCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Partitions;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out which partitions of a consumer group move to another member, and why. It serves both
 * the preview of a change and the group's history.
 */
public final class Moves {
  private final Group group;
  private final Set<String> leaving;
  private final Map<Integer, String> assigned;
  private final List<Move> history;

  private Moves(Group group, Set<String> leaving, Map<Integer, String> assigned) {
    this.group = group;
    this.leaving = leaving;
    this.assigned = assigned;
    this.history = group.moves();
  }

  /** The moves that are due now, or would be after these changes. */
  public static List<Move> preview(
      Group group, Set<String> joining, Set<String> leaving, Map<Integer, String> assigning) {
    int count = group.definition().partitions();
    SortedMap<String, List<Integer>> claims = group.claims();
    joining.forEach(member -> claims.putIfAbsent(GroupCell.requireName("join", member), List.of()));
    leaving.forEach(member -> claims.remove(requireAmong("leave", member, claims.keySet())));
    Map<Integer, String> assigned = group.assigned();
    assigning.forEach(
        (partition, member) ->
            assigned.put(
                Partitions.require(partition, count),
                requireAmong("assign", member, claims.keySet())));
    Placement placement = new Placement(count, claims, assigned);
    Moves moves = new Moves(group, leaving, assigned);
    return IntStream.range(0, count)
        .boxed()
        .flatMap(
            partition ->
                placement
                    .target(partition)
                    .flatMap(to -> moves.move(group.now(), partition, to))
                    .stream())
        .toList();
  }

  static String requireAmong(String what, String member, Set<String> members) {
    if (!members.contains(GroupCell.requireName(what, member))) {
      throw new InvalidInputException(
          what + ": got \"" + member + "\", want one of the live members " + members);
    }
    return member;
  }

  /** Adds those of a member's partitions to the history that it is taking over. */
  static void record(WriteBatch batch, Group group, String member, List<Integer> partitions) {
    if (group.placement().ownedBy(member).containsAll(partitions)) {
      return;
    }
    Moves moves = new Moves(group, Set.of(), group.assigned());
    List<Move> added =
        partitions.stream()
            .flatMap(partition -> moves.move(batch.nextTimestamp(), partition, member).stream())
            .toList();
    Optional<MovesCell> own =
        group.history().stream().filter(cell -> cell.origin().equals(batch.current())).findFirst();
    long total = own.map(MovesCell::total).orElse(0L) + added.size();
    List<Move> recent =
        Stream.concat(added.stream(), own.stream().flatMap(cell -> cell.recent().stream()))
            .limit(MovesCell.MAX_RECENT)
            .toList();
    if (!added.isEmpty()) {
      batch.write(
          stamp -> new MovesCell(stamp, group.name(), group.cell().generation(), total, recent));
    }
  }

  private Optional<Move> move(long time, int partition, String to) {
    String from = group.placement().owner(partition).or(() -> lastOwner(partition)).orElse(null);
    return to.equals(from)
        ? Optional.empty()
        : Optional.of(
            new Move(
                time,
                partition,
                from,
                to,
                group.partition(partition).latest().bytes(),
                reason(partition, from, to)));
  }

  /**
   * The last owner of a partition that nobody holds now: by the history, or else by its checkpoint.
   */
  private Optional<String> lastOwner(int partition) {
    return history.stream()
        .filter(move -> move.partition() == partition)
        .findFirst()
        .map(Move::to)
        .or(
            () ->
                group.partition(partition).checkpoints().stream()
                    .findFirst()
                    .map(PartitionCheckpoint::member));
  }

  private Move.Reason reason(int partition, @Nullable String from, String to) {
    if (to.equals(assigned.get(partition))) {
      return Move.Reason.ASSIGNED;
    }
    if (from == null) {
      return Move.Reason.UNOWNED;
    }
    if (leaving.contains(from)
        || group.leases().stream().anyMatch(lease -> lease.left() && lease.member().equals(from))) {
      return Move.Reason.LEFT;
    }
    // A member without a lease is only just joining, and so is newer than all others. The move is
    // due to a join if its target joined after its source.
    long joined = group.member(to).map(MemberCell::joined).orElse(Long.MAX_VALUE);
    return group
        .member(from)
        .map(lease -> joined > lease.joined() ? Move.Reason.JOINED : Move.Reason.BALANCE)
        .orElse(Move.Reason.EXPIRED);
  }
}
