package io.parley.api.group;

import io.parley.access.Rights;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.group.Group;
import io.parley.node.group.GroupService;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks access to consumer groups. A caller needs the right to a group's name, and to read every
 * stream that its patterns can match: cursors, errors and states derive from all of them. The name
 * is checked first, so that a refusal does not reveal whether the group exists.
 */
public final class GroupRights {
  private GroupRights() {}

  /** The group, if the caller may read it. */
  public static Group readable(GroupService groups, Rights rights, String name) {
    rights.requireReadName(GroupCell.requireName("group", name));
    return withReadableStreams(rights, groups.get(name));
  }

  /** The group, if the caller may change it or be a member. */
  public static Group writable(GroupService groups, Rights rights, String name) {
    Group group = rewindable(groups, rights, name);
    groups.requireNoSink(name);
    return group;
  }

  /** The group, if the caller may rewind it and settle its parked entries. It may be a sink's. */
  static Group rewindable(GroupService groups, Rights rights, String name) {
    rights.requireWriteName(GroupCell.requireName("group", name));
    return withReadableStreams(rights, groups.get(name));
  }

  /** Whether a list may show the group. */
  public static boolean mayRead(Rights rights, Group group) {
    return rights.mayReadName(group.name()) && readsStreams(rights, group.definition().streams());
  }

  private static Group withReadableStreams(Rights rights, Group group) {
    requireStreams(rights, group.name(), group.definition());
    return group;
  }

  static void requireStreams(Rights rights, String name, GroupDefinition definition) {
    if (!readsStreams(rights, definition.streams())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "Group \"%s\" can match streams that the caller's readStreams do not allow. Ask an administrator for the right to read all of the group's streams."
              .formatted(name));
    }
  }

  /** Whether the caller may read every stream that these patterns can match. */
  public static boolean readsStreams(Rights rights, List<String> patterns) {
    return rights.readsAllStreams()
        || patterns.stream().allMatch(pattern -> readsAll(rights, pattern));
  }

  /**
   * Whether the rights cover every stream that the pattern can match. The pattern is tested as if
   * it were a stream's name, since only a wildcard in the rights matches a literal {@code *}. A
   * final {@code **} is tested at every depth that a name can have.
   */
  private static boolean readsAll(Rights rights, String pattern) {
    if (!pattern.endsWith("**")) {
      return rights.mayReadStream(pattern);
    }
    return Stream.iterate(
            pattern.replace("**", "*"),
            name -> name.length() <= StreamPattern.MAX_CHARS,
            name -> name + ".*")
        .allMatch(rights::mayReadStream);
  }
}
