package io.parley.group;

import io.parley.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Which member of a consumer group owns each partition, and which should own it (its
 * <b>target</b>). Targets are balanced, and leave as many partitions with their owners as that
 * allows. They stay the same while members carry the moves out one by one.
 */
public final class Placement {
  private final SortedMap<Integer, String> owners = new TreeMap<>();
  private final SortedMap<Integer, String> targets = new TreeMap<>();

  /**
   * @param claims what each live member holds; after a split, several may hold a partition
   * @param assigned by an administrator
   */
  Placement(
      int partitions, SortedMap<String, List<Integer>> claims, Map<Integer, String> assigned) {
    claims.forEach(
        (member, held) ->
            held.stream()
                .filter(partition -> partition < partitions)
                .forEach(
                    partition ->
                        owners.merge(partition, member, BinaryOperator.maxBy(byScore(partition)))));
    if (claims.isEmpty()) {
      return;
    }
    List<Integer> free = new ArrayList<>();
    for (int partition = 0; partition < partitions; partition++) {
      String member = assigned.get(partition);
      if (member != null && claims.containsKey(member)) {
        targets.put(partition, member);
      } else {
        free.add(partition);
      }
    }
    distribute(free, claims.keySet().stream().map(Share::new).toList());
  }

  /** One member's part of the partitions that are not assigned manually. */
  private final class Share {
    final String member;
    final int assigned;
    final List<Integer> owned;

    /** How many more of the free partitions it is to get. */
    int quota;

    Share(String member) {
      this.member = member;
      this.assigned = targetsOf(member).size();
      this.owned =
          ownedBy(member).stream().filter(partition -> !targets.containsKey(partition)).toList();
    }

    void take(int partition) {
      targets.put(partition, member);
      quota--;
    }
  }

  /**
   * Gives the partitions that are not assigned manually their targets, in three steps. First the
   * quotas are raised one by one, always for the member with the fewest partitions. In a tie, a
   * member that would keep a partition which it owns goes first. Then each member keeps what it
   * owns, up to its quota. The rest go to the members that still have a quota.
   */
  private void distribute(List<Integer> free, List<Share> shares) {
    Comparator<Share> next =
        Comparator.<Share>comparingInt(share -> share.assigned + share.quota)
            .thenComparing(share -> share.quota >= share.owned.size());
    for (int i = 0; i < free.size(); i++) {
      Collections.min(shares, next).quota++;
    }
    shares.forEach(share -> share.owned.stream().limit(share.quota).forEach(share::take));
    for (int partition : free) {
      if (!targets.containsKey(partition)) {
        shares.stream()
            .filter(share -> share.quota > 0)
            .max(Comparator.comparing(share -> share.member, byScore(partition)))
            .orElseThrow()
            .take(partition);
      }
    }
  }

  /** Rendezvous hashing, so that nodes with slightly different members mostly agree. */
  private static Comparator<String> byScore(int partition) {
    return Comparator.comparing(
        member -> Hash.sha256((member + "/" + partition).getBytes(StandardCharsets.UTF_8)));
  }

  /** The live member that holds the partition. */
  public Optional<String> owner(int partition) {
    return Optional.ofNullable(owners.get(partition));
  }

  /** The member that should hold it; empty if there is no member. */
  public Optional<String> target(int partition) {
    return Optional.ofNullable(targets.get(partition));
  }

  /** The partitions that a member owns, ascending. */
  public List<Integer> ownedBy(String member) {
    return keysOf(owners, member);
  }

  List<Integer> targetsOf(String member) {
    return keysOf(targets, member);
  }

  private static List<Integer> keysOf(SortedMap<Integer, String> map, String member) {
    return map.entrySet().stream()
        .filter(one -> one.getValue().equals(member))
        .map(Map.Entry::getKey)
        .toList();
  }
}
