package io.parley.group;

import io.parley.group.GroupRefusedException.Reason;
import io.parley.replica.MemberCell;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets members join a consumer group, renew their leases and leave. Each renewal tells the member
 * which partitions to work on. A member takes a partition only when no live member holds it, so a
 * partition moves in two steps: it is revoked from its owner, and taken once that has released it.
 */
public final class Members {
  /** The most live members of a group. */
  public static final int MAX = 128;

  /**
   * What a member is told.
   *
   * @param revoked the partitions that it must release. They stay its own until it renews without
   *     holding them
   * @param pending the partitions that it gets once their owners release them
   */
  public record Lease(
      long expires, List<Integer> partitions, List<Integer> revoked, List<Integer> pending) {
    /** The partitions and the revoked ones, ascending. */
    public List<Integer> held() {
      return Stream.concat(partitions.stream(), revoked.stream()).sorted().toList();
    }
  }

  private Members() {}

  /** The result of {@link #renew} if that would write nothing, which spares the writer. */
  public static Optional<Lease> unchanged(Group group, String member, Set<Integer> holding) {
    return group
        .member(member)
        .filter(cell -> group.now() - cell.timestamp() < group.definition().leaseMicros() / 3)
        .flatMap(
            cell ->
                Optional.of(lease(group, member, holding, group.expires(cell)))
                    .filter(lease -> lease.held().equals(cell.partitions())));
  }

  /**
   * Joins or renews. It writes only for a change, or after a third of the lease.
   *
   * @param holding the partitions that the member still works on; other revoked ones are released
   */
  public static Lease renew(WriteBatch batch, String name, String member, Set<Integer> holding) {
    Group group = Group.get(batch, name);
    return unchanged(group, member, holding).orElseGet(() -> write(batch, group, member, holding));
  }

  private static Lease write(WriteBatch batch, Group group, String member, Set<Integer> holding) {
    if (group.member(member).isEmpty() && group.members().size() >= MAX) {
      throw new GroupRefusedException(
          Reason.TOO_MANY,
          "Group \"%s\" has reached the limit of %d members; stop a member, or wait until a lease has ended"
              .formatted(group.name(), MAX));
    }
    Lease lease =
        lease(group, member, holding, batch.nextTimestamp() + group.definition().leaseMicros());
    long serial = nextSerial(group);
    long joined = group.member(member).map(MemberCell::joined).orElse(serial);
    Moves.record(batch, group, member, lease.partitions());
    batch.write(
        stamp -> new MemberCell(stamp, group.name(), member, serial, joined, false, lease.held()));
    return lease;
  }

  /**
   * Works out what to tell a member. It gets those of its {@link Placement} targets that nobody
   * else holds, and the other targets are pending. A partition that it owns but should not is
   * revoked while it still works on it, and is released otherwise.
   */
  private static Lease lease(Group group, String member, Set<Integer> holding, long expires) {
    SortedMap<String, List<Integer>> claims = group.claims();
    claims.putIfAbsent(member, List.of());
    Placement placement = new Placement(group.definition().partitions(), claims, group.assigned());
    List<Integer> targets = placement.targetsOf(member);
    Predicate<Integer> available =
        partition -> placement.owner(partition).orElse(member).equals(member);
    return new Lease(
        expires,
        targets.stream().filter(available).toList(),
        placement.ownedBy(member).stream()
            .filter(partition -> holding.contains(partition) && !targets.contains(partition))
            .toList(),
        targets.stream().filter(available.negate()).toList());
  }

  /** Ends a lease at once; does nothing if it has ended. */
  public static void leave(WriteBatch batch, String name, String member) {
    Group group = Group.get(batch, name);
    if (group.member(member).isPresent()) {
      batch.write(
          stamp -> new MemberCell(stamp, name, member, nextSerial(group), 0, true, List.of()));
    }
  }

  /**
   * Replaces all leases with one tombstone. A cell replaces those that are {@link
   * MemberCell#WINDOW} serials older, so skipping two windows also covers leases that other nodes
   * write meanwhile. The member's name is a placeholder.
   */
  static void clear(WriteBatch batch, Group group) {
    long serial = nextSerial(group) + 2 * MemberCell.WINDOW;
    batch.write(stamp -> new MemberCell(stamp, group.name(), "none", serial, 0, true, List.of()));
  }

  private static long nextSerial(Group group) {
    return 1 + group.leases().stream().mapToLong(MemberCell::serial).max().orElse(0);
  }
}
