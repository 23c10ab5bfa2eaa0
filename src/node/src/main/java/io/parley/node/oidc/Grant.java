package io.parley.node.oidc;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.replica.StreamPattern;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** What the members of one or several groups may do. */
public record Grant(Set<Role> roles, Rights rights) {
  private static final StreamPattern ALL_STREAMS = new StreamPattern("**");
  private static final String ALL_NAMES = "";

  /**
   * Combines one or more grants. A caller's rights apply to all its roles, so a plain union would
   * give one group's role the streams of another. The result has the highest role, and takes each
   * list only from the grants that allow everything that this role does with that list.
   *
   * <p>For example, a reader of {@code a} who is also a writer of {@code b} reads both, and appends
   * only to {@code b}.
   *
   * @throws io.parley.crdt.InvalidInputException if the lists become too long
   */
  static Grant combine(List<Grant> grants) {
    Role highest =
        grants.stream()
            .flatMap(grant -> grant.roles.stream())
            .max(Comparator.naturalOrder())
            .orElseThrow();
    List<Grant> reading = having(grants, lower(highest, Role.READER));
    List<Grant> writing = having(grants, lower(highest, Role.WRITER));
    Rights rights =
        new Rights(
            union(reading, Rights::readStreams, ALL_STREAMS),
            union(having(grants, highest), Rights::appendStreams, ALL_STREAMS),
            union(reading, Rights::readNames, ALL_NAMES),
            union(writing, Rights::writeNames, ALL_NAMES));
    Set<Role> roles = EnumSet.of(highest);
    // An auditor is the only role that does not include the monitor's, so a user who is both
    // needs two roles. Both would share the combined rights. If a monitor of stream a is
    // also an auditor of b, that would make it a monitor of b. So the role is added only if
    // all the reading grants have it, or if a monitor's grant reads everything anyway.
    List<Grant> monitors = having(grants, Role.MONITOR);
    if (highest == Role.AUDITOR
        && (monitors.containsAll(reading)
            || monitors.stream().anyMatch(grant -> grant.rights.readsEverything()))) {
      roles.add(Role.MONITOR);
    }
    return new Grant(roles, RightsFormat.of(RightsFormat.lists(rights)));
  }

  private static Role lower(Role one, Role other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static List<Grant> having(List<Grant> grants, Role needed) {
    return grants.stream()
        .filter(grant -> grant.roles.stream().anyMatch(role -> role.includes(needed)))
        .toList();
  }

  private static <T> List<T> union(List<Grant> grants, Function<Rights, List<T>> list, T all) {
    List<T> items =
        grants.stream().flatMap(grant -> list.apply(grant.rights).stream()).distinct().toList();
    return items.contains(all) ? List.of(all) : items;
  }
}
